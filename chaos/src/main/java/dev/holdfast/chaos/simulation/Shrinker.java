package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.actor.SimulatedProcesses;
import dev.holdfast.chaos.simulation.fault.Fault;
import dev.holdfast.chaos.simulation.fault.Schedule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Reduces a failing run to fewer faults (Zeller and Hildebrandt, "Simplifying and isolating
/// failure-inducing input"), then to fewer processes. It keeps only runs that failed in the same
/// way.
final class Shrinker {

  /// The largest number of runs. It is a count and not a time, so that a seed gives the same result
  /// on every machine.
  private static final int RUNS = 400;

  private SimulationResult smallest;
  private int runs;

  private Shrinker(SimulationResult failed) {
    this.smallest = failed;
  }

  /// @param smallest the failure with the fewest faults found
  /// @param runs how many runs that took
  record Shrunk(SimulationResult smallest, int runs) {}

  static Shrunk shrink(SimulationResult failed) {
    Shrinker shrinker = new Shrinker(failed);
    shrinker.cutEnd();
    boolean smaller = true;
    while (smaller && shrinker.runs < RUNS) {
      int faults = shrinker.schedule().faults().size();
      int absent = shrinker.schedule().absent().size();
      shrinker.fewerFaults();
      shrinker.fewerProcesses();
      smaller =
          shrinker.schedule().faults().size() < faults
              || shrinker.schedule().absent().size() > absent;
    }
    return new Shrunk(shrinker.smallest, shrinker.runs);
  }

  private Schedule schedule() {
    return smallest.schedule();
  }

  /// Removes the faults after the failure.
  private void cutEnd() {
    long at = smallest.breach().orElseThrow().atMicros();
    attempt(
        schedule().with(schedule().faults().stream().filter(it -> it.atMicros() <= at).toList()));
  }

  private void fewerFaults() {
    int size = Math.max(1, schedule().faults().size() / 2);
    while (size >= 1 && runs < RUNS) {
      boolean found = false;
      for (int from = 0; from < schedule().faults().size() && runs < RUNS; ) {
        List<Fault> left = new ArrayList<>(schedule().faults());
        left.subList(from, Math.min(left.size(), from + size)).clear();
        if (attempt(schedule().with(left))) {
          found = true;
        } else {
          from += size;
        }
      }
      size = found && size > 1 ? Math.min(size, schedule().faults().size()) / 2 : size / 2;
    }
  }

  private void fewerProcesses() {
    for (String name : SimulatedProcesses.names()) {
      if (!schedule().absent().contains(name) && runs < RUNS) {
        Set<String> absent = new HashSet<>(schedule().absent());
        absent.add(name);
        attempt(schedule().without(absent));
      }
    }
  }

  /// Whether the same promise breaks with only these faults.
  private boolean attempt(Schedule less) {
    runs++;
    SimulationResult simulationResult = Run.of(less, false);
    boolean same =
        simulationResult
            .breach()
            .filter(it -> it.promise().equals(smallest.breach().orElseThrow().promise()))
            .isPresent();
    if (same) {
      smallest = simulationResult;
    }
    return same;
  }
}
