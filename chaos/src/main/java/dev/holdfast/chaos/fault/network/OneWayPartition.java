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

/// Drops packets in one direction between a node and the others.
public record OneWayPartition() implements Fault {

  @Override
  public String name() {
    return "cut-one-way";
  }

  @Override
  public String words() {
    return "packets lost in one direction between a node and the others";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> nodes = NetworkFaults.shuffled(faultContext, random);
    String one = nodes.getFirst().id();
    boolean mute = random.nextBoolean();
    List<Network.Obstacle> obstacles = new ArrayList<>();
    for (NodeProcess other : nodes.subList(1, nodes.size())) {
      obstacles.add(
          mute
              ? faultContext.network().lose(one, other.id(), 100)
              : faultContext.network().lose(other.id(), one, 100));
    }
    return Optional.of(NetworkFaults.activeFault(one + (mute ? ", unheard" : ", deaf"), obstacles));
  }
}
