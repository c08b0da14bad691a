package dev.holdfast.agents.outside;

import dev.holdfast.contract.Plural;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongSupplier;

/// The changes that a target has refused. The same change is retried only after a growing pause,
/// because isolating a refused change in a batch takes several requests.
final class RefusedChanges {

  private static final Duration FIRST = Duration.ofMinutes(1);
  private static final Duration MAX = Duration.ofMinutes(10);

  private record Refused(TargetChange change, String cause, Duration pause, long since) {}

  private final LongSupplier nanoTime;
  private final Map<DomainName, Refused> byOwner = new HashMap<>();

  RefusedChanges(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// For those of `changes` that must not be retried yet, returns the cause of their refusal by
  /// owner.
  Map<DomainName, String> of(List<TargetChange> changes) {
    Map<DomainName, String> waiting = new HashMap<>();
    for (TargetChange change : changes) {
      Refused refused = byOwner.get(change.owner());
      if (refused != null
          && refused.change().equals(change)
          && nanoTime.getAsLong() - refused.since() < refused.pause().toNanos()) {
        waiting.put(change.owner(), refused.cause());
      }
    }
    return waiting;
  }

  /// Returns one line for each cause, because a full zone, for example, refuses thousands of
  /// endpoints.
  ///
  /// @param causes by owner
  static List<String> lines(SortedMap<DomainName, String> causes) {
    Map<String, List<DomainName>> owners = new LinkedHashMap<>();
    causes.forEach(
        (owner, cause) -> owners.computeIfAbsent(cause, _ -> new ArrayList<>()).add(owner));
    List<String> lines = new ArrayList<>();
    owners.forEach((cause, all) ->
        lines.add(
            all.size() == 1
                ? "%s stays as it is: %s".formatted(all.getFirst(), cause)
                : Plural.format(
                    "%s and %d more {name|names} stay as they are: %s",
                    all.getFirst(), all.size() - 1, cause)));
    return lines;
  }

  /// Records the result of an attempt.
  ///
  /// @param causes the cause for each change that was refused, by owner
  void add(List<TargetChange> tried, Map<DomainName, String> causes) {
    for (TargetChange change : tried) {
      Refused before = byOwner.remove(change.owner());
      String cause = causes.get(change.owner());
      if (cause != null) {
        boolean again = before != null && before.change().equals(change);
        Duration pause = again ? before.pause().multipliedBy(2) : FIRST;
        byOwner.put(
            change.owner(),
            new Refused(
                change, cause, pause.compareTo(MAX) < 0 ? pause : MAX, nanoTime.getAsLong()));
      }
    }
  }
}
