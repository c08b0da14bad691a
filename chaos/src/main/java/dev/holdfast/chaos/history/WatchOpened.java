package dev.holdfast.chaos.history;

import java.time.Duration;

/// A client opened a stream of a watch: the first one, or one that resumes after another.
///
/// @param stream number of the stream in its session, from 1
/// @param afterRevision where to resume; -1 to begin with the current state
/// @param currentFirst whether the stream begins with all selected endpoints
/// @param zone selected zone; empty for all
/// @param under selects the names below this one; empty for all
/// @param editsOnly whether changes that only follow health checks and drains are left out
public record WatchOpened(
    String session,
    int stream,
    Duration at,
    long afterRevision,
    boolean currentFirst,
    String zone,
    String under,
    boolean editsOnly)
    implements Entry {

  @Override
  public String toString() {
    return "%.3f s %s: watch, stream %d, %s"
        .formatted(
            at.toNanos() / 1e9,
            session,
            stream,
            afterRevision < 0 ? "from now on" : "after revision " + afterRevision);
  }
}
