package dev.holdfast.server.drift;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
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
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The index of the names at which plans wait, and of those that are reported, rolled back or
/// frozen. One instance serves all threads of a node.
///
/// The index divides the names into [NameRange]s, which keep them in groups by plan, zone and
/// cause. A reader adds up groups, and looks at single names only for examples. The differences
/// between two states only mark ranges as stale, and the next reader reads those again. So the
/// index costs writes little, even while a large plan is enacted.
///
/// Readers may skip states, and may bring an older state than the previous reader did.
public final class WaitingNames {

  private final int rangeSize;
  private final LongAdder work = new LongAdder();

  /// Guards all fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final NavigableSet<DomainName> stale = new TreeSet<>(Set.of(DomainName.ROOT));

  /// The sealed plans that wait nowhere. They are not read again, so a live plan costs nothing,
  /// however large it is.
  private final Set<Long> finished = new HashSet<>();

  private SortedTable<DomainName, NameRange> ranges =
      SortedTable.<DomainName, NameRange>empty()
          .plus(DomainName.ROOT, NameRange.empty(DomainName.ROOT));
  private PlanObstacles.Versions versions = new PlanObstacles.Versions(0, 0, 0);

  /// Empty until the first reader comes.
  private Optional<State> last = Optional.empty();

  public WaitingNames() {
    this(Limits.NAMES_PER_CALL);
  }

  /// @param rangeSize the most names in one range
  public WaitingNames(int rangeSize) {
    this.rangeSize = rangeSize;
  }

  /// How many names have been read for the index, and tried for enactors.
  public long examinedNames() {
    return work.sum();
  }

  void count(int names) {
    work.add(names);
  }

  public NameRanges at(State state, Instant now) {
    State current = state.at(now);
    lock.lock();
    try {
      moveTo(current);
      if (!stale.isEmpty()) {
        readStale(current);
        dropFinished(current);
      }
      return new NameRanges(current, ranges, versions);
    } finally {
      lock.unlock();
    }
  }

