package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.drift.Drift;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.StatusRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A planner against a real node whose data is of format 5, which has no marks for manual changes.
@Tag("thorough")
class PutsBeforeUpgradeTest {

  private static final String FILE =
      """
      db: {type: A, ttl: 60, value: 192.0.2.%d}
      www: {type: A, ttl: 60, value: 192.0.2.%d}
      """;

  @Test
  void theLastOfElevenPutsStaysAndShowsAsChangedManually(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.startInFormat(5);
        HoldfastClient client = cluster.client("operator")) {
      LiveZone zone = LiveZone.create(client);
      PlannedEndpoint db =
          PlannedEndpoint.newBuilder()
              .setName(zone.endpoint("db"))
              .addRecordSets(address(1))
              .build();
      zone.enact(
          client
              .plans()
              .submit("plan files in plans, version 0123456789abcdef", () -> List.of(db))
              .getGeneration());
      for (int last = 11; last <= 21; last++) {
        for (String label : List.of("db", "www", "added")) {
          client
              .recordSets()
              .put(
                  PutRecordSetsRequest.newBuilder()
                      .addRecordSets(address(last).setName(zone.endpoint(label)))
                      .build());
        }
      }

      cluster.restart(file -> file);
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() ->
              client.cluster().status(StatusRequest.getDefaultInstance()).getFormatVersion()
                  == Formats.NEWEST);

      try (SteppedPlanner planner = new SteppedPlanner("upgraded", zone, directory, cluster)) {
        planner.publish(FILE.formatted(1, 21));
        assertThat(zone.addresses("db")).containsExactly("192.0.2.21");

        planner.restart();
        assertThat(planner.publish()).isEmpty();
        assertThat(planner.drift()).isEqualTo(Map.of("db", Drift.Cause.CHANGED_BY_HAND));

        planner.publish(FILE.formatted(1, 2) + "added: {type: A, ttl: 60, value: 192.0.2.3}");
        assertThat(zone.addresses("db")).containsExactly("192.0.2.21");
        assertThat(zone.addresses("www")).containsExactly("192.0.2.2");
        assertThat(zone.addresses("added")).containsExactly("192.0.2.3");

        planner.publish(FILE.formatted(4, 2));
        assertThat(zone.addresses("db")).containsExactly("192.0.2.4");
      }
    }
  }

  private static RecordSet.Builder address(int last) {
    return RecordSet.newBuilder().setType("A").setTtlSeconds(60).addValues("192.0.2." + last);
  }
}
