package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.actor.SimulatedProcesses;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.fault.Fault;
import dev.holdfast.chaos.simulation.fault.Schedule;
import dev.holdfast.contract.Plural;
import java.util.List;

/// A seed that broke a promise, reduced to the fewest faults, with the log of that run.
///
/// @param found the first failure
/// @param minimal the same failure with the fewest faults
/// @param runs how many runs the reduction took
public record Failure(SimulationResult found, SimulationResult minimal, int runs) {

  /// How many lines of the log to print; the end matters most.
  private static final int LINES = 400;

  static Failure of(SimulationResult found) {
    Shrinker.Shrunk shrunk = Shrinker.shrink(found);
    return new Failure(found, Run.of(shrunk.smallest().schedule(), true), shrunk.runs());
  }

  public long seed() {
    return found.schedule().seed();
  }

  public String text() {
    StringBuilder text = new StringBuilder();
    SimulationResult.Breach breach = minimal.breach().orElseThrow();
    text.append("Seed %d breaks a promise: %s.%n".formatted(seed(), breach.promise()));
    text.append("  %s%n%n".formatted(breach.what()));
    describeFaults(text);
    text.append("%nWhat happens, in seconds of simulated time:%n".formatted());
    describeEvents(text);
    text.append("  %8.3f  %s%n".formatted(breach.atMicros() / 1e6, breach.what()));
    text.append("%nAgain: holdfast chaos simulate --seed %d%n".formatted(seed()));
    return text.toString();
  }

  private void describeFaults(StringBuilder text) {
    Schedule all = found.schedule();
    Schedule needed = minimal.schedule();
    List<String> present =
        SimulatedProcesses.names().stream().filter(it -> !needed.absent().contains(it)).toList();
    text.append(
        Plural.format(
            "Reduced from %d {fault|faults} to %d in %d {run|runs}. The processes that are needed:"
                + " %s.%n",
            all.faults().size(), needed.faults().size(), runs, String.join(", ", present)));
    for (Fault fault : needed.faults()) {
      text.append("  %8.3f  %s%n".formatted(fault.atMicros() / 1e6, Run.words(fault)));
    }
  }

  private void describeEvents(StringBuilder text) {
    List<EventLog.Line> lines = minimal.eventLog();
    int left = Math.max(0, lines.size() - LINES);
    if (left > 0) {
      text.append(Plural.format("  (%d earlier {line|lines} omitted)%n", left));
    }
    for (EventLog.Line line : lines.subList(left, lines.size())) {
      text.append("  %8.3f  %-10s %s%n".formatted(line.atMicros() / 1e6, line.who(), line.what()));
    }
  }
}
