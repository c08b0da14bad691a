package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedDrift;
import dev.holdfast.v1.ReportedZone;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Drift and planners by the command, against a real node.
@Tag("thorough")
class DriftCommandIT {
  private static final String ZONE = "drift.test.";
  private static final String PLANNER = "drift-1";

  @BeforeAll
  static void createZone() {
    SharedNode.done("zone", "create", ZONE, "--name-server", "ns1.example.net.");
  }

  /// Other tests share the nodes.
  @AfterEach
  void forgetPlanners() {
    SharedNode.run("drift", "--forget", PLANNER + " (bob)");
    SharedNode.run("drift", "--forget", PLANNER + " (eve)");
  }

  @Test
  void showsNamesCausesNextStepsAndPlanners() {
    report("bob", "drift.test.yaml:3: no type AAA", 1);

    assertThat(SharedNode.done("drift", ZONE).out())
        .containsPattern("zone drift.test. +\\S+Z +error in a file +- +drift-1 +drift.test.yaml:3")
        .containsPattern("n0.drift.test. +\\S+Z +changed manually")
        .contains("no type AAA", "holdfast records give-back n0.drift.test.")
        .containsPattern("drift-1 \\(bob\\) +reporting +\\S+Z +drift.test.");
    assertThat(SharedNode.done("drift", ZONE, "--output", "json").out())
        .contains("\"cause\": \"DRIFT_CAUSE_FILE_ERROR\"", "\"wholeZone\": true");
    assertThat(SharedNode.done("status").out())
        .contains(
            "DNS works, but",
            "WARNING: Drift at 1 name: changed manually, since",
            "holdfast records give-back");
  }

  @Test
  void checkSucceedsOnlyIfAPlannerReportsAndNothingDrifts() {
    assertThat(SharedNode.run("drift", ZONE, "--check").exitCode()).isOne();

    report("bob", "", 0);
    assertThat(SharedNode.done("drift", ZONE, "--check").out())
        .startsWith("All names are in their desired state.");
    assertThat(SharedNode.done("status").out().split("For details")[0])
        .doesNotContainIgnoringCase("drift");

    report("bob", "", 1);
    assertThat(SharedNode.run("drift", ZONE, "--check").exitCode()).isOne();
  }

  @Test
  void aListThatIsCutShortShowsHowToGetTheRest() {
    report("bob", "", 1200);

    assertThat(SharedNode.done("drift", ZONE).err())
        .contains("Only the first 100 of 1200 entries are shown. Add --limit 1200 to see all.");
    Cli all = SharedNode.done("drift", ZONE, "--limit", "1200");
    assertThat(all.lines().stream().filter(line -> line.startsWith("n"))).hasSize(1200);
    assertThat(all.err()).isEmpty();
  }

  @Test
  void forgetsAPlannerByItsNameUnlessThatIsAmbiguous() {
    report("bob", "", 0);
    report("eve", "", 0);
    Cli ambiguous = SharedNode.run("drift", "--forget", PLANNER);
    assertThat(ambiguous.exitCode()).isEqualTo(2);
    assertThat(ambiguous.err()).contains("'drift-1 (bob)', 'drift-1 (eve)'");

    SharedNode.done("drift", "--forget", "drift-1 (eve)");
    SharedNode.done("drift", "--forget", PLANNER);

    assertThat(SharedNode.done("drift", ZONE).out()).contains("No planner reports on zone " + ZONE);
    assertThat(SharedNode.run("drift", "--forget", PLANNER).exitCode()).isOne();
  }

  private static void report(String caller, String problem, int changedByHand) {
    ReportPlannerRequest.Builder report =
        ReportPlannerRequest.newBuilder()
            .setKnowsSources(true)
            .setPlanner(PLANNER)
            .addZones(ReportedZone.newBuilder().setName(ZONE).setProblem(problem));
    IntStream.range(0, changedByHand)
        .forEach(i ->
            report.addDrifts(
                ReportedDrift.newBuilder()
                    .setName("n%d.%s".formatted(i, ZONE))
                    .setCause(DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND)));
    try (HoldfastClient client = SharedNode.cluster().client(caller)) {
      client.planners().report(report.build());
    }
  }
}
