package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Target;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Restarts one node after the other while a client writes at half the cluster's full rate. Writes
/// start at fixed times, so a pause of the cluster counts in the time of every write that it
/// delays.
final class RestartsUnderLoad {
  private static final Duration WARM_UP = Duration.ofSeconds(30);
  private static final Duration FULL_LOAD = Duration.ofSeconds(10);

  /// The time after a node is ready and before the next one stops.
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private static final int MAX_IN_FLIGHT = 1_000;

  private RestartsUnderLoad() {}

  static void measure(Cluster cluster, int keys, StepTable table)
      throws IOException, InterruptedException {
    try (Target target = new HoldfastTarget(List.of(cluster.client("restarts")))) {
      LoadOptions load = LoadOptions.DEFAULT.withKeys(Math.min(keys, LoadOptions.DEFAULT.keys()));
      LoadReport full =
          table.step(
              "write at the full rate",
              () -> Load.run(target, load.lasting(WARM_UP, FULL_LOAD)),
              report -> "%,.0f writes per second".formatted(report.perSecond()));
      LoadOptions half =
          load.withRate(Math.max(1, (int) full.perSecond() / 2)).withInFlight(MAX_IN_FLIGHT);
      table.step(
          "restart one node after the other, at half that rate",
          () -> restartUnder(half, target, cluster),
          report ->
              "%,d writes, %,d failed; median %,.0f ms, p99 %,.0f ms, max %,.0f ms"
                  .formatted(
                      report.done(),
                      report.failed() + report.refused(),
                      report.millis(50),
                      report.millis(99),
                      report.millis(100)));
    }
  }

  private static LoadReport restartUnder(LoadOptions load, Target target, Cluster cluster)
      throws InterruptedException {
    CompletableFuture<Void> restarted = new CompletableFuture<>();
    Thread restarts =
        Thread.ofPlatform()
            .name("restarting nodes")
            .start(() -> {
              try {
                restartAll(cluster);
                restarted.complete(null);
              } catch (InterruptedException | RuntimeException failure) {
                restarted.completeExceptionally(failure);
              }
            });
    try {
      LoadReport report = Load.runUntil(target, load, restarted::isDone);
      if (restarted.isCompletedExceptionally()) {
        throw new ClusterException(
            "a node did not restart: " + restarted.exceptionNow().getMessage());
      }
      return report;
    } finally {
      restarts.interrupt();
    }
  }

  private static void restartAll(Cluster cluster) throws InterruptedException {
    for (NodeProcess node : leaderLast(cluster)) {
      node.stop();
      node.start();
      cluster.awaitReady();
      Thread.sleep(PAUSE);
    }
  }

  /// The order that the manual recommends, in which the leader changes only once.
  private static List<NodeProcess> leaderLast(Cluster cluster) {
    try (HoldfastClient client = cluster.client("restarts")) {
      String leader = client.cluster().status(StatusRequest.getDefaultInstance()).getLeaderId();
      return cluster.nodes().stream()
          .sorted(Comparator.comparing(node -> node.id().equals(leader)))
          .toList();
    }
  }
}
