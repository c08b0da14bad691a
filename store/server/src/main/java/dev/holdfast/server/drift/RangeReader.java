package dev.holdfast.server.drift;

import dev.holdfast.access.Area;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.server.drift.DriftScan.Entry;
import dev.holdfast.server.drift.DriftScan.Found;
import dev.holdfast.server.drift.DriftScan.Planned;
import dev.holdfast.server.drift.DriftScan.Wait;
import dev.holdfast.server.drift.NameRange.Group;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.Reason.Hold;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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

/// Reads one [NameRange] from a state, and groups the [Reason]s of its names. [WaitingNames] must
/// notice each change of anything that the range keeps.
final class RangeReader {

  /// A plan that can still go live at a name.
  ///
  /// @param listedAs the name as the plan lists it, which may be one side of a zone cut
  /// @param differs whether the plan has other records or pools there than are live
  /// @param format whose rules apply
  private record Waiting(
      NameState name, DomainName listedAs, Plan.Sealed plan, boolean differs, int format) {
    DomainName owner() {
      return name.owner();
    }

    boolean is(Hold hold, Reason by) {
      return by.holdOn(plan, listedAs, name, format) == hold;
    }

    /// A rejection does not count, because the plan can go live without the rejected value.
    boolean isHeld(List<Reason> reasons) {
      for (Reason reason : reasons) {
        if (!(reason instanceof Reason.Rejected) && is(Hold.STOPS, reason)) {
          return true;
        }
      }
      return false;
    }

    Optional<DriftCause> firstCause(Hold hold, List<Reason> reasons) {
      for (Reason reason : reasons) {
        if (is(hold, reason)) {
          return Optional.of(reason.cause());
        }
      }
      return Optional.empty();
    }
  }

  private static final BinaryOperator<Change> LATER =
      BinaryOperator.maxBy(Comparator.comparingLong(Change::revision));

  private final State state;
  private final Reasons reasons;
  private final DomainName start;
  private final Optional<DomainName> end;
  private final Map<Long, NameRange.OfPlan> plans = new HashMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Set<Entry> outsideRoles = new HashSet<>();
  private final Groups<Long, Entry> differing = new Groups<>();
  private final Groups<NameRanges.RollBack, DomainName> rejected = new Groups<>();
  private final Groups<Change, DomainName> frozen = new Groups<>();
  private final Set<DomainName> branches = new HashSet<>();

  /// Equal waits are stored once.
  private final Map<Wait, Wait> waits = new HashMap<>();

  private RangeReader(State state, Reasons reasons, DomainName start, Optional<DomainName> end) {
    this.state = state;
    this.reasons = reasons;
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
    Reasons reasons = new Reasons(state);
    List<DomainName> names = new RangeReader(state, reasons, start, end).allNames(plans);
    counter.accept(names.size());
    int count = Math.ceilDiv(names.size(), mostNames);
    List<NameRange> ranges = new ArrayList<>();
    DomainName from = start;
    for (long i = 1; i < count; i++) {
      DomainName to = names.get((int) (i * names.size() / count));
      ranges.add(new RangeReader(state, reasons, from, Optional.of(to)).range(plans));
      from = to;
    }
    ranges.add(new RangeReader(state, reasons, from, end).range(plans));
    return ranges;
  }

  private List<DomainName> allNames(List<Plan.Sealed> sealed) {
    List<DomainName> names = new ArrayList<>();
    BiConsumer<DomainName, Object> add = (owner, _) -> names.add(owner.plain());
    sealed.forEach(plan -> visit(plan.contents().endpoints().tailMap(start, true), add));
    visitListed(add);
    return names.stream().sorted().distinct().toList();
  }

