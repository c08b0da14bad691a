package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the [Provenance] of endpoints in one state, and what a write makes of it. These are the
/// store's rules in `Reconcile.tla`.
public final class Provenances {

  private final State state;

  /// The sealed plans of planners, newest first; empty until a write needs them.
  private Optional<List<Plan.Sealed>> ofPlanners = Optional.empty();

  public Provenances(State state) {
    this.state = state;
  }

  /// The newest plan of a planner that names this endpoint and can still go live there.
  public Optional<Plan.Sealed> waiting(NameState name) {
    if (ofPlanners.isEmpty()) {
      List<Plan.Sealed> sealed = new ArrayList<>(state.plans().sealedNewestFirst());
      sealed.removeIf(plan -> !plan.origin().isPlanner());
      ofPlanners = Optional.of(sealed);
    }
    long live = name.generation();
    for (Plan.Sealed plan : ofPlanners.get()) {
      if (plan.generation() <= live) {
        break;
      }
      if (plan.contents().covers(name.owner())) {
        return Optional.of(plan);
      }
    }
    return Optional.empty();
  }

  /// The provenance that is stored, or else what the history shows. So a change by hand from before
  /// format 6 stays, as long as the store remembers the plans of its time.
  public Provenance of(NameState name) {
    if (name.endpoint().isEmpty()) {
      return Provenance.UNKNOWN;
    }
    Endpoint endpoint = name.endpoint().get();
    if (!(endpoint.provenance() instanceof Provenance.Unknown)) {
      return endpoint.provenance();
    }
    long generation = endpoint.live().generation();
    Optional<PlanOrigin> origin = state.plans().find(generation).map(Plan::origin);
    if (origin.filter(PlanOrigin::isPlanner).isPresent()) {
      return new Provenance.Planned(origin.get().files());
    }
    // A restored backup has given all endpoints the generation of the zone's floor.
    boolean isRestored = generation <= name.zone().orElseThrow().floor();
    if (isRestored || mayBeOfPlanner(generation)) {
      return Provenance.UNKNOWN;
    }
    return endpoint.history().stream()
        .filter(earlier -> mayBeOfPlanner(earlier.generation()))
        .findFirst()
        .map(Live::contents)
        .map(planned ->
            byHand(
                FilesVersion.UNKNOWN,
                planned,
                differing(planned, name.contents()),
                name.contents()))
        .orElse(Provenance.UNKNOWN);
  }

  private boolean mayBeOfPlanner(long generation) {
    return state
        .plans()
        .find(generation)
        .map(plan -> plan.origin().isPlanner())
        .orElseGet(() -> state.plans().mayHaveForgotten(generation));
  }

  /// The provenance of an endpoint after `writer` has given it these contents.
  Provenance after(NameState before, RecordSets contents, Writer writer) {
    Provenance stored = before.endpoint().map(Endpoint::provenance).orElse(Provenance.UNKNOWN);
    if (writer instanceof Writer.PlannerPlan plan) {
      return plan.origin().keepsHandEdits() && of(before) instanceof Provenance.ByHand edit
          ? edit
          : plan.planned();
    }
    return switch (writer.rules().byHand()) {
      case NO -> stored;
      case YES ->
          contents.equals(before.contents())
              ? stored
              : afterHandEdit(before, stored, contents, false);
      case WHOLE_NAME -> afterHandEdit(before, stored, contents, true);
    };
  }

  private Provenance afterHandEdit(
      NameState before, Provenance stored, RecordSets contents, boolean isWhole) {
    Optional<Plan.Sealed> overtaken =
        waiting(before).filter(plan -> !plan.origin().keepsHandEdits());
    if (overtaken.isEmpty() && stored instanceof Provenance.Unknown && !hasPlanner(before)) {
      return stored;
    }
    RecordSets live = before.contents();
    Provenance earlier = of(before);
    FilesVersion files = earlier.files();
    RecordSets planned = live;
    Stream<RecordType> types = differing(live, contents);
    if (overtaken.isPresent()) {
      files = overtaken.get().origin().files();
      planned = overtaken.get().contents().endpoints().get(before.owner());
    } else if (earlier instanceof Provenance.ByHand edit) {
      planned = edit.planned();
      types = Stream.concat(types, edit.types().stream());
    }
    if (isWhole) {
      types = Stream.concat(types, differing(planned, live));
    }
    Provenance next = byHand(files, planned, types, contents);
    return next.equals(stored) ? stored : next;
  }

  /// Whether a planner may have found the endpoint as it wants it, without ever writing it. Zones
  /// without planners are spared the memory for a provenance.
  private boolean hasPlanner(NameState name) {
    return name.endpoint().isPresent() && state.planners().cover(name.zone().orElseThrow().name());
  }

  private static Provenance byHand(
      FilesVersion files, RecordSets planned, Stream<RecordType> types, RecordSets live) {
    return planned.equals(live)
        ? new Provenance.Planned(files)
        : new Provenance.ByHand(files, planned, types.toList());
  }

  private static Stream<RecordType> differing(RecordSets one, RecordSets other) {
    return Stream.concat(one.asList().stream(), other.asList().stream())
        .map(RecordSet::type)
        .filter(type -> !one.find(type).equals(other.find(type)));
  }
}
