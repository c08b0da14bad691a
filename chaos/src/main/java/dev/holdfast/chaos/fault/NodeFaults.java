package dev.holdfast.chaos.fault;

import dev.holdfast.chaos.cluster.NodeProcess;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Shared code of faults that change nodes. Their nodes stay reserved until the fault is undone.
public interface NodeFaults {

  interface NodeAction {
    void on(NodeProcess node) throws Exception;
  }

  /// Applies a fault that needs nothing of its nodes but their processes.
  static Optional<ActiveFault> each(
      FaultContext faultContext,
      NodeSelection victims,
      RandomGenerator random,
      NodeAction harm,
      NodeAction undo)
      throws Exception {
    List<NodeProcess> nodes = faultContext.reserveEvenIfJoining(victims, random);
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    for (NodeProcess node : nodes) {
      harm.on(node);
    }
    return Optional.of(
        new ActiveFault(
            names(nodes),
            () -> {
              try {
                for (NodeProcess node : nodes) {
                  undo.on(node);
                }
              } finally {
                faultContext.letGo(nodes);
              }
            }));
  }

  interface Injection {
    /// @return empty if the fault is not possible at this node now
    Optional<ActiveFault> to(NodeProcess node) throws Exception;
  }

  /// Applies a fault to one node, and releases the node after the fault was undone or was not
  /// possible.
  static Optional<ActiveFault> one(
      FaultContext faultContext, RandomGenerator random, Injection injection) throws Exception {
    List<NodeProcess> nodes = faultContext.reserve(NodeSelection.ONE, random);
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    Optional<ActiveFault> activeFault = Optional.empty();
    try {
      activeFault = injection.to(nodes.getFirst());
    } finally {
      if (activeFault.isEmpty()) {
        faultContext.letGo(nodes);
      }
    }
    return activeFault.map(it ->
        new ActiveFault(
            it.where(),
            () -> {
              try {
                it.undo().heal();
              } finally {
                faultContext.letGo(nodes);
              }
            }));
  }

  static String names(List<NodeProcess> nodes) {
    return nodes.stream().map(NodeProcess::id).collect(Collectors.joining(", "));
  }
}
