package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.engine.Counted;
import dev.holdfast.chaos.simulation.single.RunContext;

/// A simulation with one copy of the state and no Raft, in which a run takes milliseconds.
///
/// @param <S> the situations that its runs count
public interface Scenario<S extends Enum<S> & Counted> {

  /// The run of one seed.
  interface Play<S extends Enum<S> & Counted> {
    /// @throws dev.holdfast.chaos.simulation.judge.BreachException if a property does not hold
    void play();

    RunContext<S> context();
  }

  /// The option of `holdfast chaos simulate` that selects this scenario.
  String option();

  Class<S> situations();

  /// @param isLogged whether to keep a log of events
  Play<S> begin(long seed, boolean isLogged);
}
