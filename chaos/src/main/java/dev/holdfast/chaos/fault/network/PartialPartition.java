package dev.holdfast.chaos.fault.network;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.net.Network;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Disconnects two nodes from each other. Both still reach the third, so there are two majorities.
public record PartialPartition() implements Fault {

  @Override
  public String name() {
    return "cut-ring";
  }

  @Override
  public String words() {
    return "two nodes cut off from each other only";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> nodes = NetworkFaults.shuffled(faultContext, random);
    String one = nodes.get(0).id();
    String other = nodes.get(1).id();
    Network network = faultContext.network();
    return Optional.of(
        NetworkFaults.activeFault(
            one + " | " + other,
            List.of(network.lose(one, other, 100), network.lose(other, one, 100))));
  }
}
