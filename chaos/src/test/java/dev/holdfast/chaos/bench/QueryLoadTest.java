package dev.holdfast.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The load of the DNS benchmark counts right, wrong and lost answers of a real server. It needs
/// Linux, so only the slower tests include it.
@Tag("thorough")
class QueryLoadTest {

  private static final Duration SHORT = Duration.ofMillis(300);

  private static final String KNOWN = ZoneGenerator.owner(3) + ".large.example.";

  private final Set<Integer> sourcePorts = ConcurrentHashMap.newKeySet();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyQueryIsCountedAsAnsweredOrWrong(boolean tcp) throws IOException {
    try (DnsServer server = serve(LargeZone.generate(10, 1))) {
      QueryLoad.Result known = load(server, KNOWN, tcp);
      QueryLoad.Result unknown = load(server, "unknown.large.example.", tcp);

      assertThat(known.answered()).isPositive();
      assertThat(known.wrong()).isZero();
      assertThat(known.lost()).isZero();
      assertThat(unknown.answered()).isZero();
      assertThat(unknown.wrong()).isPositive();
    }
  }

  @Test
  void queriesInFlightComeFromSeveralSourcePorts() throws IOException {
    try (DnsServer server = serve(LargeZone.generate(10, 1))) {
      load(server, KNOWN, false);

      await().atMost(TestTimeouts.WAIT).until(() -> sourcePorts.size() >= 8);
    }
  }

  @Test
  void aServerWithOtherAddressesThanTheZoneIsNotMeasured() throws IOException {
    LargeZone served = LargeZone.generate(10, 1);
    Map<String, List<String>> other = LargeZone.generate(10, 2).addresses(RecordType.A);
    try (DnsServer server = serve(served);
        AddressProbe probe = new AddressProbe()) {
      InetSocketAddress address = server.addresses().getFirst();

      probe.check(address, served.addresses(RecordType.A));

      assertThatThrownBy(() -> probe.check(address, Map.of(KNOWN, other.get(KNOWN))))
          .isInstanceOf(WrongResultException.class)
          .hasMessageContaining(KNOWN);
    }
  }

  private DnsServer serve(LargeZone large) {
    Zone zone = Zone.create(large.file().apex(), large.file().soa(), 0);
    for (Map.Entry<DomainName, RecordSets> endpoint : large.file().endpoints().entrySet()) {
      Change change = new Change("test", "", Instant.EPOCH, 1);
      zone = zone.enact(endpoint.getKey(), new Live(1, endpoint.getValue(), change));
    }
    Zones zones = Zones.NONE.with(zone);
    TrafficSampler.Tap tap = new TrafficSampler.Tap(1, it -> sourcePorts.add(it.client().port()));
    return DnsServer.start(
        DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
        () -> zones,
        AnswerPolicy.ALWAYS,
        new DnsServerListener() {
          @Override
          public TrafficSampler sampler() {
            return new TrafficSampler(Optional.empty(), Optional.of(tap));
          }
        });
  }

  private static QueryLoad.Result load(DnsServer server, String name, boolean tcp) {
    byte[][] queries = {Query.forAddress(name, false)};
    InetSocketAddress address = server.addresses().getFirst();
    return tcp
        ? TcpQueryLoad.run(address, queries, 64, SHORT)
        : QueryLoad.run(address, queries, 64, SHORT);
  }
}
