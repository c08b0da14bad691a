package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Edits change no more names of one zone than its guard, its budget and its stage allow. The judge
/// keeps counts of its own. An edit counts if clients got an answer for the name before it, from
/// the name itself or from a wildcard. A retirement has a budget of its own, which
/// [RetirementJudge] checks.
final class LimitJudge {

  private static final Duration FREE_RETURN = Duration.ofHours(1);

  /// The store adds up a budget in steps of a sixtieth of its window.
  private static final Duration ROUNDING = Duration.ofMinutes(1);

  private record Spent(Instant at, DomainName owner, boolean mayBeFree) {}

  private record Replaced(Instant at, SortedMap<RecordType, Stated> wanted) {}

  private final World world;
  private final Chronicle chronicle;
  private final EditJudge edits;
  private final HoldJudge holds;
  private final DomainName zone;
  private final List<Spent> spent = new ArrayList<>();

  /// The desired state of each name before its last edit, unless that was an undo.
  private final Map<DomainName, Replaced> replaced = new HashMap<>();

  /// The names that have not followed their files since a give-back. Their next plan always counts.
  private final Set<DomainName> givenBack = new HashSet<>();

  /// The desired state of each name before a person deleted its TXT record, while that record is
  /// missing.
  private final Map<DomainName, Replaced> deletedTexts = new HashMap<>();

  private final Map<Long, Set<DomainName>> changedByPlan = new HashMap<>();

  /// The names at which each plan has gone live with all that it may change there.
  private final Map<Long, Set<DomainName>> finishedByPlan = new HashMap<>();

  /// The files that each override has served.
  private final Map<Long, PlanFiles> served = new HashMap<>();

  /// The files from which plans have changed names since the last gate, once for each name.
  private final List<PlanFiles> sinceGate = new ArrayList<>();

  /// How many gates of the running rollout each version of the files has passed.
  private final Map<PlanFiles, Integer> passes = new HashMap<>();

  /// The plan that has made the last staged change, unless it has been deleted.
  private Optional<Act.Submitted> rollingOut = Optional.empty();

  /// The plan whose addition of the wildcard is the last edit there.
  private Optional<Long> addedWildcard = Optional.empty();

  private int largestSize;
  private boolean isAborted;

  /// Whether a person has replaced a change of the rollout since the last gate.
  private boolean isRepaired;

  LimitJudge(World world, Chronicle chronicle, EditJudge edits, HoldJudge holds, DomainName zone) {
    this.world = world;
    this.chronicle = chronicle;
    this.edits = edits;
    this.holds = holds;
    this.zone = zone;
  }

  void judge(Act act) {
    if (act.outcome() instanceof Outcome.RollOutMoved moved && act.zone().equals(zone)) {
      judgePass(act, moved);
      follow(moved);
    }
    noteRepair(act);
    if (act.command() instanceof Command.GiveBack given) {
      givenBack.addAll(given.names());
      if (act.outcome() instanceof Outcome.GivenBack done) {
        givenBack.addAll(done.names());
      }
    } else if (act.isEnactment()) {
      act.edited().forEach(givenBack::remove);
      noteFinished(act, act.plan().orElseThrow());
    }
    rollingOut = rollingOut.filter(plan -> !act.deletes(plan.generation()));
    act.outcome().refusals().forEach(refusal -> judgeRefusal(act, refusal));
    List<DomainName> edited =
        act.edited().stream().filter(owner -> Catalogue.isIn(owner, zone)).toList();
    List<DomainName> counted = new ArrayList<>();
    if (edited.contains(Catalogue.WILDCARD)) {
      addedWildcard =
          act.plan()
              .filter(_ -> !act.before().serves(Catalogue.WILDCARD))
              .map(Act.Submitted::generation);
    }
    for (DomainName owner : edited) {
      boolean fillsGap = followDeletion(act, owner);
      if (world.exempts(Situation.UNDO_UNCOUNTED, act.isUndo() || act.isRevert(owner))) {
        refund(owner);
      } else if (act.isReturn(owner)) {
        Act.Submitted plan = act.plan().orElseThrow();
        if (plan.isManual() || !isReturn(plan.openedAt(), owner, act.after().at(owner).wanted())) {
          throw Property.CONTAINMENT.broken(
              "an edit passes as a return", act.after().at(owner), replaced.get(owner));
        }
        world.count(Situation.RETURNED);
        refund(owner);
      } else {
        replaced.put(owner, new Replaced(world.now(), act.before().at(owner).wanted()));
        if (!world.exempts(
                Situation.NEW_NAME_UNCOUNTED,
                !act.before().serves(owner) || comesWithWildcard(act, owner))
            && !world.exempts(Situation.GAP_FILLED, fillsGap)
            && !world.exempts(Situation.RETIREMENT_UNCOUNTED, act.retired().contains(owner))) {
          world.count(Situation.EDIT_COUNTED);
          counted.add(owner);
        } else if (act.completesSubtree(owner)) {
          spent.add(new Spent(world.now(), owner, true));
        }
      }
    }
    if (!counted.isEmpty()) {
      largestSize = Math.max(largestSize, act.before().size(zone));
      judgeGuard(act, counted);
      if (act.isEnactment()
          && !world.stages(zone).isEmpty()
          && !isOverridden(act, RollOutPolicy.RULE)) {
        judgeStage(act, counted);
      }
    }
  }

