package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TsigKeyTest {

  @TempDir Path directory;

  private TsigKey read(String text) throws IOException {
    return TsigKey.read(Files.writeString(directory.resolve("key"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "key \"edge\" {\n\talgorithm hmac-sha256;\n\tsecret \"c2VjcmV0\";\n};\n",
        "hmac-sha512:edge:c2VjcmV0\n",
        "# hmac-sha256:edge:c2VjcmV0\nkey:\n  - id: edge\n",
        "key \"edge\" {\n\tsecret \"c2VjcmV0\";\n\talgorithm hmac-sha256;\n};\n",
        "key edge { algorithm HMAC-SHA256; // since May\n secret c2VjcmV0; };",
        "/* key \"old\" { algorithm hmac-sha256; secret \"b2xk\"; }; */\r\n"
            + "key \"edge\" {\r\n\talgorithm hmac-sha256; # new\r\n\tsecret \"c2VjcmV0\";\r\n};\r\n",
        "# hmac-sha256:old:b2xk\nhmac-sha256:edge:c2VjcmV0",
        "\uFEFFkey \"edge\" { algorithm hmac-sha256; secret \"c2V//mV0\"; };"
      })
  void readsTheFormatsOfBindAndKnot(String text) throws IOException {
    assertThat(read(text).name()).isEqualTo("edge");
  }

  @Test
  void refusesAWeakAlgorithm() {
    assertThatThrownBy(() -> read("hmac-md5:edge:c2VjcmV0"))
        .hasMessageContaining("algorithm hmac-md5 is not supported");
  }

  @Test
  void namesWhatAKeyLacks() {
    assertThatThrownBy(() -> read("key \"edge\" { algorithm hmac-sha256; };"))
        .hasMessageContaining("the key edge has no 'secret'");
  }

  @Test
  void refusesAFileWithoutAKeyAndGivesTheNextStep() {
    assertThatThrownBy(() -> read("secret"))
        .hasMessageContaining("holds no TSIG key")
        .hasMessageContaining("tsig-keygen");
  }
}
