package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyedAddressTest {

  private static final HostPort ADDRESS = new HostPort("2001:db8::53", 53);

  @Test
  void readsAnAddressWithAndWithoutAKey() {
    assertThat(KeyedAddress.parse("[2001:db8::53]:53"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.empty()));
    assertThat(KeyedAddress.parse("2001:db8::53:53"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.empty()));
    assertThat(KeyedAddress.parse("[2001:db8::53]:53 key ns2"))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("ns2")));
    assertThat(KeyedAddress.parse(" [2001:db8::53]:53\tKEY  ns2 "))
        .isEqualTo(new KeyedAddress(ADDRESS, Optional.of("ns2")));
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
