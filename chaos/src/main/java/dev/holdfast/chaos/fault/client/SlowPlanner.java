package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Pauses a planner between OpenPlan and SealPlan while another one makes newer plans.
public record SlowPlanner() implements Fault {

  @Override
  public String name() {
    return "slow-planner";
  }

  @Override
  public String words() {
    return "a planner paused between OpenPlan and SealPlan";
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    faultContext.agents().planning().shut();
    return Optional.of(new ActiveFault("planner-1", faultContext.agents().planning()::open));
  }
}
