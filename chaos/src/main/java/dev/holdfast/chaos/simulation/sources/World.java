package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.engine.Counter;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/// The time, the log and the counts of one run.
final class World implements Counter<Situation> {
  private final Timeline timeline = new Timeline();
  private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
  private final boolean isLogged;
  private EventLog eventLog;

  World(boolean isLogged) {
    this.isLogged = isLogged;
    this.eventLog = new EventLog(timeline, isLogged);
  }

  /// The log of a failure shows only the run that has failed.
  void beginNextRun() {
    eventLog = new EventLog(timeline, isLogged);
  }

  Instant now() {
    return timeline.now();
  }

  void pass(Duration time) {
    timeline.after(time.toMillis() * 1000, "time passes", () -> {});
    timeline.step();
  }

  @Override
  public void count(Situation situation) {
    counts.merge(situation, 1L, Long::sum);
  }

  Map<Situation, Long> counts() {
    return counts;
  }

  EventLog eventLog() {
    return eventLog;
  }
}
