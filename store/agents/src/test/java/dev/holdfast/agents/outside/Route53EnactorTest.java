package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.dns.HostedZoneServer;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A zone of three real nodes, written to a local stand-in for Route 53.
@Tag("thorough")
class Route53EnactorTest {

  @Test
  void reportsAPlanWhenTheNameServersHaveIt() throws Exception {
    try (HoldfastClient client = LiveCluster.shared().client("route53")) {
      LiveZone live = LiveZone.create(client);
      try (HostedZoneServer server = HostedZoneServer.start(live.name())) {
        DomainName zone = DomainName.of(live.name());
        Target target = Samples.route53(server, Map.of(), RequestRate.Clock.SYSTEM);
        new Adoption(client, target, zone).adopt();
        server.propagateAfter(2);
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
              assertThat(endpoint.getReason()).contains("name servers had it after 1");
            });
      }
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