  /// Visits the names that may have a reason to be in the range although no plan waits there. The
  /// tests' `IndexComparison` searches all names, and fails if a table is missing here.
  private void visitListed(BiConsumer<DomainName, Object> visitor) {
    state
        .planners()
        .byKey()
        .values()
        .forEach(it -> visit(it.names().tailMap(start, true), visitor));
    visit(state.rejections().byName().tailMap(start, true), visitor);
    visit(state.freezes().endpoints().tailMap(start, true), visitor);
    BiConsumer<DomainName, Map<String, SourceZone>> ofZone =
        (_, heads) ->
            heads.values().forEach(it -> visit(it.rolledBack().tailMap(start, true), visitor));
    var byZone = state.sources().byZone();
    for (int labels = 0; labels < start.labelCount(); labels++) {
      DomainName above = start.ancestor(labels);
      ofZone.accept(above, byZone.getOrDefault(above, SortedTable.empty()));
    }
    visit(byZone.tailMap(start, true), ofZone);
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
    List<Waiting> waiting = new ArrayList<>();
    Set<Long> readPlans = addWaiting(sealed, waiting);
    List<DomainName> listed = new ArrayList<>();
    visitListed((owner, _) -> listed.add(owner));
    // Each plan and each list is in order already, so these sorts only merge. They are stable, so
    // the newest plan of each name stays first.
    waiting.sort(Comparator.comparing(Waiting::owner));
    Collections.sort(listed);
    addNames(waiting, listed);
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
        rejected.all(it -> it),
        frozen.all(it -> it),
        hasReports(),
        Set.copyOf(branches));
  }

  /// Adds each name of the two sorted lists once, in the order of the names.
  private void addNames(List<Waiting> waiting, List<DomainName> listed) {
    NameLookup lookup = new NameLookup(state.zones());
    int nextWaiting = 0;
    int nextListed = 0;
    while (nextWaiting < waiting.size() || nextListed < listed.size()) {
      DomainName owner =
          nextListed == listed.size()
                  || (nextWaiting < waiting.size()
                      && waiting.get(nextWaiting).owner().compareTo(listed.get(nextListed)) < 0)
              ? waiting.get(nextWaiting).owner()
              : listed.get(nextListed);
      int first = nextWaiting;
      while (nextWaiting < waiting.size() && waiting.get(nextWaiting).owner().equals(owner)) {
        nextWaiting++;
      }
      while (nextListed < listed.size() && listed.get(nextListed).equals(owner)) {
        nextListed++;
      }
      if (first < nextWaiting) {
        addName(waiting.get(first).name(), waiting.subList(first, nextWaiting));
      } else {
        // A report or a rejection can outlast the zone cut that is a part of its name.
        NameState found = lookup.at(owner);
        addName(new NameState(owner, found.zone(), found.endpoint()), List.of());
      }
    }
  }

  /// A report counts here even if no reason shows it, because one may do so later.
  private boolean hasReports() {
    return state.planners().byKey().values().stream()
        .flatMap(it -> it.names().firstFrom(start, _ -> true).stream())
        .anyMatch(it -> end.isEmpty() || it.getKey().compareTo(end.get()) < 0);
  }

  /// Returns the generations of the plans that have a name in the range.
  ///
  /// @param waiting gets the names at which each plan waits, plan by plan
  private Set<Long> addWaiting(List<Plan.Sealed> sealed, List<Waiting> waiting) {
    Set<Long> read = new HashSet<>();
    NameLookup lookup = new NameLookup(state.zones());
    for (Plan.Sealed plan : sealed) {
      BiPredicate<DomainName, NameState> differs = PlannedChange.exists(state, plan);
      visit(
          plan.contents().endpoints().tailMap(start, true),
          (owner, _) -> {
            read.add(plan.generation());
            NameState name = lookup.at(owner);
            if (Fence.passes(plan.generation(), name)) {
              of(plan).waiting().add(owner);
              waiting.add(
                  new Waiting(
                      name, owner, plan, differs.test(owner, name), state.rules().format()));
            }
          });
    }
    return read;
  }

  private void addName(NameState name, List<Waiting> newestFirst) {
    List<Reason> found = reasons.apartFromPlans(name);
    if (!newestFirst.isEmpty()) {
      addToPlans(newestFirst, found);
      addPlanned(newestFirst, found);
    }
    DomainName owner = name.owner();
    Optional<DomainName> apex = name.zone().map(Zone::name);
    for (Reason reason : found) {
      switch (reason) {
        case Reason.Rejected(var rejections) -> {
          entries.add(new Found(owner, rejections.getFirst().by().at(), reason));
          rejections.stream()
              .collect(Collectors.toMap(Rejection::plan, Rejection::by, LATER))
              .forEach((plan, by) -> rejected.add(new NameRanges.RollBack(plan, by), apex, owner));
        }
        case Reason.RolledBack back -> {
          entries.add(new Found(owner, back.since(), reason));
          Change by = back.by().orElseGet(() -> new Change("", "", back.since(), 0));
          rejected.add(new NameRanges.RollBack(0, by), apex, owner);
        }
        case Reason.Frozen(var freeze) -> {
          if (freeze.area() instanceof Area.Name) {
            frozen.add(freeze.by(), apex, owner);
          }
        }
        case Reason.Reported report -> {
          entries.add(new Found(owner, report.since(), reason));
          if (!report.isInRole()) {
            outsideRoles.add(entries.getLast());
          }
        }
        case Reason.NoZone _,
            Reason.RollOutAborted _,
            Reason.RollOutRunning _,
            Reason.WaitingPlan _,
            Reason.CoveredPlan _,
            Reason.Refused _ -> {
          // These are drift only where a plan waits.
        }
        case Reason.ChangedManually _ -> {
          // Only a planner knows whether its files still differ.
        }
        case Reason.BrokenFile _, Reason.LeftFiles _, Reason.HeldAnswer _ -> {
          // Each scan adds these itself.
        }
      }
    }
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

  private void addToPlans(List<Waiting> newestFirst, List<Reason> found) {
    Waiting newest = newestFirst.getFirst();
    NameRange.OfPlan names = of(newest.plan());
    names.own().add(newest.listedAs());
    if (!newest.isHeld(found)) {
      names.unheld().add(newest.listedAs());
      branches.addAll(
          NameLinks.plannedBranches(
              state.zones(), newest.plan(), newest.listedAs(), newest.name()));
    }
    for (int i = 1; i < newestFirst.size(); i++) {
      of(newestFirst.get(i).plan()).newer().add(newest.plan().generation());
    }
  }

  private void addPlanned(List<Waiting> newestFirst, List<Reason> found) {
    Waiting newest = newestFirst.getFirst();
    if (newest.differs()) {
      Planned entry = planned(newest, newestFirst, found);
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
      entries.add(planned(newest, fromFiles, found));
    }
  }

  /// @param andOlder the plan that the entry is about, followed by the older ones. A plan that
  ///   replaces a waiting one does not make the drift younger
  private Planned planned(Waiting newest, List<Waiting> andOlder, List<Reason> found) {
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
            newest.firstCause(Hold.STOPS, found),
            newest.firstCause(Hold.PACES, found));
    return new Planned(newest.owner(), newest.listedAs(), waits.computeIfAbsent(wait, it -> it));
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

    /// Most items join the group of their predecessor, which spares them the lookup.
    private Optional<Common<K>> lastKey = Optional.empty();

    private List<T> lastGroup = List.of();

    void add(K key, Optional<DomainName> apex, T item) {
      add(key, Optional.empty(), apex, item);
    }

    void add(K key, Optional<Wait> waits, Optional<DomainName> apex, T item) {
      Common<K> common = new Common<>(key, waits, apex);
      if (lastKey.isEmpty() || !lastKey.get().equals(common)) {
        lastKey = Optional.of(common);
        lastGroup = items.computeIfAbsent(common, _ -> new ArrayList<>());
      }
      lastGroup.add(item);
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
