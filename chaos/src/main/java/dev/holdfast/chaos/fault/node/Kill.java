package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Ends nodes with `kill -9`, and starts them again.
public record Kill(NodeSelection victims) implements Fault {

  @Override
  public String name() {
    return "kill-" + victims.suffix();
  }

  @Override
  public String words() {
    return "kill -9 of %s".formatted(victims);
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.each(faultContext, victims, random, NodeProcess::kill, NodeProcess::start);
  }
}
