package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.LogFile;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Flips a bit in the middle of a node's log. The node has to refuse to start; undoing the fault
/// restores the bit and starts the node.
public record DamagedLog() implements Fault {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String REFUSAL = "is damaged at byte";

  @Override
  public String name() {
    return "damaged-log";
  }

  @Override
  public String words() {
    return "a bit flipped in the log of one node; it has to refuse to start";
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.one(faultContext, random, DamagedLog::damage);
  }

  private static Optional<ActiveFault> damage(NodeProcess node) throws Exception {
    node.kill();
    LogFile log = LogFile.of(node.dataDirectory());
    int middle = log.end() / 2;
    log.flip(middle);
    long logged = Files.size(node.logFile());
    node.start();
    node.expectExit();
    return Optional.of(
        new ActiveFault(
            "%s, byte %d".formatted(node.id(), middle),
            () -> {
              try {
                awaitRefusal(node, logged);
              } finally {
                log.flip(middle);
                node.start();
              }
            }));
  }

  /// @param logged bytes of its log file before the start
  private static void awaitRefusal(NodeProcess node, long logged)
      throws IOException, InterruptedException {
    try {
      int code = node.awaitExit(TIMEOUT);
      String logText = Files.readString(node.logFile()).substring((int) logged);
      if (code == 0 || !logText.contains(REFUSAL)) {
        throw new ClusterException(
            "node %s ended with %d, and did not say that its log is damaged"
                .formatted(node.id(), code));
      }
    } catch (ClusterException itRuns) {
      node.kill();
      throw itRuns;
    }
  }
}
