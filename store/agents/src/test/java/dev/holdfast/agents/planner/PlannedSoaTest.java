package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.Zone;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: planners bring the SOA of a zone file to its zone, and then come to rest.
class PlannedSoaTest {

  @AutoClose private final HoldfastClient client = TestCluster.shared().client("operator");
  private final LiveZone zone = LiveZone.create(client);

  @TempDir Path directory;

  @Test
  void anEditOfOnlyTheSoaGoesLiveAndALatePlannerLeavesIt() throws Exception {
    try (SteppedPlanner one = new SteppedPlanner("one", zone, directory);
        SteppedPlanner late = new SteppedPlanner("late", zone, directory)) {
      publish(one, 2_026_120_100, 3600);
      publish(late, 2_026_120_100, 3600);
      assertThat(live()).isEqualTo("2026120100 3600");

      publish(one, 2_026_120_100, 45);
      assertThat(live()).isEqualTo("2026120101 45");
      long movedAt = one.head().movedAt();

      late.restart();
      late.run();
      one.runAfter(Duration.ofMinutes(6));
      late.runAfter(Duration.ofMinutes(6));
      assertThat(live()).isEqualTo("2026120101 45");
      assertThat(one.head().movedAt()).isEqualTo(movedAt);
    }
  }

  private static void publish(SteppedPlanner planner, int serial, int minimum) throws Exception {
    planner.write(
        "zone",
        "$TTL 60\n@ SOA ns1.test. noc %d 7200 3600 1209600 %d\n@ NS ns1.test.\nwww A 192.0.2.1\n"
            .formatted(serial, minimum));
    planner.publish();
  }

  private String live() {
    Zone found = client.zones().find(zone.name()).orElseThrow();
    return found.getSerial() + " " + found.getSoa().getMinimumSeconds();
  }
}