  /// What a later plan does at such a name is no part of this plan's change.
  private void noteFinished(Act act, Act.Submitted plan) {
    plan.files().entries().keySet().stream()
        .filter(owner -> act.reaches(owner) && !isOutstanding(plan, act.after(), owner))
        .forEach(finishedByPlan.computeIfAbsent(plan.generation(), _ -> new HashSet<>())::add);
  }

  /// Returns whether a put fills the gap of a deletion that the budget still counts. Such a put is
  /// never refused. A TXT record refunds the deletion, and is free if it is the deleted one.
  private boolean followDeletion(Act act, DomainName owner) {
    SortedMap<RecordType, Stated> before = act.before().at(owner).wanted();
    SortedMap<RecordType, Stated> after = act.after().at(owner).wanted();
    if (act.command() instanceof Command.DeleteRecordSets) {
      deletedTexts.put(owner, new Replaced(world.now(), before));
      return false;
    }
    boolean isBack = after.containsKey(RecordType.TXT);
    Replaced deleted = isBack ? deletedTexts.remove(owner) : deletedTexts.get(owner);
    Duration window = world.guards(zone).changeWindow().orElse(Duration.ZERO);
    if (deleted == null
        || !(act.command() instanceof Command.PutRecordSets)
        || !(isBack || before.isEmpty())
        || !deleted.at.plus(window).isAfter(world.now())) {
      return false;
    }
    if (isBack && spent.remove(new Spent(deleted.at, owner, false))) {
      spent.add(new Spent(deleted.at, owner, true));
    }
    boolean isSame = !View.differences(after, deleted.wanted).contains(RecordType.TXT);
    spent.add(new Spent(world.now(), owner, isSame || before.isEmpty()));
    return true;
  }

  /// The gate no longer sees a change that a person has replaced, so its passes prove nothing.
  private void noteRepair(Act act) {
    if (!act.isEnactment()
        && !act.isAbort()
        && act.retired().isEmpty()
        && act.editedSlots().stream()
            .anyMatch(slot ->
                Catalogue.isIn(slot.owner(), zone) && edits.isRollingOut(slot, act.before()))) {
      world.count(Situation.ROLL_OUT_REPAIRED);
      passes.clear();
      isRepaired = true;
    }
  }

  /// A new name takes no clients from a wildcard that the same plan has added.
  private boolean comesWithWildcard(Act act, DomainName owner) {
    return act.before().at(owner).wanted().isEmpty()
        && addedWildcard.equals(Optional.of(act.command().enactedPlan()));
  }

  /// A restore deletes all plans.
  void restored() {
    rollingOut = Optional.empty();
  }

  private boolean isReturn(Instant at, DomainName owner, SortedMap<RecordType, Stated> next) {
    Replaced last = replaced.get(owner);
    return last != null
        && last.at.plus(FREE_RETURN).isAfter(at)
        && View.differences(next, last.wanted).stream()
            .allMatch(type -> next.get(type) instanceof Stated.Kept);
  }

