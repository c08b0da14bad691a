package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.InspectEndpointsResponse;
import dev.holdfast.v1.LiveEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a plan of release 0.3.0 can be rolled back after the upgrade, and no planner of either
/// release brings its value again. A freeze of that release keeps its meaning. Before the upgrade,
/// `cluster may-stop` of this build can judge the old node.
@Tag("thorough")
class RollBackUpgradeEndToEnd {

  private static final String ZONE = "undo.test.";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private MixedCluster cluster;
  private Api api;
  private int edits;

  @Test
  void aPlanFromBeforeTheUpgradeStaysRolledBack() throws Exception {
    Path old = Release.V0_3.launcher();
    try (MixedCluster started = new MixedCluster(directory)) {
      cluster = started;
      api = cluster.first.api();
      cluster.first.startAlone(old);
      api.call(
          "CreateZone",
          new Subjects(api, cluster.dnsAddress())
              .fill("name: '%s' $soa apex {$ns}".formatted(ZONE)));
      write(1);
      ChildProcess oldPlanner = startPlanner(old);
      cluster.start("enactor", cluster.command(old, "enactor"));
      awaitLastEdit();
      write(2);
      awaitLastEdit();
      long wrong = endpoint("www").orElseThrow().getGeneration();
      api.call("RollBack", "endpoints: 'early.%s'".formatted(ZONE));

      mayStopFindsTheOldNodeHealthy();
      cluster.first.startAlone(UpgradeEndToEnd.NEW);
      cluster.awaitNewestFormat();
      api.call("RollBack", "all_of_plan: " + wrong);

      assertThat(addresses("www")).containsExactly("192.0.2.1");
      assertThat(refusalsOfPut("www")).isEmpty();
      assertThat(refusalsOfPut("early")).containsExactly("frozen");

      api.call("Unfreeze", "endpoints: ['early.%1$s', 'marker.%1$s', 'www.%1$s']".formatted(ZONE));
      editAndExpect(2, "192.0.2.1");

      cluster.stop(oldPlanner);
      startPlanner(UpgradeEndToEnd.NEW);
      cluster.until(
          "the zone has a head",
          () ->
              !((InspectEndpointsResponse)
                      api.call("InspectEndpoints", "names: 'www.%s'".formatted(ZONE)))
                  .getEndpoints(0)
                  .getSource()
                  .isEmpty());
      editAndExpect(2, "192.0.2.1");
      editAndExpect(3, "192.0.2.3");
    }
  }

  private void mayStopFindsTheOldNodeHealthy() {
    cluster.untilAsserted(
        "the only voter is healthy, and must not stop",
        () -> {
          Program.Result result =
              cluster.command(UpgradeEndToEnd.NEW, "cluster", "may-stop", "n1").run();
          assertThat(result.output()).contains("n1 must not stop", "n1 is healthy.");
          assertThat(result.exitCode()).isEqualTo(1);
        });
  }

  private ChildProcess startPlanner(Path launcher) throws IOException {
    return cluster.start(
        "planner",
        cluster.command(launcher, "planner", "plans", "--name", "one", "--settle", "1s"));
  }

  private void editAndExpect(int inFiles, String live) throws IOException {
    write(inFiles);
    awaitLastEdit();
    assertThat(addresses("early")).containsExactly(live);
    assertThat(addresses("www")).containsExactly(live);
  }

  /// Each edit also changes the name `marker`, which shows when its plan is live.
  private void write(int last) throws IOException {
    String entries =
        """
        early: {type: A, ttl: 60, value: 192.0.2.%1$d}
        marker: {type: A, ttl: 60, value: 198.51.100.%2$d}
        www: {type: A, ttl: 60, value: 192.0.2.%1$d}
        """
            .formatted(last, ++edits);
    Files.move(
        Files.writeString(directory.resolve("draft"), entries),
        Files.createDirectories(directory.resolve("plans")).resolve(ZONE + "yaml"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private void awaitLastEdit() {
    cluster.until(
        "edit %d is live".formatted(edits),
        () -> addresses("marker").contains("198.51.100." + edits));
  }

  private List<String> refusalsOfPut(String label) {
    return api.refusals(
        "PutRecordSets",
        "record_sets {name: '%s.%s' type: 'TXT' ttl_seconds: 60 values: 'note'}"
            .formatted(label, ZONE));
  }

  private List<String> addresses(String label) {
    return endpoint(label).stream()
        .flatMap(it -> it.getRecordSetsList().stream())
        .filter(set -> set.getType().equals("A"))
        .flatMap(set -> set.getValuesList().stream())
        .toList();
  }

  private Optional<LiveEndpoint> endpoint(String label) {
    return ((GetRecordSetsResponse)
            api.call("GetRecordSets", "names: '%s.%s'".formatted(label, ZONE)))
        .getEndpointsList().stream().findFirst();
  }
}
