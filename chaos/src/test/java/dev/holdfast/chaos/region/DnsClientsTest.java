package dev.holdfast.chaos.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// DNS clients find each wrong answer of a real server: one without an address, and one that is
/// older than an earlier one.
class DnsClientsTest {

  private static final Duration LONG = TestTimeouts.WAIT;
  private static final String NODE = "a";
  private static final String FIXED = RegionNames.fixed(1);
  private static final String POOL = RegionNames.pool(1);

  private final AnswerChecks checks = new AnswerChecks();
  private final PoolOrder pool = new PoolOrder(1);
  private final Watched fixed = Watched.numbered(RegionNames.question(FIXED));

  @TempDir private Path directory;
  private volatile Zones zones = Zones.NONE;
  private DnsServer server;
  private DnsClients clients;

  @BeforeEach
  void start() throws IOException {
    serve(numbered(1), pool(Set.of()));
    server =
        DnsServer.start(
            DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
            () -> zones,
            AnswerPolicy.ALWAYS,
            DnsServerListener.NONE);
    clients = new DnsClients(List.of(fixed, pool.name()), () -> List.of(NODE), checks);
    clients.begin(NODE, server.addresses().getFirst());
  }

  @AfterEach
  void stop() {
    clients.close();
    server.close();
  }

  @Test
  void findNothingWhileVersionsOnlyIncrease() throws Exception {
    for (int version = 1; version <= 3; version++) {
      pool.next();
      serve(numbered(version), pool(PoolStates.down(version)));
      awaitAddresses(fixed, PlanAddresses.of(version, Family.A));
      awaitAddresses(pool.name(), up(PoolStates.down(version)));
    }

    assertThat(checks.result(Set.of()).faults()).isEmpty();
    assertThat(checks.result(Set.of()).answers()).isPositive();
  }

  @Test
  void findAnOlderVersion() throws Exception {
    serve(numbered(2), pool(Set.of()));
    awaitAddresses(fixed, PlanAddresses.of(2, Family.A));
    serve(numbered(1), pool(Set.of()));
    awaitAddresses(fixed, PlanAddresses.of(1, Family.A));

    assertThat(checks.result(Set.of()).faults().getFirst())
        .startsWith("fixed-000001.region.example. at node a: version 1 (")
        .contains("after fixed-000001.region.example. at node a: version 2 (");
    assertThat(checks.result(Set.of()).backward()).isPositive();
  }

  @Test
  void findAFailedBackendThatIsBackForNoReason() throws Exception {
    pool.next();
    pool.next();
    serve(numbered(1), pool(PoolStates.down(2)));
    awaitAddresses(pool.name(), up(PoolStates.down(2)));
    serve(numbered(1), pool(PoolStates.down(1)));
    awaitAddresses(pool.name(), up(PoolStates.down(1)));

    assertThat(checks.result(Set.of()).faults().getFirst()).contains("version 2 (", "version 3 (");
    assertThat(checks.result(Set.of(pool.name().question().name())).faults()).isEmpty();
  }

  @Test
  void findAnAnswerWithoutAddress() throws Exception {
    awaitAddresses(fixed, PlanAddresses.of(1, Family.A));
    serve(FIXED + " IN TXT gone\n", "");
    serveUntilFaults(2);

    Set<String> disturbed = Set.of(pool.name().question().name());
    assertThat(checks.result(disturbed).faults())
        .anyMatch(fault -> fault.contains("fixed-000001.region.example. at node a: no address"))
        .anyMatch(fault -> fault.contains("pool-000001.region.example. at node a: NXDOMAIN"));
  }

  private void serveUntilFaults(int count) throws InterruptedException {
    long deadline = System.nanoTime() + LONG.toNanos();
    while (checks.result(Set.of()).faults().size() < count && System.nanoTime() < deadline) {
      Thread.sleep(5);
    }
  }

  private void awaitAddresses(Watched name, List<String> addresses) throws InterruptedException {
    Awaited answer =
        new Awaited(
            name,
            found ->
                found.stream()
                    .map(address -> address.getHostAddress())
                    .collect(Collectors.toSet())
                    .equals(Set.copyOf(addresses)));
    assertThat(clients.await(List.of(answer), LONG)).isPresent();
  }

  private static String numbered(long version) {
    return lines(FIXED, PlanAddresses.of(version, Family.A));
  }

  private static String pool(Set<Integer> down) {
    return lines(POOL, up(down));
  }

  private static List<String> up(Set<Integer> down) {
    return PoolStates.all().stream()
        .filter(backend -> !down.contains(backend))
        .map(backend -> RegionBackends.address(1, backend))
        .toList();
  }

  private static String lines(String owner, List<String> addresses) {
    return addresses.stream().map(a -> owner + " IN A " + a + "\n").collect(Collectors.joining());
  }

  private void serve(String... parts) throws IOException {
    Path file = directory.resolve("region.example.zone");
    Files.writeString(
        file,
        """
        $ORIGIN region.example.
        $TTL 5
        @ IN SOA ns1 hostmaster 1 7200 900 1209600 300
        @ IN NS ns1.example.net.
        """
            + String.join("", parts));
    ZoneFile read = ZoneFileReader.read(file);
    Zone zone = Zone.create(read.apex(), read.soa(), 0);
    for (Map.Entry<DomainName, RecordSets> endpoint : read.endpoints().entrySet()) {
      Change change = new Change("test", "", Instant.EPOCH, 1);
      zone = zone.enact(endpoint.getKey(), new Live(1, endpoint.getValue(), change));
    }
    zones = Zones.NONE.with(zone);
  }
}
