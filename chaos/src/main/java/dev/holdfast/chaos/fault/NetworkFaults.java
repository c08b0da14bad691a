package dev.holdfast.chaos.fault;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.net.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/// Shared code of the network faults. They reserve no nodes: a network may fail together with
/// anything else.
public final class NetworkFaults {

  private NetworkFaults() {}

  /// The nodes for a partition; empty if it needs a leader and there is none.
  public static List<NodeProcess> choose(
      FaultContext faultContext, NodeSelection victims, RandomGenerator random) {
    if (victims == NodeSelection.LEADER) {
      return faultContext.leader().stream().toList();
    }
    List<NodeProcess> nodes = shuffled(faultContext, random);
    return nodes.subList(0, victims.count(nodes.size()));
  }

  public static List<NodeProcess> shuffled(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> nodes = new ArrayList<>(faultContext.cluster().nodes());
    Collections.shuffle(nodes, new Random(random.nextLong()));
    return nodes;
  }

  public static ActiveFault activeFault(String where, List<Network.Obstacle> obstacles) {
    return new ActiveFault(where, () -> obstacles.forEach(Network.Obstacle::close));
  }
}
