package dev.holdfast.server.drift;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.refresh.CheckChanges;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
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
import java.util.function.Consumer;
import java.util.function.Predicate;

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

  /// All that a range reads of a zone beside its endpoints, and the settings by which its dry runs
  /// are judged.
  private record ZoneRules(
      long floor,
      FloorsBelow floorsBelow,
      GuardSettings guards,
      Map<DomainName, GuardSettings> guardsAt,
      Optional<RollOutPolicy> policy,
      Optional<RollOut.Phase> phase,
      boolean isSigned) {
    static ZoneRules of(Zone zone) {
      ZoneSettings settings = zone.settings();
      return new ZoneRules(
          zone.floor(),
          zone.floorsBelow(),
          settings.guards(),
          settings.guardsAt(),
          settings.rollOutPolicy(),
          zone.rollOut().map(RollOut::phase),
          zone.signing().isPresent());
    }
  }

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
    last.ifPresent(before -> new Move(before, next).mark());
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

  /// Finds what the differences between two states make stale.
  private final class Move {

    private final State before;
    private final State after;
    private final Set<DomainName> writtenBranches = new HashSet<>();

    /// Without a dry run to keep, news are assumed instead of searched for.
    private final boolean hasTrials;

    private boolean changesLinks;

    Move(State before, State after) {
      this.before = before;
      this.after = after;
      this.hasTrials = hasTrials();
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
      if (!before.rules().equals(after.rules())
          || before.freezes().store().isPresent() != after.freezes().store().isPresent()) {
        markWithin(DomainName.ROOT);
      }
      if (before.plans().byGeneration() != after.plans().byGeneration()) {
        ofPlans();
      }
      before.zones().byName().differences(after.zones().byName(), this::ofZone);
      differences(before.freezes().zones(), after.freezes().zones(), WaitingNames.this::markWithin);
      differences(
          before.freezes().endpoints(), after.freezes().endpoints(), WaitingNames.this::markAt);
      before
          .rejections()
          .byName()
          .differences(after.rejections().byName(), (owner, _, _) -> markAt(owner));
      ofReports();
      new StateChange.SourcesChanged(before.sources(), after.sources())
          .forEachRolledBack(WaitingNames.this::markAt);
      versions =
          versions.next(
              changesOverrides(),
              !hasTrials || changesFacts(),
              changesLinks || writesPlannedBranch());
    }

    private void ofPlans() {
      for (Plan.Sealed gone : sealedOnlyIn(before, after)) {
        if (!finished.remove(gone.generation())) {
          markIf(it -> it.readPlans().contains(gone.generation()));
          // New names of other plans may have waited for a parent in this one.
          changesLinks = true;
        }
      }
      for (Plan.Sealed added : sealedOnlyIn(after, before)) {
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

    private static List<Plan.Sealed> sealedOnlyIn(State one, State other) {
      return one.plans().sealedNewestFirst().stream()
          .filter(it -> other.plans().byGeneration().get(it.generation()) != it)
          .toList();
    }

    private static Optional<DomainName> first(Map<DomainName, ?> names) {
      return names.keySet().stream().findFirst();
    }

    private void ofZone(DomainName apex, Optional<Zone> was, Optional<Zone> is) {
      if (!was.map(ZoneRules::of).equals(is.map(ZoneRules::of))) {
        markWithin(apex);
        // The fences of a deleted zone are gone, so its plans may wait again.
        finished.clear();
        changesLinks = true;
        if (was.isPresent() != is.isPresent()) {
          markIf(it -> hasTargetNear(it, apex));
        }
        return;
      }
      Zone old = was.orElseThrow();
      Zone next = is.orElseThrow();
      if (Signatures.areIn(old) != Signatures.areIn(next)) {
        markWithin(apex);
      }
      if (!old.signing().equals(next.signing())) {
        // The DS in the outer zone follows the keys.
        markAt(apex);
      }
      old.endpoints()
          .differences(
              next.endpoints(),
              (owner, gone, added) ->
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
              Fence.admits(plan.generation(), name)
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

    private void ofReports() {
      Map<String, PlannerStatus> was = before.planners().byKey();
      Map<String, PlannerStatus> is = after.planners().byKey();
      if (changesRoles()
          || !was.keySet().equals(is.keySet())
          || is.keySet().stream().anyMatch(it -> countsOtherwise(was.get(it), is.get(it)))) {
        markIf(NameRange::hasReports);
      }
      is.forEach((planner, status) ->
          Optional.ofNullable(was.get(planner))
              .map(PlannerStatus::names)
              .orElseGet(SortedTable::empty)
              .differences(
                  status.names(),
                  (owner, old, next) -> {
                    if (!old.equals(next)) {
                      markAt(owner);
                    }
                  }));
    }

    private boolean countsOtherwise(PlannerStatus was, PlannerStatus is) {
      return was.isSilent(before.clock()) != is.isSilent(after.clock())
          || (was.zones() != is.zones() && !was.zones().keySet().equals(is.zones().keySet()));
    }

    private boolean changesRoles() {
      return before.access().enabled() != after.access().enabled()
          || before.access().grants() != after.access().grants();
    }

    private boolean changesOverrides() {
      return !forEnactors(before).equals(forEnactors(after));
    }

    private static List<GuardOverride> forEnactors(State state) {
      return state.overrides().values().stream()
          .filter(it -> it.forEnactors() && !it.isExpired(state.clock()))
          .toList();
    }

    private boolean changesFacts() {
      return changesRoles()
          || !before.drains().inForce(before.clock()).equals(after.drains().inForce(after.clock()))
          || CheckChanges.exist(before, after);
    }

    private static <V> void differences(
        Map<DomainName, V> was, Map<DomainName, V> is, Consumer<DomainName> visitor) {
      if (was != is) {
        was.forEach((name, value) -> {
          if (!value.equals(is.get(name))) {
            visitor.accept(name);
          }
        });
        is.keySet().stream().filter(it -> !was.containsKey(it)).forEach(visitor);
      }
    }
  }
}
