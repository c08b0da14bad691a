package dev.holdfast.server.overview;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.Planners;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The store drops the report of a silent planner as soon as a peer covers its zones. This node
/// remembers such planners for an hour, so that the overview shows the loss.
public final class LostPlanners {

  private static final Duration KEPT = Duration.ofHours(1);

  private final Map<String, Instant> firstSeen = new HashMap<>();
  private final SortedMap<String, PlannerStatus> lost = new TreeMap<>();
  private Planners last = Planners.NONE;

  /// Takes in the planners after an applied step.
  public synchronized void add(Planners next) {
    if (next == last) {
      return;
    }
    next.byKey().forEach((key, status) -> firstSeen.putIfAbsent(key, status.reportedAt()));
    firstSeen.keySet().retainAll(next.byKey().keySet());
    // If no report has changed, an operator has removed the planner.
    boolean isReport =
        next.byKey().entrySet().stream()
            .anyMatch(it ->
                !it.getValue()
                    .reportedAt()
                    .equals(
                        Optional.ofNullable(last.byKey().get(it.getKey()))
                            .map(PlannerStatus::reportedAt)
                            .orElse(Instant.MIN)));
    if (isReport) {
      lost.putAll(last.byKey());
    }

    lost.entrySet()
        .removeIf(it -> next.byKey().containsKey(it.getKey()) || hasSuccessor(it.getValue(), next));
    last = next;
  }

  /// A planner may return under another name.
  private boolean hasSuccessor(PlannerStatus gone, Planners present) {
    return present.byKey().entrySet().stream()
        .anyMatch(it ->
            firstSeen.get(it.getKey()).isAfter(gone.reportedAt())
                && it.getValue().zones().keySet().containsAll(gone.zones().keySet()));
  }

  /// Their last reports, by their keys.
  synchronized SortedMap<String, PlannerStatus> at(Instant now) {
    lost.values().removeIf(status -> status.reportedAt().plus(KEPT).isBefore(now));
    return new TreeMap<>(lost);
  }
}
