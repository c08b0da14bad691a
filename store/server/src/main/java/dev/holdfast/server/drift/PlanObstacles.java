package dev.holdfast.server.drift;

import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Finds out whether an enactor could write anything of a plan, so that it need not preview all
/// names that wait. For one call.
///
/// Each range keeps its last dry run until something changes that could end one of its refusals:
///
/// | change | how it is noticed |
/// |---|---|
/// | the name, its plans, freezes and rejections, or the settings of its zone | the range becomes stale |
/// | overrides, verdicts, drains, or linked names | by [Versions] |
/// | the plans, freezes or records of an awaited parent, or of another name in the [Slice] | the range of that name is replaced |
/// | a removal leaves the window of `velocity` | the dry run has an end |
/// | a limit of the whole zone, such as a budget or a stage | one refused name of each zone and rule is tried in every call |
public final class PlanObstacles {

  /// A call begins no further dry run after this many names, so that it meets its deadline.
  private static final int NAMES_PER_PAGE = 10_000;

  /// Counts the changes that can end refusals in any range.
  record Versions(long overrides, long facts, long links) {
    Versions next(boolean ofOverrides, boolean ofFacts, boolean ofLinks) {
      return new Versions(
          overrides + (ofOverrides ? 1 : 0), facts + (ofFacts ? 1 : 0), links + (ofLinks ? 1 : 0));
    }
  }

  /// A rule that refuses names in a zone. An apex or a side of a cut is a `place` of its own,
  /// because its verdict also depends on keys.
  private record Obstacle(String rule, DomainName place, boolean isZone) {}

  /// The names of one dry run: those that were asked for, and the other waiting names of their new
  /// subtrees.
  ///
  /// Suppose that a wildcard answers for `a.shop` and `b.shop`, and a plan adds both. While
  /// `b.shop` is frozen or refused, an enactment refuses `a.shop` too. A dry run without `b.shop`
  /// would find `a.shop` due, so the result would depend on where a range ends.
  ///
  /// @param subtrees the tops of the subtrees that the slice has completely
  private record Slice(List<DomainName> names, List<DomainName> subtrees) {

    static Slice around(List<DomainName> asked, NameRanges ranges, Plan.Sealed plan) {
      NameLookup lookup = new NameLookup(ranges.state().zones());
      Set<DomainName> tops = new TreeSet<>();
      for (DomainName owner : asked) {
        NameState name = lookup.at(owner);
        if (name.wanted().isEmpty() && !name.owner().isOuterSide()) {
          NewNames.subtreeOf(name).ifPresent(tops::add);
        }
      }
      if (tops.isEmpty()) {
        return new Slice(asked, List.of());
      }
      Set<DomainName> names = new TreeSet<>(asked);
      List<DomainName> subtrees = new ArrayList<>();
      for (DomainName top : tops) {
        List<DomainName> waiting =
            ranges.ownNamesWithin(plan.generation(), top).limit(Limits.NAMES_PER_CALL + 1).toList();
        // An enactor has to split a larger subtree too.
        if (waiting.size() <= Limits.NAMES_PER_CALL) {
          names.addAll(waiting);
          subtrees.add(top);
        }
      }
      return new Slice(List.copyOf(names), subtrees);
    }
  }

  /// @param newerPlans those to which the plan leaves some of its names
  /// @param waitingForBackends some of the names that wait for health checks, or for other new
  ///   names
  /// @param next where the search has to continue, if it has no result yet
  public record Finding(
      PlanProgress progress,
      Set<Long> newerPlans,
      List<DomainName> waitingForBackends,
      Optional<DomainName> next) {}

  /// The dry run of one range. It does not change after its construction.
  static final class Trial {

    private final Versions versions;
    private final Instant at;
    private final Map<Obstacle, DomainName> witnesses = new HashMap<>();
    private final List<DomainName> waitingForBackends = new ArrayList<>();

    /// The ranges of the names on which the verdicts depend, by their starts. A strong reference
    /// would keep a chain of replaced ranges and their dry runs on the heap.
    private final Map<DomainName, WeakReference<NameRange>> readRanges = new HashMap<>();

    private Instant until = Instant.MAX;
    private boolean hasDueName;
    private boolean readsFacts;
    private boolean readsLinks;

    /// Whether a name is refused even if all others change with it. An alias, for example, may only
    /// lack a target that the plan brings.
    private boolean refusesWholePlan;

    private Trial(NameRanges ranges, Plan.Sealed plan, List<DomainName> names, Slice slice) {
      State state = ranges.state();
      this.versions = ranges.versions();
      this.at = state.clock();
      PlanPreview preview = PlanPreview.ofEachName(state, plan, slice.names(), at);
      Set<DomainName> ofRange = Set.copyOf(names);
      slice.subtrees().forEach(top -> ranges.within(top).forEach(this::dependOn));
      for (DomainName owner : slice.names()) {
        List<Refusal> refusals = preview.at(owner).refusals();
        if (refusals.isEmpty()) {
          hasDueName |= ofRange.contains(owner);
        } else {
          Refusal refusal = add(state, plan, owner, refusals);
          if (refusal instanceof Refusal.WaitsForParent waits) {
            dependOn(ranges.of(waits.parent()));
          }
          if (ofRange.contains(owner) && needsPolling(refusal, preview)) {
            waitingForBackends.add(owner);
          }
        }
      }
    }

