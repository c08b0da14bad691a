package dev.holdfast.server.service;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.replica.Replica;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Records when backends went up and down, as this node has seen it since its start. This history
/// is not part of the replicated state.
public final class BackendHistory {

  private static final int KEPT = 100;

  /// @param down whether most planners report the backend down from then on
  public record Change(Instant at, boolean down) {}

  private final ChangedChecks changedChecks = new ChangedChecks();
  private final Map<String, List<Change>> byCheck = new HashMap<>();
  private BackendReports last = BackendReports.NONE;

  /// Adds an applied step.
  public synchronized void add(Replica.Step step) {
    changedChecks.advance(step.after());
    BackendReports after = step.after().backends();
    if (after == last) {
      return;
    }
    Instant now = step.after().clock();
    BackendHealth health = new BackendHealth(step.after(), now);
    List<Change> up = List.of(new Change(now, false));
    List<Change> down = List.of(new Change(now, true));
    last.differences(
        after,
        (_, check) -> {
          if (after.has(check)) {
            byCheck.merge(check, health.isDown(check) ? down : up, BackendHistory::joined);
          } else {
            byCheck.remove(check);
          }
        });
    last = after;
  }

  private static List<Change> joined(List<Change> earlier, List<Change> next) {
    return earlier.getLast().down() == next.getFirst().down()
        ? earlier
        : Stream.concat(earlier.stream().skip(earlier.size() < KEPT ? 0 : 1), next.stream())
            .toList();
  }

  /// The last changes of one backend, the oldest first.
  synchronized List<Change> of(String check) {
    return byCheck.getOrDefault(check, List.of());
  }

  ChangedChecks changedChecks() {
    return changedChecks;
  }
}
