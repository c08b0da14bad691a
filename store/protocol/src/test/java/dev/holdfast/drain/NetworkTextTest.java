package dev.holdfast.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTextTest {

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7, 192.0.2.7/32",
    "192.0.2.0/24, 192.0.2.0/24",
    "2001:db8::1, 2001:db8::1/128",
    "::/0, ::/0"
  })
  void readsNetworksAndSingleAddresses(String text, String network) {
    assertThat(NetworkText.parse(text)).hasToString(network);
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2", "192.0.2.1/24", "192.0.2.0/33", "www.example"})
  void refusesAnythingElse(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NetworkText.parse(text))
        .withMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.0, 32", "192.0.2.1, 31", "192.0.2.128, 24", "198.51.100.0, 5"})
  void countsTheBitsThatAnAddressSharesWithANetwork(String address, int bits) {
    assertThat(NetworkText.parse("192.0.2.0/24").bitsSharedWith(NetworkText.parse(address).base()))
        .isEqualTo(bits);
  }
}
