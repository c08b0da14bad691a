package dev.holdfast.server.drift;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.server.drift.DriftScan.Entry;
import dev.holdfast.server.drift.DriftScan.Planned;
import dev.holdfast.server.drift.DriftScan.Reported;
import dev.holdfast.server.drift.DriftScan.RolledBack;
import dev.holdfast.server.drift.DriftScan.Wait;
import dev.holdfast.server.drift.NameRange.Group;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/// Reads one [NameRange] from a state. [WaitingNames] must notice each change of anything that is
/// read here.
final class RangeReader {

  /// A plan that can still go live at a name.
  ///
  /// @param listedAs the name as the plan lists it, which may be one side of a zone cut
  /// @param differs whether the plan has other records or pools there than are live
  private record Waiting(NameState name, DomainName listedAs, Plan.Sealed plan, boolean differs) {
    DomainName owner() {
      return name.owner();
    }
  }

  private final State state;
  private final DomainName start;
  private final Optional<DomainName> end;
  private final Map<Long, NameRange.OfPlan> plans = new HashMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Set<Entry> outsideRoles = new HashSet<>();
  private final Groups<Long, Entry> differing = new Groups<>();
  private final Set<DomainName> branches = new HashSet<>();

  /// Equal waits are stored once.
  private final Map<Wait, Wait> waits = new HashMap<>();

  private boolean hasReports;

  private RangeReader(State state, DomainName start, Optional<DomainName> end) {
    this.state = state;
    this.start = start;
    this.end = end;
  }

  /// Reads the names from `start` up to `end`, in ranges of equal size.
  ///
  /// @param plans the newest first
  /// @param counter gets the number of names that are read
  static List<NameRange> read(
      State state,
      List<Plan.Sealed> plans,
      DomainName start,
      Optional<DomainName> end,
      int mostNames,
      IntConsumer counter) {
    List<DomainName> names = new RangeReader(state, start, end).allNames(plans);
    counter.accept(names.size());
    int count = Math.ceilDiv(names.size(), mostNames);
    List<NameRange> ranges = new ArrayList<>();
    DomainName from = start;
    for (long i = 1; i < count; i++) {
      DomainName to = names.get((int) (i * names.size() / count));
      ranges.add(new RangeReader(state, from, Optional.of(to)).range(plans));
      from = to;
    }
    ranges.add(new RangeReader(state, from, end).range(plans));
    return ranges;
  }

  private List<DomainName> allNames(List<Plan.Sealed> sealed) {
    List<DomainName> names = new ArrayList<>();
    BiConsumer<DomainName, Object> add = (owner, _) -> names.add(owner.plain());
    sealed.forEach(plan -> visit(plan.contents().endpoints().tailMap(start, true), add));
    state.planners().byKey().values().forEach(it -> visit(it.names().tailMap(start, true), add));
    visit(state.rejections().byName().tailMap(start, true), add);
    visit(state.freezes().endpoints().tailMap(start, true), add);
    return names.stream().sorted().distinct().toList();
  }

  private <V> void visit(Map<DomainName, V> fromStart, BiConsumer<DomainName, ? super V> visitor) {
    for (Map.Entry<DomainName, V> next : fromStart.entrySet()) {
      if (end.isPresent() && next.getKey().compareTo(end.get()) >= 0) {
        return;
      }
      visitor.accept(next.getKey(), next.getValue());
    }
  }

  private NameRange range(List<Plan.Sealed> sealed) {
    Set<Long> readPlans = addPlans(sealed);
    state.planners().byKey().forEach(this::addReported);
    var rejected = addRolledBack();
    Groups<Change, DomainName> frozen = new Groups<>();
    visit(
        state.freezes().endpoints().tailMap(start, true),
        (owner, by) -> frozen.add(by, apex(owner), owner));
    NameRange.Listing ofStore = listing(entries);
    NameRange.Listing ofZones =
        !outsideRoles.isEmpty() && entries.removeAll(outsideRoles) ? listing(entries) : ofStore;
    return new NameRange(
        start,
        readPlans,
        plans,
        ofStore,
        ofZones,
        differing.all(Entry::name),
        rejected,
        frozen.all(it -> it),
        hasReports,
        Set.copyOf(branches));
  }

