package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyedAddressTest {

  private static final HostPort ADDRESS = new HostPort("2001:db8::53", 53);

  @Test
  void readsAnAddressWithAndWithoutAKey() {
    assertThat(KeyedAddress.parse("[2001:db8::53]:53"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.empty(), Optional.empty()));
    assertThat(KeyedAddress.parse("2001:db8::53:53"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.empty(), Optional.empty()));
    assertThat(KeyedAddress.parse("[2001:db8::53]:53 key ns2"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("ns2"), Optional.empty()));
    assertThat(KeyedAddress.parse(" [2001:db8::53]:53\tKEY  ns2 "))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("ns2"), Optional.empty()));
  }

  @Test
  void readsASourceAddressBeforeOrAfterTheKey() {
    Optional<InetAddress> source = Optional.of(InetAddress.ofLiteral("2001:db8::1"));
    assertThat(KeyedAddress.parse("[2001:db8::53]:53 source 2001:db8::1"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.empty(), source));
    assertThat(KeyedAddress.parse("[2001:db8::53]:53 key ns2 source 2001:db8::1"))
        .isEqualTo(KeyedAddress.parse("[2001:db8::53]:53 SOURCE [2001:db8::1]  key ns2"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("ns2"), source));
    assertThat(KeyedAddress.parse("[2001:db8::53]:53 key source"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("source"), Optional.empty()));
  }

  @Test
  void rejectsASourceThatIsNoAddressOrOfAnotherFamily() {
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 source 192.0.2.1:53"))
        .hasMessageStartingWith("the source '192.0.2.1:53' is not an IP address");
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 source"))
        .hasMessageStartingWith("the source '' is not an IP address");
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 source ::1"))
        .hasMessageContaining("both must be IPv4, or both IPv6");
  }

  @Test
  void rejectsAnInvalidKeyOrAddress() {
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 key NS 2"))
        .hasMessageStartingWith("'NS 2' is no token's id");
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 key"))
        .hasMessageStartingWith("'' is no token's id");
    assertThatThrownBy(() -> KeyedAddress.parse("192.0.2.53:53 ns2"))
        .hasMessageStartingWith("'192.0.2.53:53 ns2' is not a host and port");
  }
}
