package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NetworkFaults;
import dev.holdfast.chaos.fault.NodeFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Sets the clocks of some nodes wrong by hours, and corrects them again.
public record ClockJump(boolean ahead) implements Fault {

  private static final int MAX_HOURS = 12;

  @Override
  public String name() {
    return ahead ? "clock-ahead" : "clock-behind";
  }

  @Override
  public String words() {
    return "clocks %d hours %s at the most".formatted(MAX_HOURS, ahead ? "ahead" : "behind");
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.FAKETIME);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    Duration jump = Duration.ofMinutes(random.nextInt(30, MAX_HOURS * 60));
    List<NodeProcess> all = NetworkFaults.shuffled(faultContext, random);
    List<NodeProcess> nodes = all.subList(0, random.nextInt(1, all.size() + 1));
    nodes.forEach(node -> faultContext.clocks().set(node.id(), ahead ? jump : jump.negated()));
    return Optional.of(
        new ActiveFault(
            "%s, %.1f h".formatted(NodeFaults.names(nodes), jump.toMinutes() / 60.0),
            () -> nodes.forEach(node -> faultContext.clocks().set(node.id(), Duration.ZERO))));
  }
}
