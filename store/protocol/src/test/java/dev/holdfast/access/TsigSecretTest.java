package dev.holdfast.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TsigSecretTest {

  @ParameterizedTest
  @ValueSource(ints = {1, TsigSecret.MAX_BYTES})
  void keepsItsBytesOutOfItsText(int length) {
    byte[] bytes = "s".repeat(length).getBytes(StandardCharsets.US_ASCII);

    assertThat(TsigSecret.of(bytes).toBytes()).isEqualTo(bytes);
    assertThat(TsigSecret.of(bytes)).hasToString("a secret");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, TsigSecret.MAX_BYTES + 1})
  void refusesOtherLengths(int length) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TsigSecret.of(new byte[length]))
        .withMessageContaining("has %d bytes", length);
  }

  @Test
  void anErrorDoesNotQuoteTheSecret() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new TsigSecret("open sesame"))
        .withMessage("the secret is not in base64")
        .withNoCause();
  }

  @Test
  void theNameOfAKeyIgnoresCapitalsAndTheFinalDot() {
    assertThat(Token.idOfKey("DHCP.Example.")).isEqualTo("dhcp.example");
    assertThatThrownBy(() -> Token.idOfKey("dhcp..example"))
        .hasMessageContaining("a TSIG key has a DNS name");
  }

  @Test
  void onlySha1AndMd5AreWeak() {
    assertThat(TsigAlgorithm.values())
        .filteredOn(TsigAlgorithm::isWeak)
        .extracting(TsigAlgorithm::toString)
        .containsExactly("hmac-sha1", "hmac-md5");
  }
}
