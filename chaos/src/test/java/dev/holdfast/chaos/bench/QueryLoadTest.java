package dev.holdfast.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The load of the DNS benchmark counts right, wrong and lost answers of a real server. It needs
/// Linux, so only the slower tests include it.
@Tag("thorough")
class QueryLoadTest {

  private static final Duration SHORT = Duration.ofMillis(300);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyQueryIsCountedAsAnsweredOrWrong(boolean tcp) throws IOException {
    LargeZone large = LargeZone.generate(10, 1);
    Zone zone = Zone.create(large.file().apex(), large.file().soa(), 0);
    for (Map.Entry<DomainName, RecordSets> endpoint : large.file().endpoints().entrySet()) {
      Change change = new Change("test", "", Instant.EPOCH, 1);
      zone = zone.enact(endpoint.getKey(), new Live(1, endpoint.getValue(), change));
    }
    Zones zones = Zones.NONE.with(zone);
    try (DnsServer server =
        DnsServer.start(
            DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
            () -> zones,
            AnswerPolicy.ALWAYS,
            DnsServerListener.NONE)) {
      QueryLoad.Result known = load(server, ZoneGenerator.owner(3) + ".large.example.", tcp);
      QueryLoad.Result unknown = load(server, "unknown.large.example.", tcp);

      assertThat(known.answered()).isPositive();
      assertThat(known.wrong()).isZero();
      assertThat(known.lost()).isZero();
      assertThat(unknown.answered()).isZero();
      assertThat(unknown.wrong()).isPositive();
    }
  }

  private static QueryLoad.Result load(DnsServer server, String name, boolean tcp) {
    byte[][] queries = {Query.forAddress(name, false)};
    InetSocketAddress address = server.addresses().getFirst();
    return tcp
        ? TcpQueryLoad.run(address, queries, 64, SHORT)
        : QueryLoad.run(address, queries, 64, SHORT);
  }
}
