package dev.holdfast.server.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.KeyedAddress;
import dev.holdfast.testing.TestTimeouts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Goal: a secondary follows the addresses of its host name, and outlives a failed lookup.
class SecondaryHostsTest {

  private static final HostPort HOST = new HostPort("ns2.example", 53);
  private static final KeyedAddress LISTED =
      new KeyedAddress(HOST, Optional.empty(), Optional.empty());

  private final AtomicInteger lookups = new AtomicInteger();
  private final SecondaryHosts hosts = new SecondaryHosts(this::lookup, Duration.ZERO);
  private volatile List<String> addresses = List.of();

  private InetAddress[] lookup(String host) throws UnknownHostException {
    List<String> now = addresses;
    lookups.incrementAndGet();
    if (now.isEmpty()) {
      throw new UnknownHostException(host);
    }
    return now.stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
  }

  @Test
  void aHostKeepsItsAddressUntilTheLookupGivesOnlyOthers() {
    assertThat(hosts.of(LISTED).isUnresolved()).isTrue();
    assertSettlesAt("192.0.2.2", "192.0.2.2");
    assertSettlesAt("192.0.2.2", "192.0.2.1", "192.0.2.2");
    assertSettlesAt("192.0.2.2");
    assertSettlesAt("192.0.2.3", "192.0.2.3");
  }

  @Test
  void theSourceAddressSelectsTheFamily() {
    addresses = List.of("192.0.2.2", "2001:db8::2");
    Optional<InetAddress> source = Optional.of(InetAddress.ofLiteral("2001:db8::1"));
    assertThat(hosts.of(new KeyedAddress(HOST, Optional.empty(), source)).getAddress())
        .isEqualTo(InetAddress.ofLiteral("2001:db8::2"));
  }

  private void assertSettlesAt(String expected, String... found) {
    addresses = List.of(found);
    int enough = lookups.get() + 3;
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofMillis(10))
        .until(() ->
            InetAddress.ofLiteral(expected).equals(hosts.of(LISTED).getAddress())
                && lookups.get() >= enough);
  }
}
