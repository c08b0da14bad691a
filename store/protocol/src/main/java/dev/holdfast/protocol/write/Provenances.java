package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the [Provenance] of endpoints in one state, and what a write makes of it.
public final class Provenances {

  private final State state;

  /// The sealed plans of planners, newest first; empty until a write needs them.
  private Optional<List<Plan.Sealed>> ofPlanners = Optional.empty();

  /// Lets all names of a submitted plan share one provenance.
  private final Map<FilesVersion, Provenance> submitted = new HashMap<>();

  public Provenances(State state) {
    this.state = state;
  }

  /// The newest plan of a planner that names this endpoint and can still go live there.
  public Optional<Plan.Sealed> waiting(NameState name) {
    return waiting(name, name.owner());
  }

  /// @param listed the name as plans list it. A delegation is listed with its zone, even while the
  ///   inner zone does not exist
  public Optional<Plan.Sealed> waiting(NameState name, DomainName listed) {
    if (ofPlanners.isEmpty()) {
      List<Plan.Sealed> sealed = new ArrayList<>(state.plans().sealedNewestFirst());
      sealed.removeIf(plan -> !plan.origin().followsFiles());
      ofPlanners = Optional.of(sealed);
    }
    long live = name.generation();
    for (Plan.Sealed plan : ofPlanners.get()) {
      if (plan.generation() <= live) {
        break;
      }
      if (plan.contents().covers(listed)) {
        return Optional.of(plan);
      }
    }
    return Optional.empty();
  }

  public Provenance of(NameState name) {
    return state.has(Feature.DEFINITIONS)
        ? name.provenance()
        : OldManualChanges.provenance(state, name);
  }

  /// The provenance with which plan files are merged. Before format 9, the records in any mark may
  /// be only an answer, as if no source had planned them.
  public static Provenance forMerge(Provenance stored, int format) {
    return !Feature.EXACT_MARKS.isIn(format) && stored instanceof Provenance.ByHand edit
        ? new Provenance.ByHand(
            FilesVersion.UNKNOWN, edit.planned(), edit.types(), edit.definition())
        : stored;
  }

  /// The files that have asked for the name's last planned records. A source may have found the
  /// name as it wants it, without ever writing it, and a give-back forgets the files.
  private FilesVersion lastFiles(NameState name, Provenance provenance) {
    boolean isGivenBack =
        state.has(Feature.GIVEN_BACK_RECORDS)
            && provenance.equals(new Provenance.Planned(FilesVersion.UNKNOWN));
    return state.has(Feature.EXACT_MARKS)
            && (provenance instanceof Provenance.Unknown || isGivenBack)
            && name.pools().isEmpty()
            && state.sources().have(name)
        ? FilesVersion.UNKNOWN_OF_SOURCE
        : provenance.files();
  }

  /// The provenance of an endpoint after `writer` has given it these contents.
  Provenance after(NameState before, Wanted contents, Writer writer) {
    Provenance stored = before.endpoint().map(Endpoint::provenance).orElse(Provenance.UNKNOWN);
    if (writer instanceof Writer.PlannerPlan plan) {
      if (OldPlanners.isIgnored(plan.plan(), before)) {
        return stored;
      }
      return plan.origin().keepsHandEdits() && of(before) instanceof Provenance.ByHand edit
          ? edit
          : plan.planned();
    }
    if (writer instanceof Writer.ManualPlan plan && plan.origin().followsFiles()) {
      return submitted.computeIfAbsent(plan.origin().files(), Provenance.Planned::new);
    }
    if (stored instanceof Provenance.InDoubt doubt) {
      // A mark would take the present contents for what the files want.
      return doubt.with(before.wanted().differing(contents));
    }
    return switch (writer.rules().byHand()) {
      case NO -> stored;
      case YES ->
          contents.isSameAs(before.wanted())
              ? stored
              : afterHandEdit(before, stored, contents, false);
      case WHOLE_NAME -> afterHandEdit(before, stored, contents, true);
      case WITH_REJECTED -> afterRollBack(before, contents);
    };
  }

