package dev.holdfast.chaos.fault;

import java.util.random.RandomGenerator;

/// The planners of a run that follow a git repository.

public interface GitPlanners {

  /// How a planner comes to work with outdated files.
  enum Delay {
    /// Its calls wait, and its clone stops at a commit that the store never gets.
    PAUSED,
    /// It has compared its files with the store and staged a plan, and waits before SealPlan.
    BEFORE_SEAL,
    /// It is started anew with a clone at an early commit.
    OLD_CLONE
  }

  /// Delays one planner, while the others make newer commits live. At the end of the fault, the
  /// planner works with its outdated files for a while.
  ActiveFault delay(Delay delay, RandomGenerator random) throws Exception;
}
