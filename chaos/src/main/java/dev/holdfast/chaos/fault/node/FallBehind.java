package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.LogFile;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/// Stops a node until the others have deleted the log entries it needs, so that it has to fetch a
/// snapshot.
public record FallBehind() implements Fault {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /// More entries than a node can have in its log without having applied them.
  private static final long MAX_NOT_APPLIED = 100;

  @Override
  public String name() {
    return "fall-behind";
  }

  @Override
  public String words() {
    return "a node away until it needs a snapshot";
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public boolean waitsForCommits() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.one(faultContext, random, node -> keepAway(faultContext, node));
  }

  private static Optional<ActiveFault> keepAway(FaultContext faultContext, NodeProcess node)
      throws Exception {
    OptionalLong applied = applied(node);
    if (applied.isEmpty()) {
      return Optional.empty();
    }
    long reached = applied.getAsLong() + MAX_NOT_APPLIED;
    node.kill();
    return Optional.of(
        new ActiveFault(
            node.id(),
            () -> {
              try {
                awaitGap(faultContext, node, reached);
              } finally {
                node.start();
              }
            }));
  }

  /// Empty if the node does not report it because it has just started.
  private static OptionalLong applied(NodeProcess node) throws InterruptedException {
    try {
      return OptionalLong.of(node.meter("holdfast_applied_index"));
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }

  /// Waits until no other node has log entries up to `reached`.
  private static void awaitGap(FaultContext faultContext, NodeProcess node, long reached)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (oldest(faultContext, node) <= reached) {
      if (System.nanoTime() > deadline) {
        throw new ClusterException(
            "node %s was away for %d s, and the others still had what it needs: their logs begin at %d"
                .formatted(node.id(), TIMEOUT.toSeconds(), oldest(faultContext, node)));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static long oldest(FaultContext faultContext, NodeProcess but) throws IOException {
    long oldest = Long.MAX_VALUE;
    for (NodeProcess node : faultContext.cluster().nodes()) {
      if (!node.equals(but)) {
        oldest = Math.min(oldest, LogFile.beginning(node.dataDirectory()));
      }
    }
    return oldest;
  }
}
