package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Sends `SIGSTOP`, and `SIGCONT` later. To the node no time has passed.
public record Pause(NodeSelection victims) implements Fault {

  @Override
  public String name() {
    return "pause-" + victims.suffix();
  }

  @Override
  public String words() {
    return "%s paused by SIGSTOP for longer than an election takes".formatted(victims);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.each(faultContext, victims, random, NodeProcess::hold, NodeProcess::release);
  }
}
