package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.server.TestCluster;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedZone;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A planner against a real node, beside plans and reports as release 0.3.0 sends them.
@Tag("thorough")
class EarlierPlannersTest {

  private static final String ONE = "192.0.2.1";
  private static final String TWO = "192.0.2.2";
  private static final Map<String, Drift.Cause> LEFT_ALONE = Map.of("www", Drift.Cause.NEWER_FILES);

  private final HoldfastClient client = TestCluster.shared().client("operator");
  private final LiveZone zone = LiveZone.create(client);
  private final ClusterStore store = new ClusterStore(client);
  private final String earlier = "earlier@" + zone.name();

  private SteppedPlanner planner;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    planner = new SteppedPlanner("upgraded", zone, directory);
    report(List.of(ReportedZone.newBuilder().setName(zone.name()).build()));
  }

  @AfterEach
  void stop() {
    planner.close();
    store.close();
    client.close();
  }

  @Test
  void outdatedFilesWithoutAnOrderDoNotPassAfterARestart() throws Exception {
    planAsEarlierRelease(2, TWO);
    assertThat(planner.publish(www(ONE))).isEmpty();
    report(List.of());

    planner.restart();

    assertThat(planner.publish()).isEmpty();
    assertThat(planner.drift()).isEqualTo(LEFT_ALONE);
  }

  @Test
  void aRevertThatTheEarlierPlannerGetsFirstStays() throws Exception {
    long first = planner.publish(www(ONE)).getFirst().origin().files().digest();
    planner.publish(www(TWO));

    planAsEarlierRelease(first, ONE);

    assertThat(planner.publish()).isEmpty();
    assertThat(planner.drift()).isEqualTo(LEFT_ALONE);
  }

  @Test
  void onlyACommitFromAfterThePlanOfTheEarlierPlannerReplacesIt() throws Exception {
    planAsEarlierRelease(1, ONE);
    planner.checkout = commit(1, Duration.ofHours(-2));
    planner.publish(www(ONE));

    planner.checkout = commit(2, Duration.ofHours(-1));
    assertThat(planner.publish(www(TWO))).isEmpty();
    assertThat(planner.drift()).isEqualTo(LEFT_ALONE);

    planner.checkout = commit(3, Duration.ofHours(1));
    planner.write(www(TWO));
    assertThat(planner.runAfter(Duration.ofSeconds(11))).hasSize(1);
  }

  private static Checkout commit(int digit, Duration fromNow) {
    return Checkout.of(
        new Commit(
            Integer.toString(digit).repeat(40),
            Instant.now().plus(fromNow),
            "web team",
            "Change www"));
  }

  private static String www(String address) {
    return "www: {type: A, ttl: 60, value: %s}".formatted(address);
  }

  private void report(List<ReportedZone> zones) {
    client
        .planners()
        .report(ReportPlannerRequest.newBuilder().setPlanner(earlier).addAllZones(zones).build());
  }

  private void planAsEarlierRelease(long digest, String address) {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            earlier,
            new FilesVersion(digest, store.revision()),
            false,
            true);
    long plan = store.open(origin, "plan files").generation();
    PlannedEndpoint.Builder www = PlannedEndpoint.newBuilder().setName(zone.endpoint("www"));
    www.addRecordSetsBuilder().setType("A").setTtlSeconds(60).addValues(address);
    client.plans().seal("plan files", client.plans().stage(plan, List.of(www.build())));
    zone.enact(plan);
  }
}
