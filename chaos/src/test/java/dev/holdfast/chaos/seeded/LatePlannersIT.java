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
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.client.RecordedClients;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.mutation.Edit;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: late planners bring no old commit back at a real node, and the check of a chaos run finds
/// it if they do.
@Tag("long")
class LatePlannersIT {

  /// The store takes every version that is not the head for a newer one.
  private static final Edit WITHOUT_ORDER =
      SeededBug.edit(
          "protocol/src/main/java/dev/holdfast/protocol/sources/VersionOrder.java",
          "return VersionComparison.AT_HEAD;",
          "return VersionComparison.AT_HEAD; } else if (ofHead.isOrdered()) { return VersionComparison.NEWER;");

  private static final ClusterOptions ONE_NODE = ClusterOptions.small("late").withNodes("a");

  @TempDir Path directory;

  @Test
  void noLatePlannerBringsAnOldCommitBack() throws Exception {
    Check check = run(ONE_NODE);

    assertThat(check.window()).isEmpty();
    assertThat(check.counts())
        .containsEntry("late planners", 3L)
        .containsEntry("held plans", 1L)
        .containsEntry("backward", 0L);
  }

  @Test
  void theCheckFindsAStoreThatAcceptsOldCommits() throws Exception {
    ChangedNodes changes = new ChangedNodes(directory);

    Check check =
        run(changes.with(List.of("a"), List.of(WITHOUT_ORDER), changes.withLists(ONE_NODE)));

    changes.assertLoaded();
    assertThat(check.held()).isFalse();
    assertThat(check.counts().get("backward")).isPositive();
  }

  private Check run(ClusterOptions options) throws Exception {
    Stopwatch stopwatch = Stopwatch.start();
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient operator = cluster.client("operator");
        CommitRun commits =
            new CommitRun(
                cluster,
                new RecordedClients(cluster, new History(), stopwatch)::through,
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
        Check check = commits.stop();
        System.out.println(check);
        return check;
      } finally {
        enactor.shutdownNow();
      }
    }
  }
}
