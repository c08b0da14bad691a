package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.dns.HostedZoneServer;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A zone of a real node, written to a local stand-in for Route 53.
@Tag("thorough")
class Route53EnactorTest {

  /// The burst of changes covers fewer than half of these names. The rest takes 12 turns.
  private static final int LARGE = 3_800;

  @Test
  void reportsAPlanWhenTheNameServersHaveIt() throws Exception {
    try (HoldfastClient client = TestCluster.shared().client("route53")) {
      LiveZone live = LiveZone.create(client);
      try (HostedZoneServer server = HostedZoneServer.start(live.name())) {
        DomainName zone = DomainName.of(live.name());
        Target target = Samples.route53(server, Map.of(), RequestRate.Clock.SYSTEM);
        new Adoption(client, target, zone).adopt();
        server.propagateAfter(Integer.MAX_VALUE);
        Thread enactor =
            start(new TargetEnactor(client, target, List.of(zone), true, Duration.ofSeconds(30)));
        long generation = live.seal(Map.of("api", List.of("192.0.2.2")));
        live.enact(generation);
        ListHeldEndpointsRequest held =
            ListHeldEndpointsRequest.newBuilder().setTarget(target.name()).build();

        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> !server.records().values(live.endpoint("api"), "A").isEmpty());
        List<Long> atOnce = client.targets().held(held).map(HeldEndpoint::getGeneration).toList();
        server.propagateAfter(2);
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> client.targets().held(held).findAny().isPresent());
        enactor.interrupt();
        enactor.join();

        assertThat(atOnce).isEmpty();
        assertThat(client.targets().held(held))
            .singleElement()
            .satisfies(endpoint -> {
              assertThat(endpoint.getGeneration()).isEqualTo(generation);
              assertThat(endpoint.getReason()).containsPattern("name servers had it after [1-9]");
            });
      }
    }
  }

  /// The enactor's first wait for the limit of changes lasts until the failover is live. Each wait
  /// then takes more real time, in which the watch can deliver the failover.
  @Test
  void aFailOverOvertakesALargePlan() throws Exception {
    try (HoldfastClient client = TestCluster.shared().client("route53")) {
      LiveZone live = LiveZone.create(client);
      live.enact(live.seal(Map.of("api", List.of("192.0.2.1", "192.0.2.2"))));
      try (HostedZoneServer server = HostedZoneServer.start(live.name())) {
        Turnstile clock = new Turnstile();
        DomainName zone = DomainName.of(live.name());
        Target target = Samples.route53(server, Map.of(), clock);
        new Adoption(client, target, zone).adopt();
        Map<String, List<String>> large = new HashMap<>();
        IntStream.range(0, LARGE).forEach(i -> large.put("e" + i, List.of("192.0.2.3")));
        live.enact(live.seal(large));
        LongSupplier arrived =
            () ->
                large.keySet().stream()
                    .filter(it -> !addresses(server, live, it).isEmpty())
                    .count();

        Thread enactor =
            start(new TargetEnactor(client, target, List.of(zone), true, Duration.ofHours(1)));
        try {
          clock.awaitSleeper();
          live.enact(live.sealFailOver(Map.of("api", List.of("192.0.2.2"))));
          for (long millis = 50; addresses(server, live, "api").size() > 1; millis *= 2) {
            Thread.sleep(Math.min(millis, 20_000));
            clock.admitOne();
            clock.awaitSleeper();
          }
          assertThat(arrived.getAsLong()).isLessThan(LARGE);
          clock.open();
          await().atMost(Duration.ofMinutes(1)).until(() -> arrived.getAsLong() == LARGE);
        } finally {
          enactor.interrupt();
          enactor.join();
        }
        assertThat(server.throttled()).isZero();
      }
    }
  }

  @Test
  void aTurnThatAnotherEnactorHasOvertakenWritesNothingOld() throws Exception {
    try (HoldfastClient client = TestCluster.shared().client("route53")) {
      LiveZone live = LiveZone.create(client);
      try (HostedZoneServer server = HostedZoneServer.start(live.name())) {
        DomainName zone = DomainName.of(live.name());
        SimulatedClock clock = new SimulatedClock();
        Target other = Samples.route53(server, Map.of(), clock);
        new Adoption(client, other, zone).adopt();
        TargetPass late =
            new TargetPass(client, Samples.route53(server, Map.of(), clock), zone, true);
        live.enact(live.seal(Map.of("api", List.of("192.0.2.1"))));
        late.queue(Optional.empty());
        live.enact(live.seal(Map.of("api", List.of("192.0.2.2"))));
        new TargetPass(client, other, zone, true).run();
        live.enact(live.seal(Map.of("www", List.of("192.0.2.3"))));

        assertThat(late.writeTurn(List.copyOf(late.waiting())).written()).isZero();
        assertThat(late.writeTurn(List.copyOf(late.waiting())).written()).isOne();

        assertThat(addresses(server, live, "api")).containsExactly("192.0.2.2");
        assertThat(addresses(server, live, "www")).containsExactly("192.0.2.3");
        assertThat(late.waiting()).isEmpty();
      }
    }
  }

  private static Set<String> addresses(HostedZoneServer server, LiveZone live, String label) {
    synchronized (server) {
      return server.records().values(live.endpoint(label), "A");
    }
  }

  /// A simulated clock on which each wait lasts until the test ends it.
  private static final class Turnstile implements RequestRate.Clock {
    private final SimulatedClock clock = new SimulatedClock();
    private final Semaphore admitted = new Semaphore(0);
    private final Semaphore sleepers = new Semaphore(0);

    @Override
    public void sleep(Duration time) throws InterruptedException {
      sleepers.release();
      admitted.acquire();
      clock.sleep(time);
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }

    void awaitSleeper() throws InterruptedException {
      assertThat(sleepers.tryAcquire(1, TimeUnit.MINUTES))
          .as("the plan is still under way")
          .isTrue();
    }

    void admitOne() {
      admitted.release();
    }

    void open() {
      admitted.release(1_000_000);
    }
  }

  private static Thread start(TargetEnactor enactor) {
    return Thread.ofPlatform()
        .start(() -> {
          try {
            enactor.run();
          } catch (InterruptedException end) {
            // The test is over.
          }
        });
  }
}
