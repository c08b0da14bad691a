package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.contract.HostAndPort;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: invalid options fail when the client is created, not at its first call.
class ConnectTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "localhost:",
        "localhost:port",
        "a b:7201",
        "h:123456",
        "h:65536",
        "::1",
        "1:2:3:4:5:6:7:8",
        "[::g]:7201",
        "http://localhost:7201"
      })
  void refusesAnInvalidAddressWithTheExpectedForm(String address) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HoldfastClient.connect(List.of(address)))
        .withMessageContaining("'" + address + "'")
        .withMessageContaining("host:port");
  }

  @ParameterizedTest
  @CsvSource({
    "::1:7201, [::1]:7201",
    "[2001:db8::1]:7201, [2001:db8::1]:7201",
    "2001:db8::1:7201, [2001:db8::1]:7201",
    "192.0.2.1:7201, 192.0.2.1:7201",
    "node_1:7201, node_1:7201"
  })
  void bracketsOfAnIpv6AddressCanBeLeftOut(String given, String usual) {
    assertThat(HostAndPort.of(given)).isEqualTo(usual);
    HoldfastClient.connect(List.of(given)).close();
  }

  /// A channel looks its host up only at the first call, so this test sends nothing.
  @Test
  void acceptsAHostThatIsNamedLikeAScheme() {
    try (ChannelFactory channels = new ChannelFactory(ClientOptions.DEFAULT, List.of())) {
      for (String address : List.of("dns:7201", "unix:7201", "[::1]:7201")) {
        assertThat(channels.to(address).shutdownNow().authority()).isEqualTo(address);
      }
    }
  }

  @Test
  void aClientNeedsANode() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HoldfastClient.connect(List.of()))
        .withMessageContaining("at least one node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dns1.example:7201", "192.0.2.1:7201", "localhost.example:7201"})
  void refusesToSendATokenToOtherMachinesWithoutTls(String address) {
    ClientOptions options =
        ClientOptions.DEFAULT.withCredentials(Credentials.NONE.withToken("secret"));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> HoldfastClient.connect(List.of("localhost:7201", address), options))
        .withMessageContaining(address)
        .withMessageContaining("the cluster's CA")
        .withMessageNotContaining("secret");
    try (HoldfastClient client =
        HoldfastClient.connect(List.of("127.0.0.1:7201", "[::1]:7201"), options)) {
      assertThat(client).isNotNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Zoë", "tab\there"})
  void refusesACallerThatIsNotPrintableAscii(String caller) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientOptions.DEFAULT.withCaller(caller))
        .withMessageContaining("printable ASCII");
  }

  @Test
  void refusesTimeoutsThatAreNotPositive() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientOptions.DEFAULT.withDeadline(Duration.ZERO));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientOptions.DEFAULT.withTryTimeout(Duration.ofMillis(-1)));
  }
}
