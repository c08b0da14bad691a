package dev.holdfast.chaos.fault.network;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import dev.holdfast.chaos.net.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Disconnects nodes from each other, from the other nodes and from clients.
public record IsolatedNodes(NodeSelection victims) implements Fault {

  @Override
  public String name() {
    return "cut-" + victims.suffix();
  }

  @Override
  public String words() {
    return "%s disconnected from the network".formatted(victims);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> nodes = NetworkFaults.choose(faultContext, victims, random);
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    List<Network.Obstacle> obstacles = new ArrayList<>();
    nodes.forEach(node -> obstacles.add(faultContext.network().cut(node.id())));
    return Optional.of(NetworkFaults.activeFault(NodeFaults.names(nodes), obstacles));
  }
}
