package dev.holdfast.spec.trace;

import java.util.List;

/// A part of a trace without gaps: a whole state, and every command after it.
///
/// @param ending how it ends, in words
record Section(Fields start, List<Fields> events, String ending) {
  Section {
    events = List.copyOf(events);
  }

  /// The part before the event with this number.
  Section before(int event) {
    return new Section(start, events.subList(0, Math.max(0, event - 1)), ending);
  }
}
