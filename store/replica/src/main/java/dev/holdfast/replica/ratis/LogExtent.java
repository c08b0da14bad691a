package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.LogPosition;
import java.util.List;

/// The entries that the log on disk holds, from `first` on, without a gap.
///
/// @param terms the last entry of each term in it, in order; never empty
record LogExtent(long first, List<LogPosition> terms) {
  LogExtent {
    terms = List.copyOf(terms);
  }

  long last() {
    return end().index();
  }

  /// The last entry.
  LogPosition end() {
    return terms.getLast();
  }
}
