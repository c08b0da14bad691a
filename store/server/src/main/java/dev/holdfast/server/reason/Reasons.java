package dev.holdfast.server.reason;

import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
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
import java.util.function.Consumer;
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

  private final State state;
  private final Map<String, PlannerScope> scopes = new HashMap<>();
  private final Map<Long, BiPredicate<DomainName, NameState>> differs = new HashMap<>();

  /// By apex. Most zones have none, but a lookup for each name and planner would be expensive.
  private final Map<DomainName, List<BrokenFile>> brokenFiles = new HashMap<>();

  private final List<Map.Entry<String, PlannerStatus>> reporters;
  private final List<Plan.Sealed> newestFirst;

  public Reasons(State state) {
    this.state = state;
    this.reporters =
        state.planners().byKey().entrySet().stream()
            .filter(it -> !it.getValue().names().isEmpty())
            .toList();
    this.newestFirst = state.plans().sealedNewestFirst();
  }

  /// Why the name is not in its desired state. The list is empty if nothing is in its way.
  public List<Reason> at(NameState name) {
    List<Reason> found = apartFromPlans(name);
    addPlans(name, found);
    return found;
  }

  /// As [#at], without the [WaitingPlan] and the [Reason.CoveredPlan].
  public List<Reason> apartFromPlans(NameState name) {
    List<Reason> found = new ArrayList<>();
    List<SourceZone> files = state.sources().over(name);
    List<Rejection> rejections = state.rejections().at(name.owner());
    Optional<Reason.RolledBack> rolledBack =
        rejections.isEmpty() ? rolledBack(name, files) : Optional.empty();
    if (!rejections.isEmpty()) {
      found.add(new Reason.Rejected(rejections));
    }
    rolledBack.ifPresent(found::add);
    if (name.zone().isEmpty()) {
      found.add(new Reason.NoZone());
    }
    Consumer<Freeze> addFreeze = it -> found.add(new Reason.Frozen(it));
    state.freezes().ofEndpoint(name.owner()).ifPresent(addFreeze);
    name.zone()
        .ifPresent(zone -> {
          state.freezes().ofZone(zone.name()).ifPresent(addFreeze);
          state.freezes().ofStore().ifPresent(addFreeze);
          rollOut(zone).ifPresent(found::add);
        });
    manualChange(name, rolledBack.isPresent()).ifPresent(found::add);
    addReports(name, found);
    addMarks(name, files, found);
    return found;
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
        .flatMap(plan ->
            plan.contents().endpoints().tailMap(apex, true).keySet().stream()
                .takeWhile(owner -> owner.isWithin(apex))
                .map(names::at)
                .filter(name ->
                    name.zone().map(Zone::name).equals(Optional.of(apex))
                        && Fence.admits(plan.generation(), name))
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
    Optional<DomainName> apex = name.zone().map(Zone::name);
    for (var planner : reporters) {
      var drifting = planner.getValue().names().get(owner);
      if (drifting != null && counts(planner.getValue(), apex)) {
        found.add(
            new Reported(
                planner.getKey(),
                drifting.drift(),
                drifting.since(),
                planner.getValue().isSilent(state.clock()),
                scope(planner.getKey()).covers(owner)));
      }
    }
    for (BrokenFile file : apex.map(this::brokenFilesOf).orElse(List.of())) {
      if (scope(file.report().planner()).covers(owner)) {
        found.add(file);
      }
    }
  }

  private List<BrokenFile> brokenFilesOf(DomainName apex) {
    return brokenFiles.computeIfAbsent(
        apex,
        _ ->
            state.planners().byKey().entrySet().stream()
                .flatMap(it -> brokenFile(it.getKey(), it.getValue(), apex).stream())
                .toList());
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
      if (mark != null && !state.sources().have(name)) {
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
        state.sources().over(name).stream()
            .filter(it -> it.source().equals(left.source()) && it.marks().containsKey(name.owner()))
            .findFirst()
            .map(it -> OrphanScan.of(state, it, change).fates().get(name.owner())));
  }

  /// Only two plans matter: the newest one, and the newest one from files.
  private void addPlans(NameState name, List<Reason> found) {
    long newest = 0;
    for (Plan.Sealed plan : newestFirst) {
      if (!Fence.admits(plan.generation(), name)) {
        return;
      }
      boolean followsFiles = plan.origin().followsFiles();
      Optional<DomainName> listedAs =
          newest == 0 || followsFiles ? listedAs(plan, name.owner()) : Optional.empty();
      if (listedAs.isEmpty()) {
        continue;
      }
      if (differs
          .computeIfAbsent(plan.generation(), _ -> PlannedChange.exists(state, plan))
          .test(listedAs.get(), name)) {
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

  /// A plan may list a name as the outer side of a zone cut that does not exist.
  private Optional<DomainName> listedAs(Plan.Sealed plan, DomainName owner) {
    return plan.contents()
        .endpoints()
        .firstFrom(owner, _ -> true)
        .map(Map.Entry::getKey)
        .filter(it ->
            it.equals(owner)
                || (it.plain().equals(owner) && state.zones().at(it).owner().equals(owner)));
  }

  /// A plan that only a rejection keeps from a change is left out, because it would change nothing.
  private void addTried(WaitingPlan waiting, List<Reason> found) {
    Plan.Sealed plan = waiting.plan();
    DomainName listedAs = waiting.listedAs();
    PlanPreview preview = PlanPreview.ofSlice(state, plan, List.of(listedAs), state.clock());
    PlannedChange change = preview.changeAt(listedAs);
    if (!change.isEmpty()) {
      found.add(new WaitingPlan(plan, listedAs, Optional.of(change.after())));
      Stream.concat(
              preview.at(listedAs).refusals().stream(), preview.refusalsOfWholeChange().stream())
          .forEach(it -> found.add(new Reason.Refused(plan.generation(), it)));
    }
  }
}
