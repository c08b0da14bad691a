package dev.holdfast.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateSetupTest {

  @TempDir private Path directory;

  private X509Certificate prepare() throws IOException {
    LocalCertificates certificates = new LocalCertificates(directory);
    new CertificateSetup(certificates).prepare();
    X509Certificate node = Pem.certificates(directory.resolve("node-1.crt")).getFirst();
    assertThat(CertificateAuthority.load(directory).hasSigned(node)).isTrue();
    return node;
  }

  @Test
  void keepsCertificatesThatLast() throws IOException {
    assertThat(prepare()).isEqualTo(prepare());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca.crt", "ca.key"})
  void aNewAuthoritySignsAllCertificates(String lost) throws IOException {
    X509Certificate first = prepare();
    Files.delete(directory.resolve(lost));
    assertThat(prepare()).isNotEqualTo(first);
  }
}
