package dev.holdfast.server.reason;

import dev.holdfast.collection.NearbyLookup;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.ParentSide;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.server.reason.Reason.BrokenFile;
import dev.holdfast.server.reason.Reason.Reported;
import dev.holdfast.server.reason.Reason.WaitingPlan;
import dev.holdfast.source.SourceZone;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Finds the [Reason]s of names in one state. For one thread.
///
/// This is the one place that knows where the state keeps freezes, rollouts, rollbacks, reports and
/// waiting plans. If each view read those parts itself, the views would disagree as soon as one of
/// them missed a rule.
///
/// [#at] is the list of a name. It costs a few lookups and tries no write, so an act can call it
/// for each of its names. The other methods give the same list with less or more:
///
/// | method | list | caller |
/// |---|---|---|
/// | [#apartFromPlans] | without the waiting plans | the index of waiting names, which walks the plans in order |
/// | [#examine] | with the results of dry runs | the explanation of one name |
/// | [#ofAllZones], [#brokenFiles] | the reasons that whole zones share | the overview and drift |
///
/// The order is that of precedence: a view that has room for one obstacle of a plan shows the
/// first. Freezes come with the nearest first.
///
/// A [Reason.HeldAnswer] follows from the condition of a name, which the node already keeps up to
/// date, so callers get it from [Reason.HeldAnswer#of].
public final class Reasons {

  /// The reasons that all names of a zone share.
  ///
  /// @param holds the freezes of the zone and of the store, and the rollout
  /// @param files the heads over each name; absent if some files are named after a part of the zone
  private record OfZone(
      Zone zone,
      List<Reason> holds,
      List<BrokenFile> brokenFiles,
      Optional<List<SourceZone>> files) {}

  /// A sealed plan, with the lookups that its names share.
  private final class PlanLookup {
    private final Plan.Sealed plan;
    private final NearbyLookup<DomainName, RecordSets> names;
    private Optional<BiPredicate<DomainName, NameState>> differs = Optional.empty();

    PlanLookup(Plan.Sealed plan) {
      this.plan = plan;
      this.names = new NearbyLookup<>(plan.contents().endpoints());
    }

    /// A plan may list a name as the outer side of a zone cut that does not exist.
    Optional<DomainName> listedAs(DomainName owner) {
      if (names.get(owner) != null) {
        return Optional.of(owner);
      }
      return plan.contents()
          .endpoints()
          .firstFrom(owner, _ -> true)
          .map(Map.Entry::getKey)
          .filter(it -> it.plain().equals(owner) && state.zones().at(it).owner().equals(owner));
    }

    boolean differs(DomainName listedAs, NameState name) {
      if (differs.isEmpty()) {
        differs = Optional.of(PlannedChange.exists(state, plan));
      }
      return differs.get().test(listedAs, name);
    }
  }

  private final State state;
  private final Map<String, PlannerScope> scopes = new HashMap<>();
  private final List<Map.Entry<String, PlannerStatus>> reporters;
  private final List<PlanLookup> newestFirst;

  /// The zone of the previous name. Callers with many names bring them in order.
  private Optional<OfZone> lastZone = Optional.empty();

  public Reasons(State state) {
    this.state = state;
    this.reporters =
        state.planners().byKey().entrySet().stream()
            .filter(it -> !it.getValue().names().isEmpty())
            .toList();
    this.newestFirst = state.plans().sealedNewestFirst().stream().map(PlanLookup::new).toList();
  }

  /// Why the name is not in its desired state. The list is empty if nothing is in its way.
  public List<Reason> at(NameState name) {
    List<Reason> found = apartFromPlans(name);
    addPlans(name, found);
    return found;
  }

  /// As [#at], without the [WaitingPlan] and the [Reason.CoveredPlan].
  public List<Reason> apartFromPlans(NameState name) {
    List<Reason> found = new ArrayList<>(2);
    List<SourceZone> files = filesOver(name);
    List<Rejection> rejections = state.rejections().at(name.owner());
    Optional<Reason.RolledBack> rolledBack =
        rejections.isEmpty() ? rolledBack(name, files) : Optional.empty();
    if (!rejections.isEmpty()) {
      found.add(new Reason.Rejected(rejections));
    }
    addIfPresent(rolledBack, found);
    if (name.zone().isEmpty()) {
      found.add(new Reason.NoZone());
    }
    addIfPresent(state.freezes().ofEndpoint(name.owner()).map(Reason.Frozen::new), found);
    if (name.zone().isPresent()) {
      found.addAll(of(name.zone().get()).holds());
    }
    addIfPresent(manualChange(name, rolledBack.isPresent()), found);
    addReports(name, found);
    addMarks(name, files, found);
    return found;
  }

  private static void addIfPresent(Optional<? extends Reason> reason, List<Reason> found) {
    if (reason.isPresent()) {
      found.add(reason.get());
    }
  }