  /// The mark takes only rejected values from a waiting plan, so that a correction in it still
  /// counts as a change of the files. So does one that a put of another record set has overtaken.
  private Provenance afterRollBack(NameState before, Wanted contents) {
    Provenance earlier = before.provenance();
    Optional<Plan.Sealed> overtaken =
        waiting(before).filter(plan -> !plan.origin().keepsHandEdits());
    if (overtaken.isEmpty() && earlier instanceof Provenance.Unknown && !hasPlanner(before)) {
      return earlier;
    }
    Wanted known = before.wanted();
    List<RecordType> types = new ArrayList<>(known.differing(contents));
    if (earlier instanceof Provenance.ByHand edit) {
      known = edit.wanted();
      if (state.has(Feature.OVERTAKEN_CORRECTIONS)) {
        List<RecordType> unmarked = new ArrayList<>(types);
        unmarked.removeAll(edit.types());
        known = known.taking(unmarked, before.wanted()).orElse(known);
      }
      types.addAll(edit.types());
    }
    Wanted files = overtaken.map(plan -> plan.contents().wanted(before.owner())).orElse(known);
    FilesVersion last = lastFiles(before, earlier);
    if (state.has(Feature.EXACT_MARKS)) {
      // Under the version of the waiting plan, an answer of its pools would count as static
      // records.
      known = known.taking(ManualChanges.mayBeAnswers(known, last, files), files).orElse(known);
    }
    List<RecordType> rejected =
        state.rejections().against(before.owner(), files).stream().map(Rejection::type).toList();
    Wanted planned = known.taking(rejected, files).orElse(files);
    types.addAll(rejected);
    types.retainAll(planned.differing(contents));
    return Provenance.of(
        overtaken.map(plan -> plan.origin().files()).orElse(last), planned, types, contents);
  }

  private Provenance afterHandEdit(
      NameState before, Provenance stored, Wanted contents, boolean isWhole) {
    Optional<Plan.Sealed> overtaken =
        waiting(before).filter(plan -> !plan.origin().keepsHandEdits());
    if (overtaken.isEmpty() && stored instanceof Provenance.Unknown && !hasPlanner(before)) {
      return stored;
    }
    Wanted live = before.wanted();
    Provenance earlier = of(before);
    FilesVersion files = lastFiles(before, earlier);
    Wanted planned = live;
    List<RecordType> types = new ArrayList<>(live.differing(contents));
    if (overtaken.isPresent()) {
      PlanContents plan = overtaken.get().contents();
      files = overtaken.get().origin().files();
      planned = plan.wanted(before.owner());
      if (overtaken.get().statesDefinitions()) {
        overtaken
            .get()
            .origin()
            .handEdits()
            .outlasting(
                planned.contents(),
                plan.intent(before.owner()),
                forMerge(earlier, state.rules().format()))
            .ifPresent(edit -> types.addAll(edit.types()));
      }
    } else if (earlier instanceof Provenance.ByHand edit) {
      planned = edit.wanted();
      types.addAll(edit.types());
    }
    if (isWhole) {
      types.addAll(planned.differing(live));
    }
    Provenance next = Provenance.of(files, planned, types, contents);
    return next.equals(stored) ? stored : next;
  }

  /// Whether a planner may have found the endpoint as it wants it, without ever writing it. Zones
  /// without planners are spared the memory for a provenance.
  private boolean hasPlanner(NameState name) {
    if (state.planners().byKey().isEmpty() && state.sources().byZone().isEmpty()) {
      return false;
    }
    return name.endpoint().isPresent()
        && (PlannerScope.reportsOn(state, name.zone().orElseThrow().name()).findAny().isPresent()
            || state.sources().over(name).stream().anyMatch(it -> it.hasOrHad(name.owner())));
  }
}