  /// No budget, no guard on removals and no stage holds up files that take the last edit of a name
  /// back.
  ///
  /// @param waitsForPerson the names whose newest plan is a person's, with the same entry as the
  ///   files or without addresses
  /// @param inAtomicPlans the names at which an atomic plan waits
  void judgeRest(
      View view,
      PlanFiles files,
      Predicate<DomainName> waitsForPerson,
      Set<DomainName> inAtomicPlans) {
    givenBack.removeIf(owner ->
        !files.entries().containsKey(owner) || files.differences(view.at(owner)).isEmpty());
    files
        .entries()
        .forEach((owner, entry) -> {
          if (isReturn(world.now(), owner, entry)
              && files
                  .differences(view.at(owner))
                  .equals(View.differences(view.at(owner).wanted(), replaced.get(owner).wanted))
              && !files.differences(view.at(owner)).isEmpty()
              && !world.exempts(Situation.RETURN_OF_RETIRED, view.at(owner).wanted().isEmpty())
              && !world.exempts(Situation.RETURN_TO_NOTHING, entry.isEmpty())
              && !world.exempts(Situation.RETURN_IN_ATOMIC_PLAN, inAtomicPlans.contains(owner))
              && !world.exempts(Situation.RETURN_FROZEN, world.isFrozen(owner))
              && !world.exempts(Situation.RETURN_OVERRULED, isOverruled(owner, files))
              && !world.exempts(Situation.RETURN_GIVEN_BACK, givenBack.contains(owner))
              && !world.exempts(Situation.RETURN_BEHIND_PERSON, waitsForPerson.test(owner))
              && !world.exempts(
                  Situation.RETURN_TO_DEAD, DeadEditJudge.hasDeadValue(world, view, owner, entry))
              && !world.exempts(
                  Situation.RETURN_TO_SMALL_TARGET, hasSmallTarget(view, owner, entry))) {
            throw Property.PROGRESS.broken("a return is held up", view.at(owner), entry);
          }
        });
  }

  /// Whether a CNAME or an ALIAS leads some client to fewer addresses than the name must have.
  private boolean hasSmallTarget(View view, DomainName owner, Map<RecordType, Stated> entry) {
    int least = world.guards(owner).minAddresses().orElse(0);
    Stream<String> targets =
        entry.get(RecordType.A) instanceof Stated.Alias alias
            ? Stream.of(alias.target())
            : Stream.ofNullable(entry.get(RecordType.CNAME)).flatMap(it -> it.values().stream());
    return targets.anyMatch(target ->
        Stream.of(Stated.Client.values())
            .anyMatch(client ->
                Catalogue.FAMILIES.stream()
                        .mapToInt(family -> world.resolve(view, target, family, client).size())
                        .sum()
                    < least));
  }

  private boolean isOverruled(DomainName owner, PlanFiles files) {
    return edits.isManualChange(owner)
        || Slot.at(owner).stream().anyMatch(slot -> holds.mayHold(slot, files));
  }

  /// The undo of an edit that was free refunds another edit of the same minute.
  private void refund(DomainName owner) {
    Replaced last = replaced.remove(owner);
    if (last == null || spent.remove(new Spent(last.at, owner, false))) {
      return;
    }
    spent.remove(new Spent(last.at, owner, true));
    spent.stream()
        .filter(
            it -> !it.mayBeFree && Duration.between(it.at, last.at).abs().compareTo(ROUNDING) < 0)
        .findFirst()
        .ifPresent(other -> {
          world.count(Situation.OTHER_EDIT_REFUNDED);
          spent.set(spent.indexOf(other), new Spent(other.at, other.owner, true));
        });
  }

  /// The operator grants these overrides for one use, which is one version of the files.
  private boolean isOverridden(Act act, String rule) {
    for (long id : act.overrides()) {
      PlanFiles files = act.plan().orElseThrow().files();
      if (world.lifts(id, rule, zone) && served.computeIfAbsent(id, _ -> files).equals(files)) {
        world.count(Situation.OVERRIDDEN);
        return true;
      }
    }
    return false;
  }

  private int share(int percent) {
    return Math.max(1, percent * largestSize / 100);
  }

  private Stream<Spent> spentWithin(Duration window) {
    Instant since = world.now().minus(window);
    return spent.stream().filter(it -> it.at.isAfter(since));
  }