  /// Takes in a state without reading any range, so that the state of the last reader can be
  /// collected.
  public void follow(State state, Instant now) {
    if (lock.tryLock()) {
      try {
        if (last.isPresent()) {
          moveTo(state.at(now));
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private void moveTo(State next) {
    last.ifPresent(before -> new Move(StateDelta.between(before, next)).mark());
    last = Optional.of(next);
  }

  private void readStale(State state) {
    List<Plan.Sealed> plans =
        state.plans().sealedNewestFirst().stream()
            .filter(it -> !finished.contains(it.generation()))
            .toList();
    while (!stale.isEmpty()) {
      DomainName start = stale.first();
      Optional<DomainName> end =
          ranges.tailMap(start, false).keySet().stream()
              .filter(it -> !stale.contains(it))
              .findFirst();
      List<NameRange> read = RangeReader.read(state, plans, start, end, rangeSize, this::count);
      Set<DomainName> replaced = end.isPresent() ? stale.headSet(end.get()) : stale;
      replaced.forEach(it -> ranges = ranges.minus(it));
      read.forEach(it -> ranges = ranges.plus(it.start(), it));
      replaced.clear();
    }
  }

  /// An empty range stays while it has live names of a plan that waits elsewhere, because its
  /// neighbour would have to read them.
  private void dropFinished(State state) {
    Set<Long> waiting = new HashSet<>();
    ranges.values().forEach(it -> waiting.addAll(it.plans().keySet()));
    state.plans().sealedNewestFirst().stream()
        .map(Plan::generation)
        .filter(it -> !waiting.contains(it))
        .forEach(finished::add);
    for (NameRange range : ranges.tailMap(DomainName.ROOT, false).values()) {
      if (range.isEmpty() && Collections.disjoint(range.readPlans(), waiting)) {
        ranges = ranges.minus(range.start());
      }
    }
  }

  private void markAt(DomainName name) {
    DomainName start = ranges.floor(name).start();
    if (stale.add(start)) {
      ranges = ranges.plus(start, NameRange.empty(start));
    }
  }

  private void markWithin(DomainName top) {
    NameRanges.within(ranges, top).forEach(it -> markAt(it.start()));
  }

  private void markIf(Predicate<NameRange> condition) {
    ranges.values().stream().filter(condition).forEach(it -> markAt(it.start()));
  }

  /// Finds what the changes between two states make stale.
  private final class Move {

    private final StateDelta delta;
    private final State before;
    private final State after;
    private final Set<DomainName> writtenBranches = new HashSet<>();

    /// Without a dry run to keep, news are assumed instead of searched for.
    private final boolean hasTrials;

    /// The zones that are stale as a whole, so that their names need no look.
    private final Set<DomainName> staleZones = new HashSet<>();

    private boolean changesOverrides;
    private boolean changesFacts;
    private boolean changesLinks;

    Move(StateDelta delta) {
      this.delta = delta;
      this.before = delta.before();
      this.after = delta.after();
      this.hasTrials = hasTrials();
      this.changesFacts = !hasTrials;
      this.changesLinks = !hasTrials;
    }

    private boolean hasTrials() {
      for (NameRange range : ranges.values()) {
        for (NameRange.OfPlan plan : range.plans().values()) {
          if (plan.trial().get().isPresent()) {
            return true;
          }
        }
      }
      return false;
    }

    void mark() {
      delta.changes().forEach(this::mark);
      versions =
          versions.next(changesOverrides, changesFacts, changesLinks || writesPlannedBranch());
    }

    private void mark(StateChange change) {
      switch (change) {
        case ZoneCreated it -> ofZoneCut(it.apex());
        case ZoneDeleted it -> ofZoneCut(it.apex());
        case FloorsChanged it -> ofZoneRules(it.apex());
        case GuardsChanged it -> ofZoneRules(it.apex());
        case RollOutChanged it -> ofRollOut(it.before(), it.after());
        case SigningChanged it -> ofSigning(it.before(), it.after());
        case NamesWritten it -> ofNames(it);
        case RulesChanged _ -> markWithin(DomainName.ROOT);
        case PlansChanged it -> ofPlans(it);
        case FreezesChanged it -> ofFreezes(it);
        case RejectionsChanged it -> it.forEach((owner, _, _) -> markAt(owner));
        case SourcesChanged it -> it.forEachRolledBack(WaitingNames.this::markAt);
        case PlannersChanged it -> ofReports(it);
        case RolesChanged _ -> {
          markIf(NameRange::hasReports);
          changesFacts = true;
        }
        case OverridesChanged(var began, var ended) ->
            changesOverrides =
                Stream.concat(began.stream(), ended.stream()).anyMatch(GuardOverride::forEnactors);
        case DrainsChanged(var began, var ended) ->
            changesFacts |= !began.isEmpty() || !ended.isEmpty();
        case HealthChanged it -> changesFacts = changesFacts || it.changesFacts();
        case UsageCounted _, ClockMoved _ -> {
          // PlanObstacles tries a witness of each refusal again, which covers budgets and windows.
        }
        case SoaChanged _,
            OptionsChanged _,
            TokensChanged _,
            ProvidersChanged _,
            CommandsRecorded _ -> {
          // Neither a range nor a dry run depends on them.
        }
      }
    }

    private void ofFreezes(FreezesChanged freezes) {
      if (freezes.changesStore()) {
        markWithin(DomainName.ROOT);
      }
      freezes.forEachZone(WaitingNames.this::markWithin);
      freezes.forEachName(WaitingNames.this::markAt);
    }

    private void ofPlans(PlansChanged plans) {
      for (Plan.Sealed gone : plans.unsealed()) {
        if (!finished.remove(gone.generation())) {
          markIf(it -> it.readPlans().contains(gone.generation()));
          // New names of other plans may have waited for a parent in this one.
          changesLinks = true;
        }
      }
      for (Plan.Sealed added : plans.sealed()) {
        SortedTable<DomainName, RecordSets> names = added.contents().endpoints();
        Optional<DomainName> next = first(names);
        while (next.isPresent()) {
          markAt(next.get());
          next =
              first(ranges.tailMap(next.get(), false))
                  .flatMap(start -> first(names.tailMap(start, true)));
        }
      }
    }

    private static Optional<DomainName> first(Map<DomainName, ?> names) {
      return names.keySet().stream().findFirst();
    }

    private void ofZoneCut(DomainName apex) {
      ofZoneRules(apex);
      markIf(it -> hasTargetNear(it, apex));
    }

    /// Takes in a change of what all ranges of a zone read, or of the settings by which their dry
    /// runs are judged.
    private void ofZoneRules(DomainName apex) {
      staleZones.add(apex);
      markWithin(apex);
      // The fences of a deleted zone are gone, so its plans may wait again.
      finished.clear();
      changesLinks = true;
    }

    private void ofRollOut(Zone was, Zone is) {
      if (!was.settings().rollOutPolicy().equals(is.settings().rollOutPolicy())
          || !was.rollOut().map(RollOut::phase).equals(is.rollOut().map(RollOut::phase))) {
        ofZoneRules(is.name());
      }
    }

    private void ofSigning(Zone was, Zone is) {
      if (was.signing().isPresent() != is.signing().isPresent()) {
        ofZoneRules(is.name());
      } else {
        // The DS in the outer zone follows the keys.
        markAt(is.name());
      }
    }

    private void ofNames(NamesWritten names) {
      DomainName apex = names.apex();
      if (staleZones.contains(apex)) {
        return;
      }
      if (Signatures.areIn(names.before()) != Signatures.areIn(names.after())) {
        markWithin(apex);
      }
      Optional<Zone> was = Optional.of(names.before());
      Optional<Zone> is = Optional.of(names.after());
      names.forEach((owner, gone, added) ->
          ofName(apex, new NameState(owner, was, gone), new NameState(owner, is, added)));
    }

    /// Whether a new or deleted zone may put a planned target into another branch.
    private static boolean hasTargetNear(NameRange range, DomainName apex) {
      return range.branches().stream().anyMatch(it -> it.isWithin(apex) || apex.isWithin(it));
    }

    private void ofName(DomainName apex, NameState was, NameState is) {
      DomainName owner = is.owner();
      if (is.generation() < was.generation() && mayWait(is)) {
        finished.clear();
        markAt(owner);
      } else if (ranges.floor(owner).waitsAt(owner)) {
        markAt(owner);
      }
      if (owner.isWildcard() && was.endpoint().isEmpty()) {
        markWithin(owner.parent().orElseThrow());
      }
      if (!changesLinks) {
        changesLinks =
            NameLinks.isLinked(before.zones(), apex, owner, was.endpoint())
                || NameLinks.isLinked(after.zones(), apex, owner, is.endpoint());
        writtenBranches.add(NameLinks.branch(owner, apex));
      }
    }

    private boolean mayWait(NameState name) {
      return after.plans().sealedNewestFirst().stream()
          .anyMatch(plan ->
              Fence.passes(plan.generation(), name)
                  && first(plan.contents().endpoints().tailMap(name.owner(), true))
                      .filter(it -> it.plain().equals(name.owner()))
                      .isPresent());
    }

    private boolean writesPlannedBranch() {
      return !writtenBranches.isEmpty()
          && ranges.values().stream()
              .map(NameRange::branches)
              .anyMatch(it -> !it.isEmpty() && writtenBranches.stream().anyMatch(it::contains));
    }

    private void ofReports(PlannersChanged planners) {
      Map<String, PlannerStatus> was = planners.before().byKey();
      Map<String, PlannerStatus> is = planners.after().byKey();
      if (!was.keySet().equals(is.keySet())
          || is.keySet().stream().anyMatch(it -> countsOtherwise(was.get(it), is.get(it)))) {
        markIf(NameRange::hasReports);
      }
      planners.forEachName(WaitingNames.this::markAt);
    }

    private boolean countsOtherwise(PlannerStatus was, PlannerStatus is) {
      return was.isSilent(before.clock()) != is.isSilent(after.clock())
          || (was.zones() != is.zones() && !was.zones().keySet().equals(is.zones().keySet()));
    }
  }
}