  /// Returns the generations of the plans that have a name in the range.
  private Set<Long> addPlans(List<Plan.Sealed> sealed) {
    Set<Long> read = new HashSet<>();
    NameLookup lookup = new NameLookup(state.zones());
    List<Waiting> all = new ArrayList<>();
    for (Plan.Sealed plan : sealed) {
      BiPredicate<DomainName, NameState> differs = PlannedChange.exists(state, plan);
      visit(
          plan.contents().endpoints().tailMap(start, true),
          (owner, _) -> {
            read.add(plan.generation());
            NameState name = lookup.at(owner);
            if (Fence.admits(plan.generation(), name)) {
              of(plan).waiting().add(owner);
              all.add(new Waiting(name, owner, plan, differs.test(owner, name)));
            }
          });
    }
    // The sort is stable, so the newest plan of each name stays first.
    all.sort(Comparator.comparing(Waiting::owner));
    int to = 0;
    while (to < all.size()) {
      int from = to++;
      while (to < all.size() && all.get(to).owner().equals(all.get(from).owner())) {
        to++;
      }
      addToPlans(all.subList(from, to));
      addPlanned(all.subList(from, to));
    }
    return read;
  }

  private NameRange.OfPlan of(Plan.Sealed plan) {
    return plans.computeIfAbsent(
        plan.generation(),
        _ ->
            new NameRange.OfPlan(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashSet<>(),
                new AtomicReference<>(Optional.empty())));
  }

  private void addToPlans(List<Waiting> newestFirst) {
    Waiting newest = newestFirst.getFirst();
    NameRange.OfPlan names = of(newest.plan());
    names.own().add(newest.listedAs());
    if (newest.name().zone().isPresent() && !isFrozen(newest.name())) {
      names.unheld().add(newest.listedAs());
      branches.addAll(
          NameLinks.plannedBranches(
              state.zones(), newest.plan(), newest.listedAs(), newest.name()));
    }
    for (int i = 1; i < newestFirst.size(); i++) {
      of(newestFirst.get(i).plan()).newer().add(newest.plan().generation());
    }
  }

  private void addPlanned(List<Waiting> newestFirst) {
    Waiting newest = newestFirst.getFirst();
    if (newest.differs()) {
      Planned entry = planned(newest, newestFirst);
      differing.add(
          entry.waits().newest(),
          Optional.of(entry.waits()),
          newest.name().zone().map(Zone::name),
          entry);
      if (newest.plan().origin().followsFiles() || newest.plan().is(Atomicity.PENDING)) {
        entries.add(entry);
        return;
      }
    }
    List<Waiting> fromFiles =
        newestFirst.stream().dropWhile(it -> !it.plan().origin().followsFiles()).toList();
    if (!fromFiles.isEmpty() && fromFiles.getFirst().differs()) {
      entries.add(planned(newest, fromFiles));
    }
  }

  /// @param andOlder the plan that the entry is about, followed by the older ones. A plan that
  ///   replaces a waiting one does not make the drift younger
  private Planned planned(Waiting newest, List<Waiting> andOlder) {
    Plan.Sealed plan = andOlder.getFirst().plan();
    Instant since = plan.sealed().at();
    for (int i = 1; i < andOlder.size() && andOlder.get(i).differs(); i++) {
      since = DriftScan.earlier(since, andOlder.get(i).plan().sealed().at());
    }
    Wait wait =
        new Wait(
            since,
            plan.generation(),
            newest.plan().generation(),
            obviousCause(newest),
            rollOutCause(newest));
    return new Planned(newest.owner(), newest.listedAs(), waits.computeIfAbsent(wait, it -> it));
  }

  private Optional<DriftCause> obviousCause(Waiting waiting) {
    NameState name = waiting.name();
    if (WaitingNames.isRejected(state, waiting.plan(), name)) {
      return Optional.of(DriftCause.DRIFT_CAUSE_ROLLED_BACK);
    }
    if (name.zone().isEmpty()) {
      return Optional.of(DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE);
    }
    return isFrozen(name) ? Optional.of(DriftCause.DRIFT_CAUSE_FROZEN) : Optional.empty();
  }