  private List<SourceZone> filesOver(NameState name) {
    Optional<List<SourceZone>> shared =
        name.zone().isPresent() ? of(name.zone().get()).files() : Optional.empty();
    return shared.isPresent() ? shared.get() : state.sources().onSideOf(name, state.zones());
  }

  private OfZone of(Zone zone) {
    if (lastZone.isEmpty() || lastZone.get().zone() != zone) {
      List<Reason> holds = new ArrayList<>();
      addIfPresent(state.freezes().ofZone(zone.name()).map(Reason.Frozen::new), holds);
      addIfPresent(state.freezes().ofStore().map(Reason.Frozen::new), holds);
      addIfPresent(rollOut(zone), holds);
      DomainName apex = zone.name();
      boolean hasFilesBelow =
          state.sources().byZone().tailMap(apex, false).keySet().stream()
              .findFirst()
              .filter(it -> it.isWithin(apex))
              .isPresent();
      Optional<List<SourceZone>> files =
          hasFilesBelow
              ? Optional.empty()
              : Optional.of(
                  state.sources().over(new NameState(apex, Optional.of(zone), Optional.empty())));
      lastZone = Optional.of(new OfZone(zone, holds, brokenFilesOf(apex), files));
    }
    return lastZone.get();
  }

  /// As [#at], with dry runs of the waiting plan and of the retirement. Each refusal of the plan
  /// follows it as a [Reason.Refused].
  public List<Reason> examine(NameState name) {
    List<Reason> found = new ArrayList<>();
    for (Reason reason : at(name)) {
      if (reason instanceof WaitingPlan waiting) {
        addTried(waiting, found);
      } else {
        found.add(reason instanceof Reason.LeftFiles left ? withFate(name, left) : reason);
      }
    }
    return found;
  }

  /// The freeze of the store, and the freezes and rollouts of zones. A zone can be frozen before it
  /// exists.
  public List<Reason> ofAllZones() {
    List<Reason> found = new ArrayList<>();
    Freezes freezes = state.freezes();
    freezes.ofStore().map(Reason.Frozen::new).ifPresent(found::add);
    freezes
        .zones()
        .keySet()
        .forEach(it -> found.add(new Reason.Frozen(freezes.ofZone(it).orElseThrow())));
    state.zones().all().forEach(zone -> rollOut(zone).ifPresent(found::add));
    return found;
  }

  /// The broken files of all zones, whether or not those exist.
  public List<BrokenFile> brokenFiles() {
    List<BrokenFile> found = new ArrayList<>();
    state
        .planners()
        .byKey()
        .forEach((planner, status) ->
            status
                .zones()
                .forEach((apex, files) -> {
                  if (!files.problem().isEmpty()) {
                    brokenFile(planner, status, apex).ifPresent(found::add);
                  }
                }));
    return found;
  }

  /// The names of a zone at which some plan can still go live, with repetitions.
  public Stream<DomainName> awaitedIn(DomainName apex) {
    NameLookup names = new NameLookup(state.zones());
    return newestFirst.stream()
        .map(it -> it.plan)
        .flatMap(plan ->
            plan.contents().endpoints().tailMap(apex, true).keySet().stream()
                .takeWhile(owner -> owner.isWithin(apex))
                .map(names::at)
                .filter(name ->
                    name.zone().map(Zone::name).equals(Optional.of(apex))
                        && Fence.passes(plan.generation(), name))
                .map(NameState::owner));
  }

  /// The source's own list decides, because that list also keeps its head from being fully applied.
  private static Optional<Reason.RolledBack> rolledBack(NameState name, List<SourceZone> files) {
    if (!(name.provenance() instanceof Provenance.ByHand edit)
        || files.stream().noneMatch(it -> it.rolledBack().containsKey(name.owner()))) {
      return Optional.empty();
    }
    Endpoint endpoint = name.endpoint().orElseThrow();
    Optional<Change> by =
        Stream.concat(Stream.of(endpoint.live()), endpoint.history().stream())
            .map(Live::change)
            .filter(Change::isUndo)
            .findFirst();
    return Optional.of(
        new Reason.RolledBack(edit, by.orElse(endpoint.lastEdit().change()).at(), by));
  }

  private static Optional<Reason> rollOut(Zone zone) {
    return zone.rollOut()
        .filter(it -> it.isAborted() || it.isRunning())
        .map(it ->
            it.isAborted()
                ? new Reason.RollOutAborted(zone, it)
                : new Reason.RollOutRunning(zone, it));
  }

  /// A rollback marks its record sets as a manual change does, so that planners leave them alone.
  private Optional<Reason> manualChange(NameState name, boolean isRolledBack) {
    if (!(name.provenance() instanceof Provenance.ByHand edit)) {
      return Optional.empty();
    }
    List<RecordType> types = new ArrayList<>(edit.types());
    state.rejections().against(name.owner(), edit.wanted()).forEach(it -> types.remove(it.type()));
    if (isRolledBack) {
      types.removeIf(type ->
          SetEdit.last(name.endpoint().orElseThrow(), type)
              .filter(it -> !it.after().change().isUndo())
              .isEmpty());
    }
    return types.isEmpty()
        ? Optional.empty()
        : Optional.of(new Reason.ChangedManually(edit, types));
  }

