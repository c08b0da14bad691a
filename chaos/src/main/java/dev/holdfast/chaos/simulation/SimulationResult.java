package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.fault.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The result of one run.
///
/// @param simulated how much simulated time passed
/// @param fingerprint of all events, in order
/// @param breach the broken promise, if any
/// @param eventLog the log of events, if it was kept
public record SimulationResult(
    Schedule schedule,
    long events,
    Duration simulated,
    long fingerprint,
    Tally tally,
    Optional<Breach> breach,
    List<EventLog.Line> eventLog) {

  /// A promise that was broken, and when.
  public record Breach(String promise, String what, long atMicros, Optional<Throwable> cause) {}
}
