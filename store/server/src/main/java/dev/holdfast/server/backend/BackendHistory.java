package dev.holdfast.server.backend;

import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.state.State;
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
  private State last = State.EMPTY;

  /// Adds an applied step.
  public synchronized void add(Replica.Step step) {
    changedChecks.advance(step.delta());
    for (StateChange change : step.delta().since(last).changes()) {
      switch (change) {
        case HealthChanged it -> add(it);
        case ZoneChange _,
            RulesChanged _,
            PlansChanged _,
            FreezesChanged _,
            OverridesChanged _,
            DrainsChanged _,
            RolesChanged _,
            TokensChanged _,
            PlannersChanged _,
            SourcesChanged _,
            RejectionsChanged _,
            ProvidersChanged _,
            CommandsRecorded _,
            ClockMoved _ -> {
          // They change no report and no vote.
        }
      }
    }
    last = step.after();
  }

  private void add(HealthChanged change) {
    State state = change.after();
    Set<String> changed = new HashSet<>();
    change.forEachResult((_, check) -> changed.add(check));
    change.forEachBallot(changed::add);
    Instant now = state.clock();
    BackendVerdicts shown = new BackendVerdicts(state, now);
    List<Change> up = List.of(new Change(now, false));
    List<Change> down = List.of(new Change(now, true));
    for (String check : changed) {
      if (state.backends().has(check) || state.verdicts().byCheck().containsKey(check)) {
        byCheck.merge(check, shown.isDown(check) ? down : up, BackendHistory::joined);
      } else {
        byCheck.remove(check);
      }
    }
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