  private void addReports(NameState name, List<Reason> found) {
    DomainName owner = name.owner();
    for (var planner : reporters) {
      var drifting = planner.getValue().names().get(owner);
      if (drifting != null && counts(planner.getValue(), name.zone().map(Zone::name))) {
        found.add(
            new Reported(
                planner.getKey(),
                drifting.drift(),
                drifting.since(),
                planner.getValue().isSilent(state.clock()),
                scope(planner.getKey()).covers(owner)));
      }
    }
    if (name.zone().isEmpty()) {
      return;
    }
    for (BrokenFile file : of(name.zone().get()).brokenFiles()) {
      if (scope(file.report().planner()).covers(owner)) {
        found.add(file);
      }
    }
  }

  private List<BrokenFile> brokenFilesOf(DomainName apex) {
    return state.planners().byKey().entrySet().stream()
        .flatMap(it -> brokenFile(it.getKey(), it.getValue(), apex).stream())
        .toList();
  }

  private Optional<BrokenFile> brokenFile(String planner, PlannerStatus status, DomainName apex) {
    return Optional.ofNullable(status.zones().get(apex))
        .filter(files -> !files.problem().isEmpty() && counts(status, Optional.of(apex)))
        .map(files ->
            new BrokenFile(
                apex,
                new Reported(
                    planner,
                    new Drift(Drift.Cause.FILE_ERROR, files.problem()),
                    files.since(),
                    status.isSilent(state.clock()),
                    scope(planner).reaches(apex))));
  }

  /// The last report of a silent planner only counts for zones that have no other planner.
  private boolean counts(PlannerStatus status, Optional<DomainName> apex) {
    return !status.isSilent(state.clock())
        || apex.isEmpty()
        || PlannerScope.reportsOn(state, apex.get())
            .allMatch(it -> it.getValue().isSilent(state.clock()));
  }

  private PlannerScope scope(String planner) {
    return scopes.computeIfAbsent(planner, _ -> PlannerScope.of(state, planner));
  }

  /// A name that has moved to the files of another source is as it should be.
  private void addMarks(NameState name, List<SourceZone> files, List<Reason> found) {
    for (SourceZone stored : files) {
      SourceZone.Mark mark = stored.marks().get(name.owner().plain());
      if (mark != null
          && !state.sources().haveOnItsSide(name, state.zones())
          && (!name.owner().isOuterSide() || ParentSide.canBeOrphan(name, state.zones()))) {
        found.add(new Reason.LeftFiles(stored.source(), "", mark.at(), Optional.empty()));
      }
    }
  }

  private Reason withFate(NameState name, Reason.LeftFiles left) {
    Change change = new Change("", "", state.clock(), state.revision() + 1);
    return new Reason.LeftFiles(
        left.source(),
        left.planner(),
        left.since(),
        state.sources().onSideOf(name, state.zones()).stream()
            .filter(it ->
                it.source().equals(left.source()) && it.marks().containsKey(name.owner().plain()))
            .findFirst()
            .map(it -> OrphanScan.of(state, it, change).fates().get(name.owner())));
  }

  /// Only two plans matter: the newest one, and the newest one from files.
  private void addPlans(NameState name, List<Reason> found) {
    long newest = 0;
    for (PlanLookup lookup : newestFirst) {
      Plan.Sealed plan = lookup.plan;
      if (!Fence.passes(plan.generation(), name)) {
        return;
      }
      boolean followsFiles = plan.origin().followsFiles();
      Optional<DomainName> listedAs =
          newest == 0 || followsFiles ? lookup.listedAs(name.owner()) : Optional.empty();
      if (listedAs.isEmpty()) {
        continue;
      }
      if (lookup.differs(listedAs.get(), name)) {
        found.add(
            newest == 0
                ? new WaitingPlan(plan, listedAs.get(), Optional.empty())
                : new Reason.CoveredPlan(plan.generation(), newest));
      }
      if (followsFiles) {
        return;
      }
      newest = plan.generation();
    }
  }

  /// A plan that only a rejection keeps from a change is left out, because it would change nothing.
  private void addTried(WaitingPlan waiting, List<Reason> found) {
    Plan.Sealed plan = waiting.plan();
    DomainName listedAs = waiting.listedAs();
    PlanPreview preview = PlanPreview.ofSlice(state, plan, List.of(listedAs), state.clock());
    PlannedChange change = preview.changeAt(listedAs);
    if (!change.isEmpty()) {
      found.add(new WaitingPlan(plan, listedAs, Optional.of(change.after())));
      List<Refusal> ofName = preview.at(listedAs).refusals();
      Stream.concat(ofName.stream(), preview.refusalsOfWholeChange().stream())
          .forEach(it -> found.add(new Reason.Refused(plan.generation(), it, ofName)));
    }
  }
}
