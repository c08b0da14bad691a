package dev.holdfast.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.tls.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// PEM files as terminals and editors leave them.
class PastedPemTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void blanksAndAByteOrderMarkChangeNothing(boolean hasMark) throws Exception {
    CertificateAuthority.create("main", Duration.ofDays(1))
        .caller("ada", Duration.ofDays(1))
        .write(directory, "ada");
    Path key = directory.resolve("ada.key");
    Path certificate = directory.resolve("ada.crt");

    assertThat(Pem.privateKey(pasted(key, hasMark))).isEqualTo(Pem.privateKey(key));
    assertThat(Pem.certificates(pasted(certificate, hasMark)))
        .isEqualTo(Pem.certificates(certificate));
  }

  private Path pasted(Path file, boolean hasMark) throws Exception {
    String text = Files.readString(file);
    return Files.writeString(
        directory.resolve("pasted"), hasMark ? "\ufeff" + text : text.replace("\n", "  \r\n"));
  }
}
