package dev.holdfast.chaos.fault.network;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Delays what nodes send to each other, differently for each connection, so that messages arrive
/// out of order.
public record SlowNetwork() implements Fault {

  private static final int MIN_MILLIS = 20;
  private static final int MAX_MILLIS = 250;

  @Override
  public String name() {
    return "slow-network";
  }

  @Override
  public String words() {
    return "messages between nodes delayed by up to %d to %d ms".formatted(MIN_MILLIS, MAX_MILLIS);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NETWORK, Need.NFT);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    int most = random.nextInt(MIN_MILLIS, MAX_MILLIS + 1);
    Map<String, Integer> ports = new HashMap<>();
    for (NodeProcess node : faultContext.cluster().nodes()) {
      String address = node.raftAddress();
      ports.put(node.id(), Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
    }
    return Optional.of(
        NetworkFaults.activeFault(
            "up to %d ms".formatted(most),
            List.of(faultContext.network().delay(ports, Duration.ofMillis(most)))));
  }
}
