package dev.holdfast.server.drift;

import dev.holdfast.contract.Limits;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.WaitingNames.Waiting;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Dry runs of waiting plans, in the slices that an enactor with default options writes. A slice is
/// tried when one of its names is first asked for, and only once.
final class PlanTrials {
  /// Names of one plan that are tried together.
  final class Slice {
    private final long generation;
    private final List<DomainName> names = new ArrayList<>();

    /// The first refusal of each name.
    private final Map<String, Refusal> bySubject = new HashMap<>();

    /// The refusals of the whole slice, each because of one zone. Only formats before 6 have them.
    private final List<Refusal> whole = new ArrayList<>();

    private boolean isTried;

    private Slice(long generation) {
      this.generation = generation;
    }

    /// Whether [#refusal] needs no further dry run.
    boolean isTried() {
      return isTried;
    }

    /// The refusal that keeps the plan from going live at this name: its own, or else one of the
    /// whole slice, that of its own zone first.
    Optional<Refusal> refusal(NameState name) {
      if (!isTried) {
        dryRun();
      }
      if (bySubject.isEmpty() && whole.isEmpty()) {
        return Optional.empty();
      }
      String apex = name.zone().map(zone -> zone.name().toString()).orElse("");
      return Optional.ofNullable(bySubject.get(name.owner().toString()))
          .or(() -> whole.stream().filter(one -> one.subject().equals(apex)).findFirst())
          .or(() -> whole.stream().findFirst());
    }

    private void dryRun() {
      isTried = true;
      triedNames += names.size();
      Command command =
          new Command.EnactPlan(
              generation, new Command.Scope.Named(names), Command.Mode.INDEPENDENT, List.of());
      for (Refusal refusal :
          Protocol.apply(state, Request.of("", command), now).reply().outcome().refusals()) {
        if (!state.isReconciling() && refusal.rule().equals(MaxEndpointsChanged.RULE)) {
          whole.add(refusal);
        } else {
          bySubject.putIfAbsent(refusal.subject(), refusal);
        }
      }
    }
  }

  private final State state;
  private final Instant now;

  /// The last slice of each plan, by generation.
  private final Map<Long, Slice> last = new HashMap<>();

  private int triedNames;

  PlanTrials(State state, Instant now) {
    this.state = state.withoutAccess();
    this.now = now;
  }

  /// Adds a name to its plan, and returns its slice. All names are added, in their order, before
  /// the first slice is tried.
  Slice add(Waiting waiting) {
    long generation = waiting.plan().generation();
    Slice slice = last.get(generation);
    if (slice == null || slice.names.size() == Limits.NAMES_PER_CALL) {
      slice = new Slice(generation);
      last.put(generation, slice);
    }
    slice.names.add(waiting.owner());
    return slice;
  }

  /// How many names all dry runs so far have had.
  int triedNames() {
    return triedNames;
  }
}
