package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.audit.AuditJudge;
import dev.holdfast.chaos.judge.audit.ServedLog;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Reads the audit log of every node, and compares it with what the clients have recorded.
public final class AuditCheck {

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  private AuditCheck() {}

  /// The recorded clients must have stopped, and all nodes must run.
  public static Check of(Cluster cluster, History history) {
    return of(cluster, history, State.EMPTY);
  }

  /// @param start the state before the first operation of the history
  static Check of(Cluster cluster, History history, State start) {
    List<ServedLog> logs = new ArrayList<>();
    try (HoldfastClient client = cluster.client("auditor")) {
      for (NodeProcess node : cluster.nodes()) {
        logs.add(
            ServedLog.read(
                node.id(), start.audit().last(), request -> page(client, node, request)));
      }
    }
    Check check =
        HistoryChecks.check(
            "audit log",
            "The audit log of every node shows who changed what and why, as the clients recorded it,"
                + " and marks any gap.",
            AuditJudge.judge(history, logs, start),
            AuditJudge.COMPARED);
    // The judge excuses a marked gap, so it would pass without having seen these entries.
    return logs.stream().allMatch(log -> lastDeleted(log.gaps()) > start.audit().last())
        ? check.failing(
            "all nodes have deleted entries before they were checked; set a shorter --segment")
        : check;
  }

  /// How many of its oldest entries every node has deleted.
  static long deletedEntries(Cluster cluster) {
    ReadJournalRequest oldest = ReadJournalRequest.newBuilder().setLimit(1).build();
    try (HoldfastClient client = cluster.client("auditor")) {
      return cluster.nodes().stream()
          .mapToLong(node -> lastDeleted(page(client, node, oldest).getGapsList()))
          .min()
          .orElseThrow();
    }
  }

  private static long lastDeleted(List<JournalGap> gaps) {
    return gaps.stream()
        .filter(gap -> gap.getCause() == JournalGap.Cause.CAUSE_NOT_KEPT)
        .mapToLong(JournalGap::getLastSequence)
        .max()
        .orElse(0);
  }

  /// A node that has just started may have no leader yet to confirm the read.
  private static ReadJournalResponse page(
      HoldfastClient client, NodeProcess node, ReadJournalRequest request) {
    Stopwatch waiting = Stopwatch.start();
    while (true) {
      try {
        return client.audit().journal(node.grpcAddress(), request);
      } catch (StatusRuntimeException failure) {
        if (waiting.elapsed().compareTo(ClusterRun.BOUND) > 0
            || Thread.currentThread().isInterrupted()) {
          throw new IllegalStateException(
              "node %s does not serve its audit log".formatted(node.id()), failure);
        }
        LockSupport.parkNanos(RETRY_AFTER.toNanos());
      }
    }
  }
}
