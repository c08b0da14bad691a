package dev.holdfast.chaos.fault.network;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.net.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Disconnects the leader from the other nodes, but not from its clients.
public record LeaderWithClients() implements Fault {

  @Override
  public String name() {
    return "cut-leader-with-clients";
  }

  @Override
  public String words() {
    return "the leader cut off from the other nodes and not from its clients";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    Optional<NodeProcess> leader = faultContext.leader();
    if (leader.isEmpty()) {
      return Optional.empty();
    }
    String id = leader.get().id();
    List<Network.Obstacle> obstacles = new ArrayList<>();
    for (NodeProcess other : faultContext.cluster().nodes()) {
      if (!other.id().equals(id)) {
        obstacles.add(faultContext.network().lose(id, other.id(), 100));
        obstacles.add(faultContext.network().lose(other.id(), id, 100));
      }
    }
    return Optional.of(NetworkFaults.activeFault(id, obstacles));
  }
}
