package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.BackgroundTask;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Restarts one node after the other, each when the one before is ready.
public record RollingRestart() implements Fault {

  private static final long READY_MILLIS = 60_000;

  @Override
  public String name() {
    return "rolling-restart";
  }

  @Override
  public String words() {
    return "all nodes stopped and started, one after the other";
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> nodes = faultContext.reserve(NodeSelection.ALL, random);
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    BackgroundTask restarts = BackgroundTask.start("rolling-restart", () -> restart(nodes));
    return Optional.of(
        new ActiveFault(
            NodeFaults.names(nodes),
            () -> {
              try {
                restarts.await();
              } finally {
                faultContext.letGo(nodes);
              }
            }));
  }

  private static void restart(List<NodeProcess> nodes) throws InterruptedException {
    for (NodeProcess node : nodes) {
      node.stop();
      node.start();
      long deadline = System.currentTimeMillis() + READY_MILLIS;
      while (!node.isReady() && System.currentTimeMillis() < deadline) {
        Thread.sleep(50);
      }
    }
  }
}