  private boolean isFrozen(NameState name) {
    return state.freezes().holding(name.zone().orElseThrow().name(), name.owner()).isPresent();
  }

  private static Optional<DriftCause> rollOutCause(Waiting waiting) {
    Optional<RollOut> rollOut =
        waiting.name().zone().flatMap(Zone::rollOut).filter(_ -> !waiting.plan().isOfHealth());
    if (rollOut.filter(RollOut::isAborted).isPresent()) {
      return Optional.of(DriftCause.DRIFT_CAUSE_ROLLOUT_ABORTED);
    }
    return rollOut.filter(RollOut::isRunning).map(_ -> DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE);
  }

  private void addReported(String planner, PlannerStatus status) {
    boolean isSilent = status.isSilent(state.clock());
    PlannerScope scope = PlannerScope.of(state, planner);
    visit(
        status.names().tailMap(start, true),
        (owner, drifting) -> {
          hasReports = true;
          if (!(isSilent
              && apex(owner).filter(it -> DriftScan.hasReportingPlanner(state, it)).isPresent())) {
            entries.add(
                new Reported(
                    DriftScan.Key.of(owner),
                    drifting.since(),
                    drifting.drift(),
                    planner,
                    isSilent));
            if (!scope.covers(owner)) {
              outsideRoles.add(entries.getLast());
            }
          }
        });
  }

  private List<Group<NameRanges.RollBack, DomainName>> addRolledBack() {
    Groups<NameRanges.RollBack, DomainName> rejected = new Groups<>();
    BinaryOperator<Change> later = BinaryOperator.maxBy(Comparator.comparingLong(Change::revision));
    visit(
        state.rejections().byName().tailMap(start, true),
        (owner, rejections) -> {
          entries.add(
              new RolledBack(DriftScan.Key.of(owner), rejections.getFirst().by().at(), rejections));
          rejections.stream()
              .collect(Collectors.toMap(Rejection::plan, Rejection::by, later))
              .forEach((plan, by) ->
                  rejected.add(new NameRanges.RollBack(plan, by), apex(owner), owner));
        });
    return rejected.all(it -> it);
  }

  private NameRange.Listing listing(List<Entry> found) {
    List<Entry> byName = DriftScan.oneForEachKey(found);
    Groups<DriftCause, Entry> byCause = new Groups<>();
    for (Entry entry : byName) {
      byCause.add(
          DriftScan.untriedCause(entry),
          entry instanceof Planned it ? Optional.of(it.waits()) : Optional.empty(),
          apex(entry.name()),
          entry);
    }
    List<Group<DriftCause, Entry>> groups = byCause.all(Entry::name);
    groups.forEach(it -> it.items().sort(Comparator.comparing(Entry::since)));
    return new NameRange.Listing(byName, groups);
  }

  private Optional<DomainName> apex(DomainName owner) {
    return state.zones().enclosing(owner).map(Zone::name);
  }

  /// Collects items that arrive in the order of their names.
  private static final class Groups<K, T> {

    private record Common<K>(K key, Optional<Wait> waits, Optional<DomainName> apex) {}

    private final Map<Common<K>, List<T>> items = new LinkedHashMap<>();

    void add(K key, Optional<DomainName> apex, T item) {
      add(key, Optional.empty(), apex, item);
    }

    void add(K key, Optional<Wait> waits, Optional<DomainName> apex, T item) {
      items.computeIfAbsent(new Common<>(key, waits, apex), _ -> new ArrayList<>()).add(item);
    }

    List<Group<K, T>> all(Function<T, DomainName> name) {
      List<Group<K, T>> groups = new ArrayList<>();
      items.forEach((common, list) ->
          groups.add(
              new Group<>(
                  common.key(),
                  common.apex(),
                  name.apply(list.getFirst()),
                  name.apply(list.getLast()),
                  list)));
      return groups;
    }
  }
}
