package dev.holdfast.chaos.fault.network;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import dev.holdfast.chaos.net.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Silently drops all packets of a node, as a firewall or a switch that restarts does, and measures
/// how long the node then takes to answer like the others. TCP's retransmission timeout has grown
/// by then.
public record LongCut() implements Fault {

  private static final Duration TIME = Duration.ofMinutes(2);

  @Override
  public String name() {
    return "cut-two-minutes";
  }

  @Override
  public String words() {
    return "all packets of one node lost for two minutes";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<Duration> time() {
    return Optional.of(TIME);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    NodeProcess cut = NetworkFaults.choose(faultContext, NodeSelection.ONE, random).getFirst();
    List<String> others = new ArrayList<>(List.of(Network.CLIENTS));
    faultContext.cluster().nodes().stream()
        .map(NodeProcess::id)
        .filter(id -> !id.equals(cut.id()))
        .forEach(others::add);
    List<Network.Obstacle> obstacles = new ArrayList<>();
    for (String other : others) {
      obstacles.add(faultContext.network().lose(cut.id(), other, 100));
      obstacles.add(faultContext.network().lose(other, cut.id(), 100));
    }
    return Optional.of(
        new ActiveFault(
            cut.id(),
            () -> {
              obstacles.forEach(Network.Obstacle::close);
              faultContext.awaitCurrent(cut);
            }));
  }
}