  private void judgeGuard(Act act, List<DomainName> counted) {
    GuardSettings guards = world.guards(zone);
    if (guards.maxEndpointsChangedPercent().isEmpty()) {
      return;
    }
    boolean isOverridden = isOverridden(act, MaxEndpointsChanged.RULE);
    counted.forEach(owner -> spent.add(new Spent(world.now(), owner, isOverridden)));
    if (isOverridden) {
      return;
    }
    int allowed = share(guards.maxEndpointsChangedPercent().getAsInt());
    Collection<DomainName> whole = act.isEnactment() ? wholeChange(act, counted) : counted;
    if (whole.size() > allowed
        && !world.exempts(
            Situation.REST_IN_OTHER_PLAN,
            act.isEnactment()
                && whole.stream().filter(owner -> !waitsApart(act, owner, allowed)).count()
                    <= allowed)) {
      throw Property.CONTAINMENT.broken(
          "a part of a change goes live that is larger than the guard allows", whole, allowed);
    }
    List<Spent> lately =
        guards.changeWindow().stream()
            .flatMap(this::spentWithin)
            .filter(it -> !it.mayBeFree)
            .toList();
    if (lately.size() > allowed) {
      throw Property.CONTAINMENT.broken(
          "more names have changed than the budget allows", lately, allowed);
    }
  }

  /// The names that the plan has changed, and those that its files have yet to change. The second
  /// kind counts whether or not the planner has put it into this plan.
  private Set<DomainName> wholeChange(Act act, List<DomainName> counted) {
    Act.Submitted plan = act.plan().orElseThrow();
    Set<DomainName> changed =
        changedByPlan.computeIfAbsent(plan.generation(), _ -> new TreeSet<>());
    changed.addAll(counted);
    Set<DomainName> whole = new TreeSet<>(changed);
    if (plan.isOfNewestFiles() && !plan.isManual()) {
      plan.files().entries().keySet().stream()
          .filter(owner -> isOutstanding(plan, act.after(), owner))
          .forEach(whole::add);
    }
    return whole;
  }

  /// Whether a name that the enacted plan lacks belongs to an earlier change: to an atomic plan, or
  /// to a plan from other files that is small enough by itself.
  private boolean waitsApart(Act act, DomainName owner, int allowed) {
    Act.Submitted plan = act.plan().orElseThrow();
    if (chronicle.plans().get(plan.generation()).names().contains(owner)) {
      return false;
    }
    if (plan.inAtomicPlans().contains(owner)) {
      return true;
    }
    for (Chronicle.Sealed earlier :
        chronicle.plans().headMap(plan.generation()).reversed().values()) {
      if (earlier.plan().isManual() || !earlier.names().contains(owner)) {
        continue;
      }
      if (!earlier.plan().isSameChangeAs(plan) && size(earlier, plan.atOpening()) <= allowed) {
        return true;
      }
      if (!isGivenUp(earlier, plan.atOpening())) {
        break;
      }
    }
    return false;
  }

  /// Whether somebody has abandoned the plan, or the store has because a write overtook an atomic
  /// one. The plan before it then waits again at its names.
  private boolean isGivenUp(Chronicle.Sealed sealed, View view) {
    Act.Submitted plan = sealed.plan();
    return chronicle.isAbandoned(plan)
        || plan.author() == Act.Author.ATOMIC_JOB
            && sealed.names().stream().anyMatch(it -> view.at(it).fence() < plan.generation());
  }

  /// The number of names that a plan has changed, or has yet to change in `view`.
  private long size(Chronicle.Sealed sealed, View view) {
    Set<DomainName> changed = changedByPlan.getOrDefault(sealed.plan().generation(), Set.of());
    return sealed.names().stream()
        .filter(name -> changed.contains(name) || isOutstanding(sealed.plan(), view, name))
        .count();
  }

  private boolean isOutstanding(Act.Submitted plan, View view, DomainName owner) {
    if (!Catalogue.isIn(owner, zone)
        || !plan.atOpening().serves(owner)
        || finishedByPlan.getOrDefault(plan.generation(), Set.of()).contains(owner)) {
      return false;
    }
    List<RecordType> atOpening = plan.files().differences(plan.atOpening().at(owner));
    List<RecordType> types =
        plan.files().differences(view.at(owner)).stream().filter(atOpening::contains).toList();
    return !types.isEmpty()
        && !isReturn(plan.openedAt(), owner, plan.files().entries().get(owner))
        && !world.exempts(
            Situation.REST_REPLACED,
            types.stream()
                .allMatch(type ->
                    edits.isManualChange(owner, type)
                        || holds.mayHold(new Slot(owner, type), plan.files())));
  }

