package dev.holdfast.server.gateway;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedHostsTest {

  private static final TrustedHosts PLAIN = new TrustedHosts("n1.example", false);

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:7221", "[::1]:7221", "localhost:7221", "n1.example:7221"})
  void acceptsAddressesAndConfiguredName(String host) {
    assertThatCode(() -> PLAIN.require(host)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"other.example:7221", "127.0.0.1.other.example", ""})
  void refusesNamesOfOtherSites(String host) {
    assertThatThrownBy(() -> PLAIN.require(host)).hasMessageContaining("open the console by");
  }

  @Test
  void leavesNamesToTheCertificateWithTls() {
    assertThatCode(() -> new TrustedHosts("n1.example", true).require("other.example"))
        .doesNotThrowAnyException();
  }
}
