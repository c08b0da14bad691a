package dev.holdfast.server.backend;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.translation.health.BackendVerdicts;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Records when backends went up and down, as this node has seen it since its start. This history
/// is not part of the replicated state.
public final class BackendHistory {

  private static final int KEPT = 100;

  /// @param down whether the backend counts as down from then on
  public record Change(Instant at, boolean down) {}

  private final ChangedChecks changedChecks = new ChangedChecks();
  private final Map<String, List<Change>> byCheck = new HashMap<>();
  private BackendReports lastReports = BackendReports.NONE;
  private Verdicts lastVerdicts = Verdicts.NONE;

  /// Adds an applied step.
  public synchronized void add(Replica.Step step) {
    changedChecks.advance(step.after());
    BackendReports reports = step.after().backends();
    Verdicts verdicts = step.after().verdicts();
    if (reports == lastReports && verdicts == lastVerdicts) {
      return;
    }
    Set<String> changed = new HashSet<>();
    lastReports.differences(reports, (_, check) -> changed.add(check));
    lastVerdicts.byCheck().differences(verdicts.byCheck(), (check, _, _) -> changed.add(check));
    Instant now = step.after().clock();
    BackendVerdicts shown = new BackendVerdicts(step.after(), now);
    List<Change> up = List.of(new Change(now, false));
    List<Change> down = List.of(new Change(now, true));
    for (String check : changed) {
      if (reports.has(check) || verdicts.byCheck().containsKey(check)) {
        byCheck.merge(check, shown.isDown(check) ? down : up, BackendHistory::joined);
      } else {
        byCheck.remove(check);
      }
    }
    lastReports = reports;
    lastVerdicts = verdicts;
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
