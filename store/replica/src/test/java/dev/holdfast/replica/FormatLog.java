package dev.holdfast.replica;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.codec.LogEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The log entries of [FormatStory] and the state after each, computed without a node or a clock.
///
/// The entries are one second apart. The outcomes of the story depend on that pace, because a
/// planner's report counts for only one minute.
final class FormatLog {

  static final Instant START = Instant.parse("2026-01-01T00:00:00.123456789Z");

  private final List<LogEntry> entries = new ArrayList<>();
  private final List<State> states = new ArrayList<>();

  /// The first entry raises the format, and the last one holds several requests.
  FormatLog(int format) {
    entries.add(new LogEntry(format, START, List.of()));
    states.add(State.begunIn(format));
    new FormatStory(format, request -> append(List.of(request)).getFirst().reply()).run();
    append(
        IntStream.range(0, 12)
            .mapToObj(i -> Story.keyed("together-" + i, Story.createZone(Story.endpoint(i))))
            .toList());
  }

  List<LogEntry> entries() {
    return entries;
  }

  List<State> states() {
    return states;
  }

  private List<Step> append(List<Request> requests) {
    Instant stamp = START.plusSeconds(entries.size());
    List<Step> steps = new ArrayList<>();
    State state = states.getLast();
    for (Request request : requests) {
      steps.add(Protocol.apply(state, request, stamp));
      state = steps.getLast().state();
    }
    entries.add(new LogEntry(stamp, requests));
    states.add(state);
    return steps;
  }
}
