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

/// Drops some packets between nodes, and from clients to nodes.
public record PacketLoss() implements Fault {

  private static final int MIN_PERCENT = 5;
  private static final int MAX_PERCENT = 30;

  @Override
  public String name() {
    return "packet-loss";
  }

  @Override
  public String words() {
    return "%d to %d %% of all packets lost".formatted(MIN_PERCENT, MAX_PERCENT);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    int percent = random.nextInt(MIN_PERCENT, MAX_PERCENT + 1);
    List<NodeProcess> nodes = faultContext.cluster().nodes();
    List<Network.Obstacle> obstacles = new ArrayList<>();
    for (NodeProcess to : nodes) {
      obstacles.add(faultContext.network().lose(Network.CLIENTS, to.id(), percent));
      for (NodeProcess from : nodes) {
        if (!from.equals(to)) {
          obstacles.add(faultContext.network().lose(from.id(), to.id(), percent));
        }
      }
    }
    return Optional.of(NetworkFaults.activeFault("%d %%".formatted(percent), obstacles));
  }
}
