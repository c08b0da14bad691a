package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.GitPlanners;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Lets a planner work with a commit after newer ones have gone live.
public record LatePlanner(GitPlanners.Delay delay) implements Fault {

  @Override
  public String name() {
    return switch (delay) {
      case PAUSED -> "hold-planner";
      case BEFORE_SEAL -> "hold-plan";
      case OLD_CLONE -> "old-clone";
    };
  }

  @Override
  public String words() {
    return switch (delay) {
      case PAUSED -> "a planner paused while newer commits go live";
      case BEFORE_SEAL -> "a planner paused in the middle of a plan while newer commits go live";
      case OLD_CLONE -> "a planner started from an old clone";
    };
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return Optional.of(faultContext.planners().delay(delay, random));
  }
}