    private void dependOn(NameRange range) {
      readRanges.computeIfAbsent(range.start(), _ -> new WeakReference<>(range));
    }

    /// Whether an enactor has to poll the refused name, because no event ends its wait. It previews
    /// only the polled names. So a name that waits for a frozen sibling would seem due at each
    /// poll.
    private static boolean needsPolling(Refusal refusal, PlanPreview preview) {
      return refusal instanceof Refusal.WouldHideWildcard hides
          ? preview.at(hides.held()).refusals().stream().anyMatch(Trial::isForBackends)
          : refusal instanceof Refusal.WaitsForParent || isForBackends(refusal);
    }

    private static boolean isForBackends(Refusal refusal) {
      return refusal instanceof Refusal.Unchecked || refusal instanceof Refusal.DeadAnswer;
    }

    /// Notes what could end the refusals of a name, and returns the one that stands for them all.
    private Refusal add(State state, Plan.Sealed plan, DomainName owner, List<Refusal> refusals) {
      NameState name = state.zones().at(owner);
      DomainName apex = name.zone().orElseThrow().name();
      Definition planned = plan.contents().intent(owner).definition();
      Optional<Refusal> ofZone =
          refusals.stream().filter(it -> Guards.OF_ZONES.contains(it.rule())).findFirst();
      Refusal refusal = ofZone.orElse(refusals.getFirst());
      boolean isAtCut = owner.isOuterSide() || owner.equals(apex);
      witnesses.putIfAbsent(new Obstacle(refusal.rule(), isAtCut ? owner : apex, !isAtCut), owner);
      boolean waitsForName = refusal.rule().equals(Rule.NAME_ORDER);
      boolean isLinked =
          isAtCut
              || waitsForName
              || NameLinks.isLinked(state.zones(), apex, owner, name.endpoint())
              || !NameLinks.plannedBranches(state.zones(), plan, owner, name).isEmpty();
      refusesWholePlan |=
          ofZone.isPresent()
              || (!isAtCut && !waitsForName && !(refusal instanceof Refusal.GuardBroken))
              || (!isLinked && refusal.endpoint().equals(Optional.of(owner)));
      // A new name or an ALIAS may cease to count for the limit of its zone. Any other name stays
      // refused for as long as the witness does.
      if (ofZone.isEmpty() || name.wanted().isEmpty() || !planned.aliases().isEmpty()) {
        readsFacts |= !planned.isEmpty() || !name.definition().isEmpty();
        readsLinks |= isLinked;
        endWithRemovals(name);
        refusals.forEach(
            it -> it.endpoint().map(state.zones()::at).ifPresent(this::endWithRemovals));
      }
      return refusal;
    }

    private void endWithRemovals(NameState name) {
      if (name.endpoint().isEmpty() || name.settings().velocity().isEmpty()) {
        return;
      }
      for (Removals.Removal removal : name.endpoint().get().removals().oldestFirst()) {
        Instant end = removal.at().plus(name.settings().velocity().get().window());
        if (end.isAfter(at)) {
          until = DriftScan.earlier(until, end);
        }
      }
    }

    private boolean isCurrent(NameRanges ranges) {
      Versions now = ranges.versions();
      return versions.overrides() == now.overrides()
          && (!readsFacts || versions.facts() == now.facts())
          && (!readsLinks || versions.links() == now.links())
          && ranges.state().clock().isBefore(until)
          && readRanges.entrySet().stream()
              .allMatch(it -> it.getValue().refersTo(ranges.of(it.getKey())));
    }
  }

  private final WaitingNames index;
  private final NameRanges ranges;
  private final Plan.Sealed plan;
  private final List<NameRange.OfPlan> parts;
  private final Set<Obstacle> confirmed = new HashSet<>();
  private int triedNames;

  public PlanObstacles(WaitingNames index, State state, Instant now, Plan.Sealed plan) {
    this.index = index;
    this.ranges = index.at(state, now);
    this.plan = plan;
    this.parts = ranges.partsOf(plan.generation()).toList();
  }

  /// Makes the next search repeat the oldest dry run. A change that the table above lacks thus
  /// delays a plan, but cannot stop it for good.
  public void forgetOldestTrial() {
    parts.stream()
        .map(NameRange.OfPlan::trial)
        .min(Comparator.comparing(it -> it.get().map(trial -> trial.at).orElse(Instant.MAX)))
        .ifPresent(it -> it.set(Optional.empty()));
  }

  /// @param from the root, or where the previous search has ended
  public Finding find(Command.Mode mode, DomainName from) {
    if (parts.stream().allMatch(it -> it.own().isEmpty())) {
      return finding(PlanProgress.PLAN_PROGRESS_DONE);
    }
    if (plan.isAtomic()) {
      boolean isOutOfReach =
          plan.is(Atomicity.IMPORT) || parts.stream().anyMatch(it -> !it.newer().isEmpty());
      return isOutOfReach ? finding(PlanProgress.PLAN_PROGRESS_BLOCKED) : ofWholePlan(from);
    }
    return switch (mode) {
      case INDEPENDENT -> ofSingleNames(from);
      case ATOMIC -> ofWholePlan(from);
    };
  }

