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

/// Limits the bandwidth of the nodes: packets wait in a queue, and are dropped when it is full.
public record NarrowNetwork() implements Fault {

  private static final int MIN_KILOBITS = 400;
  private static final int MAX_KILOBITS = 2000;

  @Override
  public String name() {
    return "narrow-network";
  }

  @Override
  public String words() {
    return "%d to %d kbit/s for each node".formatted(MIN_KILOBITS, MAX_KILOBITS);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.TC);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    int kilobits = random.nextInt(MIN_KILOBITS, MAX_KILOBITS + 1);
    List<Network.Obstacle> obstacles = new ArrayList<>();
    for (NodeProcess node : faultContext.cluster().nodes()) {
      obstacles.add(faultContext.network().narrow(node.id(), kilobits));
    }
    return Optional.of(NetworkFaults.activeFault("%d kbit/s".formatted(kilobits), obstacles));
  }
}
