package dev.holdfast.chaos.seeded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.commits.CommitRun;
import dev.holdfast.chaos.fault.GitPlanners;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.audit.AuditJudge;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.AuditCheck;
import dev.holdfast.chaos.run.Traces;
import dev.holdfast.chaos.run.client.RecordedClients;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.mutation.Edit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the checks of a chaos run find nothing at a real node with late planners and a failover,
/// and find bugs in its heads, its failover and its audit log. One node has all three bugs, because
/// each start of a changed node costs seconds.
@Tag("long")
class SeededRunIT {

  /// The store takes every version that is not the head for a newer one.
  private static final Edit WITHOUT_ORDER =
      SeededBug.edit(
          "protocol/src/main/java/dev/holdfast/protocol/sources/VersionOrder.java",
          "return VersionComparison.AT_HEAD;",
          "return VersionComparison.AT_HEAD; } else if (ofHead.isOrdered()) { return VersionComparison.NEWER;");

  /// A failover keeps the dead members of a pool, and drops the healthy ones.
  private static final Edit KEEPS_THE_DEAD =
      SeededBug.edit(
          "protocol/src/main/java/dev/holdfast/protocol/selection/Backends.java",
          "member -> works(member) && ",
          "member -> !works(member) && ");

  /// The audit log loses the reasons that clients give.
  private static final Edit WITHOUT_REASONS =
      SeededBug.edit(
          "protocol/src/main/java/dev/holdfast/protocol/Auditing.java",
          "reason(after, request),",
          "\"\",");

  private record Checks(Check commits, Check audit, Check traces) {}

  private static final ClusterOptions ONE_NODE = ClusterOptions.small("late").withNodes("a");

  @TempDir Path directory;

  @Test
  void aCorrectNodePassesAllChecks() throws Exception {
    Checks checks = run(ONE_NODE);

    assertThat(checks.commits().window()).isEmpty();
    assertThat(checks.commits().counts())
        .containsEntry("late planners", 3L)
        .containsEntry("held plans", 1L)
        .containsEntry("backward", 0L);
    assertThat(checks.audit().window()).isEmpty();
    assertThat(checks.traces().window()).isEmpty();
    assertThat(checks.traces().counts().get("refreshes of a name")).isPositive();
  }

  @Test
  void theChecksFindBugsInHeadsFailoverAndAuditLog() throws Exception {
    ChangedNodes changes = new ChangedNodes(directory);
    List<Edit> bugs = List.of(WITHOUT_ORDER, KEEPS_THE_DEAD, WITHOUT_REASONS);

    Checks checks = run(changes.with(List.of("a"), bugs, changes.withLists(ONE_NODE)));

    changes.assertLoaded();
    assertThat(checks.commits().held()).isFalse();
    assertThat(checks.commits().counts().get("backward")).isPositive();
    assertThat(checks.audit().window()).anyMatch(line -> line.startsWith(AuditJudge.GENUINE));
    assertThat(String.join("\n", checks.traces().window()))
        .contains("IsNotOlder", FailOver.NAME, "PrefersHealthy");
  }

  private Checks run(ClusterOptions options) throws Exception {
    Path traces = Files.createDirectory(directory.resolve("traces"));
    History history = new History();
    Stopwatch stopwatch = Stopwatch.start();
    try (Cluster cluster = Cluster.start(options.withTraces(traces));
        HoldfastClient operator = cluster.client("operator");
        CommitRun commits =
            new CommitRun(
                cluster,
                new RecordedClients(cluster, history, stopwatch)::through,
                directory.resolve("git"),
                TestTimeouts.WAIT,
                stopwatch);
        ExecutorService enactor = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        var _ =
            enactor.submit(() -> {
              new Enactor(operator, EnactorOptions.DEFAULT, _ -> {}).run();
              return null;
            });
        commits.start(operator);
        for (GitPlanners.Delay delay : GitPlanners.Delay.values()) {
          commits.delay(delay, new Random(1)).undo().heal();
        }
        Check ofCommits = commits.stop();
        // The planners have stopped, so they do not check the backends of this pool.
        try (HoldfastClient client =
            new RecordedClients(cluster, history, stopwatch).forSetUp("ann")) {
          FailOver.play(client);
        }
        Check audit = AuditCheck.of(cluster, history);
        enactor.shutdownNow();
        cluster.stopAll();
        Checks checks = new Checks(ofCommits, audit, Traces.check(traces));
        System.out.println(checks);
        return checks;
      } finally {
        enactor.shutdownNow();
      }
    }
  }
}
