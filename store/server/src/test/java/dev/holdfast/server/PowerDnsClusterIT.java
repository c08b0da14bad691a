package dev.holdfast.server;

import static dev.holdfast.server.PowerDnsClient.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: followers serve the PowerDNS API, and each reads what another has written.
@Tag("thorough")
class PowerDnsClusterIT {

  private static final String ZONE = "eu.example.";

  @Test
  void aToolCanUseAnyNode() {
    try (TestCluster cluster =
        TestCluster.startThree(file -> file.with("powerdns_api.enabled", true))) {
      String key = PowerDnsClient.of(cluster.leader(), "tool").key();
      List<PowerDnsClient> followers =
          cluster.followers().stream()
              .map(node -> new PowerDnsClient(node.config().self().http().toString(), key))
              .toList();
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> followers.stream().allMatch(it -> it.get("zones").status() == 200));
      String creation = "{\"name\": \"%s\", \"nameservers\": [\"ns.test.\"]}".formatted(ZONE);
      assertThat(followers.getFirst().send("POST", "zones", creation).error()).startsWith("201 ");

      // A node that judged a PATCH by an outdated state would take its value for the present one.
      for (int i = 0; i < 20; i++) {
        String address = "192.0.2." + (1 + i % 2);
        assertThat(followers.get(i % 2).patch(ZONE, replace(ZONE, "A", 1, address)).error())
            .isEqualTo("204 ");
        assertThat(followers.get(i / 10).records(ZONE)).contains(ZONE + " 1 A " + address);
      }
    }
  }
}
