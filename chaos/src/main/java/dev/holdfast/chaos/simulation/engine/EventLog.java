package dev.holdfast.chaos.simulation.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A log of events for people. It is usually off, because it costs more time than the events
/// themselves; a failed run is repeated with it.
public final class EventLog {

  /// @param who the node or process concerned
  public record Line(long atMicros, String who, String what) {}

  /// A log that keeps nothing.
  public static final EventLog OFF = new EventLog(new Timeline(), false);

  private final Timeline timeline;
  private final boolean enabled;
  private final List<Line> lines = new ArrayList<>();

  public EventLog(Timeline timeline, boolean enabled) {
    this.timeline = timeline;
    this.enabled = enabled;
  }

  public void log(String who, Supplier<String> what) {
    if (enabled) {
      lines.add(new Line(timeline.nowMicros(), who, what.get()));
    }
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }
}
