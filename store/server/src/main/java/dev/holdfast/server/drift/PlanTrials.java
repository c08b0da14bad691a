package dev.holdfast.server.drift;

import dev.holdfast.contract.Limits;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.WaitingNames.Waiting;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The [PlanPreview]s of waiting plans, in the slices that an enactor with default options writes.
/// A slice is tried when one of its names is first asked for, and only once.
final class PlanTrials {
  /// Names of one plan that are tried together.
  final class Slice {
    private final Plan.Sealed plan;
    private final List<DomainName> names = new ArrayList<>();
    private Optional<PlanPreview> preview = Optional.empty();

    private Slice(Plan.Sealed plan) {
      this.plan = plan;
    }

    /// Whether [#refusal] needs no further preview.
    boolean isTried() {
      return preview.isPresent();
    }

    /// The refusal that keeps the plan from going live at this name: its own, or else one of the
    /// whole slice, that of its own zone first.
    Optional<Refusal> refusal(Waiting waiting) {
      if (preview.isEmpty()) {
        preview = Optional.of(PlanPreview.ofSlice(state, plan, names, now));
        triedNames += names.size();
      }
      List<Refusal> whole = preview.get().refusalsOfWholeChange();
      Optional<DomainName> apex = waiting.name().zone().map(Zone::name);
      return preview.get().at(waiting.listedAs()).refusals().stream()
          .findFirst()
          .or(() -> whole.stream().filter(one -> one.endpoint().equals(apex)).findFirst())
          .or(() -> whole.stream().findFirst());
    }
  }

  private final State state;
  private final Instant now;

  /// The last slice of each plan, by generation.
  private final Map<Long, Slice> last = new HashMap<>();

  private int triedNames;

  PlanTrials(State state, Instant now) {
    this.state = state;
    this.now = now;
  }

  /// Adds a name to its plan, and returns its slice. All names are added, in their order, before
  /// the first slice is tried.
  Slice add(Waiting waiting) {
    long generation = waiting.plan().generation();
    Slice slice = last.get(generation);
    if (slice == null || slice.names.size() == Limits.NAMES_PER_CALL) {
      slice = new Slice(waiting.plan());
      last.put(generation, slice);
    }
    slice.names.add(waiting.listedAs());
    return slice;
  }

  /// How many names all previews so far have had.
  int triedNames() {
    return triedNames;
  }
}
