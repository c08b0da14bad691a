package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: any octets are a key with a name, or are refused with the file's name.
class KeyFileFuzzTest {

  @TempDir Path directory;

  static Stream<byte[]> files() {
    return Stream.of(
            "key \"edge\" {\n\tsecret \"c2VjcmV0\"; // new\n\talgorithm hmac-sha256;\n};\n",
            "/* key \"old\" { */ key edge { algorithm hmac-sha512; secret c2VjcmV0; };",
            "# hmac-sha256:edge:c2VjcmV0\nkey:\n  - id: edge\n",
            "\uFEFFhmac-sha384:edge:c2VjcmV0\r\n\r\n",
            "key x {".repeat(1_000))
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("files")
  @FuzzTest
  void readsKeyOrNamesTheFile(byte[] octets) throws IOException {
    Path file = Files.write(directory.resolve("edge.key"), octets);
    try {
      assertThat(TsigKey.read(file).name()).isNotEmpty();
    } catch (IllegalArgumentException | IOException refused) {
      assertThat(refused).hasMessageContaining(file.toString());
    }
  }
}