  /// Failovers and undone edits take nothing from the budget. The guard refuses no undo, and no
  /// slice of a plan as a whole, because the slice can have names of other zones. An atomic plan
  /// has no slices.
  private void judgeRefusal(Act act, Refusal refusal) {
    if (refusal.rule().equals(MaxEndpointsChanged.RULE)
        && (act.isUndo()
            || act.isEnactment() && !act.isAtomic() && act.outcome() instanceof Outcome.Refused)) {
      throw Property.PROGRESS.broken("the zone guard refuses an undo or a whole slice", refusal);
    }
    if (refusal instanceof Refusal.GuardBroken broken
        && Catalogue.isIn(broken.name(), zone)
        && broken.violation() instanceof Guard.Violation.OverBudget over) {
      world.count(Situation.BUDGET_REFUSED);
      List<Spent> lately = spentWithin(over.window().plus(ROUNDING)).toList();
      if (over.spent() > lately.size()) {
        throw Property.PROGRESS.broken(
            "a budget counts more than the edits that stand", over, lately);
      }
    }
  }

  private void judgeStage(Act act, List<DomainName> counted) {
    if (isAborted) {
      throw Property.CONTAINMENT.broken("a plan changes names after an abort", counted);
    }
    PlanFiles files = act.plan().orElseThrow().files();
    rollingOut = act.plan();
    if (counted.contains(zone)
        && act.outcome().refusals().stream()
            .anyMatch(it ->
                it.rule().equals(RollOutPolicy.RULE)
                    && Catalogue.isIn(it.endpoint().orElseThrow(), zone))) {
      throw Property.CONTAINMENT.broken(
          "the apex changes while other names wait for a stage", act.outcome());
    }
    counted.forEach(_ -> sinceGate.add(files));
    long ofSubtree =
        counted.stream()
            .filter(owner ->
                WideCatalogue.SUBTREE.contains(owner) && act.before().at(owner).wanted().isEmpty())
            .count();
    List<Integer> percents = world.stages(zone);
    int stage = passes.getOrDefault(files, 0);
    if (stage < percents.size() - 1
        && sinceGate.size() > share(percents.get(stage))
        && !world.exempts(
            Situation.SUBTREE_BEYOND_STAGE,
            ofSubtree > 1 && sinceGate.size() - (ofSubtree - 1) <= share(percents.get(stage)))) {
      throw Property.CONTAINMENT.broken(
          "more names have changed than the stage allows",
          sinceGate.size(),
          "stage " + (stage + 1));
    }
  }

  private void judgePass(Act act, Outcome.RollOutMoved moved) {
    if (moved.hasPassed() && sinceGate.isEmpty()) {
      rollingOut
          .filter(plan -> plan.isOfNewestFiles() && !plan.isManual())
          .ifPresent(plan -> {
            for (DomainName owner : namesOf(plan, act.after())) {
              View.Name name = act.after().at(owner);
              if (isOutstanding(plan, act.after(), owner) && name.fence() < plan.generation()) {
                throw Property.CONTAINMENT.broken(
                    "a stage passes that has changed nothing, while its plan waits", name);
              }
            }
          });
    }
  }

  /// The names at which plans from the same files still wait. Those of other plans, and of
  /// abandoned ones, are no part of the rollout.
  private List<DomainName> namesOf(Act.Submitted plan, View view) {
    return chronicle.plans().values().stream()
        .filter(it -> it.plan().isSameChangeAs(plan) && !chronicle.isAbandoned(it.plan()))
        .flatMap(it ->
            it.names().stream().filter(owner -> view.at(owner).fence() < it.plan().generation()))
        .toList();
  }

  private void follow(Outcome.RollOutMoved moved) {
    isAborted = moved.phase() == RollOut.Phase.ABORTED;
    if (moved.hasPassed()) {
      world.count(Situation.STAGE_PASSED);
      if (!isRepaired) {
        sinceGate.stream().distinct().forEach(files -> passes.merge(files, 1, Integer::sum));
      }
      sinceGate.clear();
      isRepaired = false;
    }
    if (moved.phase() != RollOut.Phase.RUNNING) {
      sinceGate.clear();
      isRepaired = false;
      passes.clear();
    }
  }
}
