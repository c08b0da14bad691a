package dev.holdfast.chaos.history;

import java.time.Duration;
import java.util.List;

/// One message of a watch's stream. Without endpoints it is a bookmark.
///
/// @param current whether it holds the state at the start of the watch
/// @param more whether the next message continues the same revision
/// @param namesOnly whether the endpoints have only their names
public record WatchMessage(
    String session,
    int stream,
    Duration at,
    long revision,
    boolean current,
    boolean more,
    boolean namesOnly,
    List<Endpoint> endpoints)
    implements Entry {

  public boolean isBookmark() {
    return endpoints.isEmpty() && !current;
  }

  @Override
  public String toString() {
    return "%.3f s %s: stream %d received revision %d%s%s: %s"
        .formatted(
            at.toNanos() / 1e9,
            session,
            stream,
            revision,
            current ? " as it is now" : "",
            more ? ", more to come" : "",
            endpoints);
  }
}