  /// Searches for a name that would go live although other names are refused.
  private Finding ofSingleNames(DomainName from) {
    // The end of a refusal is noticed, but not its beginning. So a due name is always tried again.
    return search(
        from,
        part -> kept(part).filter(it -> !it.hasDueName).orElseGet(() -> tryOut(part)).hasDueName,
        PlanProgress.PLAN_PROGRESS_DUE,
        PlanProgress.PLAN_PROGRESS_BLOCKED);
  }

  /// Searches for a name that refuses an atomic enactment.
  private Finding ofWholePlan(DomainName from) {
    if (parts.stream()
        .anyMatch(it ->
            it.unheld().size() < it.own().size()
                || kept(it).filter(trial -> trial.refusesWholePlan).isPresent())) {
      return finding(PlanProgress.PLAN_PROGRESS_BLOCKED);
    }
    Finding found =
        search(
            from,
            part -> tryOut(part).refusesWholePlan,
            PlanProgress.PLAN_PROGRESS_BLOCKED,
            PlanProgress.PLAN_PROGRESS_DUE);
    return found.progress() == PlanProgress.PLAN_PROGRESS_DUE ? tryTogether(found) : found;
  }

  /// Tries the names of all ranges in one enactment, because each range may fit a stage or a budget
  /// that their sum exceeds. A plan that is too large for one call stays due, and the enactor's own
  /// preview decides.
  private Finding tryTogether(Finding due) {
    if (parts.stream().mapToInt(it -> it.own().size()).sum() > NAMES_PER_PAGE) {
      return due;
    }
    List<DomainName> names = parts.stream().flatMap(it -> it.own().stream()).toList();
    index.count(names.size());
    Command.EnactPlan command =
        new Command.EnactPlan(
            plan.generation(), new Command.Scope.Named(names), Command.Mode.ATOMIC, List.of());
    PlanPreview preview = PlanPreview.of(ranges.state(), command, ranges.state().clock());
    if (preview.refusedCount() == 0 && preview.refusalsOfWholeChange().isEmpty()) {
      return due;
    }
    return new Finding(
        PlanProgress.PLAN_PROGRESS_BLOCKED,
        due.newerPlans(),
        names.stream()
            .filter(owner ->
                preview.at(owner).refusals().stream()
                    .anyMatch(it -> Trial.needsPolling(it, preview)))
            .limit(Limits.NAMES_PER_CALL)
            .toList(),
        Optional.empty());
  }

  private Finding search(
      DomainName from,
      Predicate<NameRange.OfPlan> isFound,
      PlanProgress ifFound,
      PlanProgress otherwise) {
    for (NameRange range : ranges.from(from)) {
      NameRange.OfPlan part = range.plans().get(plan.generation());
      if (part == null || part.unheld().isEmpty()) {
        continue;
      }
      if (triedNames >= NAMES_PER_PAGE) {
        return new Finding(
            PlanProgress.PLAN_PROGRESS_UNSPECIFIED,
            Set.of(),
            List.of(),
            Optional.of(range.start()));
      }
      if (isFound.test(part)) {
        return finding(ifFound);
      }
    }
    return finding(otherwise);
  }

  private Optional<Trial> kept(NameRange.OfPlan part) {
    return part.trial()
        .get()
        .filter(it ->
            it.isCurrent(ranges)
                && it.witnesses.entrySet().stream()
                    .allMatch(witness -> lasts(witness.getKey(), witness.getValue())));
  }

  private boolean lasts(Obstacle obstacle, DomainName witness) {
    if (!confirmed.contains(obstacle)) {
      List<DomainName> names = Slice.around(List.of(witness), ranges, plan).names();
      index.count(names.size());
      PlanPreview preview =
          PlanPreview.ofEachName(ranges.state(), plan, names, ranges.state().clock());
      if (preview.at(witness).refusals().stream()
          .anyMatch(it -> it.rule().equals(obstacle.rule()))) {
        confirmed.add(obstacle);
      }
    }
    return confirmed.contains(obstacle);
  }

  private Trial tryOut(NameRange.OfPlan part) {
    Slice slice = Slice.around(part.unheld(), ranges, plan);
    Trial trial = new Trial(ranges, plan, part.unheld(), slice);
    part.trial().set(Optional.of(trial));
    triedNames += slice.names().size();
    index.count(slice.names().size());
    return trial;
  }

  private Finding finding(PlanProgress progress) {
    Set<Long> newer = new TreeSet<>();
    parts.forEach(it -> newer.addAll(it.newer()));
    return new Finding(
        progress,
        newer,
        parts.stream()
            .flatMap(it -> it.trial().get().stream())
            .filter(it -> it.isCurrent(ranges))
            .flatMap(it -> it.waitingForBackends.stream())
            .limit(Limits.NAMES_PER_CALL)
            .toList(),
        Optional.empty());
  }
}
