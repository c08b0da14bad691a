package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.BackgroundTask;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.TransferLeadershipRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/// Transfers leadership from node to node.
public record LeadershipTransfers() implements Fault {

  private static final Duration EVERY = Duration.ofMillis(1500);

  @Override
  public String name() {
    return "hand-over";
  }

  @Override
  public String words() {
    return "leadership transferred from node to node";
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<NodeProcess> order = NetworkFaults.shuffled(faultContext, random);
    AtomicBoolean healed = new AtomicBoolean();
    BackgroundTask handing =
        BackgroundTask.start(
            "hand-over",
            () -> {
              try (HoldfastClient operator = faultContext.cluster().client("operator")) {
                for (int turn = 0; !healed.get(); turn++) {
                  transfer(operator, order.get(turn % order.size()).id());
                  Thread.sleep(EVERY);
                }
              }
            });
    return Optional.of(
        new ActiveFault(
            NodeFaults.names(order),
            () -> {
              healed.set(true);
              handing.await();
            }));
  }

  /// Makes one attempt.
  public static void transfer(HoldfastClient operator, String to) {
    try {
      operator.membership().transfer(TransferLeadershipRequest.newBuilder().setNodeId(to).build());
    } catch (HoldfastException _) {
      // A node that is down or cut off cannot lead; a later transfer may reach it.
    }
  }
}
