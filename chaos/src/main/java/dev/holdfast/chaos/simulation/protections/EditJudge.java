package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Each command changes only the record sets that it is meant for, and an undo restores all that it
/// is meant for. Health, drains and lookups never change the desired state.
final class EditJudge {

  /// The last edit of a record set, which a plan has made.
  ///
  /// @param fenceBefore that of the name before the edit
  private record Planned(long generation, Optional<Stated> replaced, long fenceBefore) {}

  private final World world;
  private final Chronicle chronicle;
  private final Set<DomainName> aborted = new HashSet<>();

  /// What the running or aborted rollouts have replaced.
  private final Map<Slot, Optional<Stated>> staged = new LinkedHashMap<>();

  /// What an abort may restore instead, because a plan was rolled back that may stand for the
  /// replaced edit.
  private final Map<Slot, Optional<Stated>> orEarlier = new HashMap<>();

  private final Map<Slot, Planned> planned = new LinkedHashMap<>();
  private final Set<Slot> manuallyChanged = new HashSet<>();

  /// The record sets whose last edit cleanup has forgotten together with their deleted name.
  private final Set<Slot> forgotten = new HashSet<>();

  EditJudge(World world, Chronicle chronicle) {
    this.chronicle = chronicle;
    this.world = world;
  }

  /// Whether a person has written this record set after the last plan of a planner that changed it.
  boolean isManualChange(DomainName owner, RecordType type) {
    return manuallyChanged.contains(new Slot(owner, type));
  }

  boolean isManualChange(DomainName owner) {
    return manuallyChanged.stream().anyMatch(slot -> slot.owner().equals(owner));
  }

  /// Whether a running rollout has changed this record set, so that its gate sees the present
  /// value.
  boolean isRollingOut(Slot slot, View view) {
    return staged.containsKey(slot)
        && !staged.get(slot).equals(slot.in(view))
        && !aborted.contains(Catalogue.zoneOf(slot.owner()));
  }

  void judge(Act act) {
    orEarlier.keySet().retainAll(staged.keySet());
    for (DomainName owner : act.written()) {
      if (world.isFrozen(owner)
          && !act.before().at(owner).answers().equals(act.after().at(owner).answers())) {
        throw Property.CONTAINMENT.broken("a frozen name changes", act.after().at(owner));
      }
    }
    if (act.command() instanceof Command.CleanUp it && it.deletedOlderThan().isPresent()) {
      act.written().stream()
          .filter(owner -> act.after().at(owner).live().isEmpty())
          .forEach(owner -> forgotten.addAll(Slot.at(owner)));
    }
    if (act.command() instanceof Command.RollBack back) {
      act.plan().ifPresent(plan -> judgeRollBack(act, back, plan.generation()));
      judgeRefusals(act);
      act.plan().filter(_ -> act.rollsBack()).ifPresent(plan -> takeFromRollOut(act, back, plan));
      if (act.plan().isEmpty() && !act.edited().isEmpty()) {
        world.count(Situation.NAME_ROLLED_BACK);
      }
    }
    for (DomainName owner : act.edited()) {
      for (RecordType type : act.editedTypes(owner)) {
        Slot slot = new Slot(owner, type);
        if (!isMeant(act, slot)) {
          throw Property.CONTAINMENT.broken(
              "a command changes a record set that it is not meant for",
              type,
              act.before().at(owner),
              act.after().at(owner));
        }
        note(act, slot);
      }
    }
    if (act.isAbort()) {
      judgeAbort(act);
      aborted.add(act.zone());
    } else if (act.outcome() instanceof Outcome.RollOutMoved moved
        && moved.phase() != RollOut.Phase.RUNNING) {
      aborted.remove(act.zone());
      staged.keySet().removeIf(slot -> Catalogue.isIn(slot.owner(), act.zone()));
    }
  }

  private boolean isMeant(Act act, Slot slot) {
    Optional<Stated> next = slot.in(act.after());
    if (act.outcome() instanceof Outcome.Refused) {
      return false;
    }
    if (act.isEnactment()) {
      SortedMap<RecordType, Stated> entry =
          act.plan().orElseThrow().files().entries().get(slot.owner());
      return entry != null
          && next.equals(Optional.ofNullable(entry.get(slot.type())))
          && act.outcome().refusals().stream()
              .noneMatch(it ->
                  it instanceof Refusal.GuardBroken
                      && it.endpoint().equals(Optional.of(slot.owner())));
    }
    if (act.retired().contains(slot.owner())) {
      return next.isEmpty();
    }
    if (act.isAbort()) {
      return next.equals(staged.get(slot)) || next.equals(orEarlier.get(slot));
    }
    if (act.command() instanceof Command.RollBack back) {
      return back.covers(slot.type())
          && (back.selection() instanceof Command.Selection.Endpoints(var owners)
              ? owners.contains(slot.owner())
                  && chronicle.edits(slot).getFirst().before().equals(next)
              : undoesPlan(act, slot));
    }
    if (act.command() instanceof Command.PutRecordSets put) {
      return put.puts().stream()
          .anyMatch(it -> slot.equals(new Slot(it.owner(), it.recordSet().type())));
    }
    if (act.command() instanceof Command.DeleteRecordSets delete) {
      return delete
          .deletions()
          .contains(new Command.Deletion(slot.owner(), Optional.of(slot.type())));
    }
    return act.command() instanceof Command.CreateZone;
  }

  /// Whether the record set had the plan's value, and gets the one from before an edit that has
  /// brought it. There are several such edits if the files have returned to those of the plan.
  private boolean undoesPlan(Act act, Slot slot) {
    Predicate<Chronicle.Edit> isOfPlan = it -> standsFor(act.plan().orElseThrow(), slot, it);
    return chronicle.origin(slot, slot.in(act.before())).filter(isOfPlan).isPresent()
        && chronicle.edits(slot).stream()
            .filter(isOfPlan)
            .anyMatch(it -> it.before().equals(slot.in(act.after())));
  }

  /// Whether the edit has brought the plan's value: by the plan, by a later one, or by one that it
  /// repeats.
  private boolean standsFor(Act.Submitted plan, Slot slot, Chronicle.Edit edit) {
    return slot.in(plan.files()).equals(edit.after())
        && edit.plan()
            .filter(it ->
                it.generation() >= plan.generation()
                    || chronicle.plans().get(plan.generation()).names().stream()
                        .allMatch(owner ->
                            plan.files()
                                .entries()
                                .get(owner)
                                .equals(it.files().entries().get(owner))))
            .isPresent();
  }

  /// An abort brings back no value of a plan that has been rolled back.
  private void takeFromRollOut(Act act, Command.RollBack back, Act.Submitted plan) {
    for (Slot slot : List.copyOf(staged.keySet())) {
      chronicle
          .origin(slot, staged.get(slot))
          .filter(it ->
              back.covers(slot.type())
                  && !it.after().equals(slot.in(act.before()))
                  && standsFor(plan, slot, it))
          .ifPresent(it -> {
            boolean isCertain =
                it.plan().orElseThrow().generation() == plan.generation()
                    && !plan.atOpening().at(slot.owner()).wanted().isEmpty();
            (isCertain ? staged : orEarlier).put(slot, it.before());
          });
    }
  }

  private void note(Act act, Slot slot) {
    DomainName zone = Catalogue.zoneOf(slot.owner());
    boolean hadAnswer = act.before().serves(slot.owner()) || act.completesSubtree(slot.owner());
    planned.remove(slot);
    forgotten.remove(slot);
    if (act.isEnactment() && hadAnswer) {
      planned.put(
          slot,
          new Planned(
              act.plan().orElseThrow().generation(),
              slot.in(act.before()),
              act.before().at(slot.owner()).fence()));
    }
    if (!act.isEnactment()) {
      staged.remove(slot);
    } else if (hadAnswer && !world.stages(zone).isEmpty() && !act.isReturn(slot.owner())) {
      staged.putIfAbsent(slot, slot.in(act.before()));
      if (act.overrides().stream().anyMatch(id -> world.lifts(id, RollOutPolicy.RULE, zone))) {
        world.count(Situation.ABORT_KEEPS_OVERRIDDEN);
        staged.keySet().removeIf(it -> it.owner().equals(slot.owner()));
      }
    } else if (Slot.at(slot.owner()).stream().anyMatch(it -> isRollingOut(it, act.before()))) {
      // A return needs no stage, but an abort restores the whole of a name that its rollout has
      // changed.
      staged.putIfAbsent(slot, slot.in(act.before()));
    }
    if (act.isEnactment() && !act.plan().orElseThrow().isManual()
        || act.retired().contains(slot.owner())) {
      manuallyChanged.remove(slot);
    } else {
      manuallyChanged.add(slot);
    }
  }

  /// Whether an undo would take a name's addresses although the wildcard cannot replace them: it
  /// has none itself, or stays hidden by a later TXT record or by another name of the subtree that
  /// the undo has to leave.
  private boolean wouldLoseAddresses(
      Act act, DomainName owner, Function<Slot, Optional<Stated>> undone) {
    return !act.before().at(owner).addresses().isEmpty()
        && (undone.apply(new Slot(owner, RecordType.TXT)).isPresent()
            || Catalogue.isBelowWildcard(owner)
                && act.after().at(Catalogue.WILDCARD).addresses().isEmpty()
            || WideCatalogue.SUBTREE.contains(owner)
                && WideCatalogue.SUBTREE.stream()
                    .anyMatch(it -> !it.equals(owner) && stays(act, it, undone)))
        && Catalogue.FAMILIES.stream()
            .allMatch(family -> undone.apply(new Slot(owner, family)).isEmpty());
  }

  private boolean stays(Act act, DomainName owner, Function<Slot, Optional<Stated>> undone) {
    return !act.after().at(owner).wanted().isEmpty()
        && (world.isFrozen(owner)
            || Slot.at(owner).stream().map(undone).anyMatch(Optional::isPresent));
  }

  /// Whether this desired state would leave some clients of a name without an address.
  private boolean lacksAddress(DomainName owner, Function<Slot, Optional<Stated>> wanted) {
    return Stream.of(RecordType.A, RecordType.AAAA, RecordType.CNAME)
        .allMatch(type ->
            wanted
                .apply(new Slot(owner, type))
                .map(it -> lacksAddress(owner, type, it, wanted))
                .orElse(true));
  }

  private boolean lacksAddress(
      DomainName owner, RecordType type, Stated stated, Function<Slot, Optional<Stated>> wanted) {
    Predicate<String> isDeadEnd =
        target ->
            !type.isAddress()
                && !target.equals(Catalogue.CDN)
                && lacksAddress(DomainName.of(target), wanted);
    return switch (stated) {
      case Stated.Fixed fixed -> fixed.values().stream().anyMatch(isDeadEnd);
      case Stated.Pooled record ->
          record.values().stream().anyMatch(isDeadEnd)
              || record.policy() == Stated.Policy.FAIL_CLOSED
                  && record.members().stream()
                      .allMatch(value -> world.isFoundDown(owner, record.probe(value)));
      case Stated.Alias(String target, _) ->
          !target.equals(Catalogue.CDN) && lacksAddress(DomainName.of(target), wanted);
      case Stated.Kept _ -> false;
    };
  }

  /// Whether the earlier desired state of a name, or the wildcard that would answer for it, has a
  /// value that has been found dead.
  private boolean wouldRestoreDead(Act act, DomainName owner) {
    for (Map<Slot, Optional<Stated>> copies : List.of(staged, orEarlier)) {
      Map<RecordType, Stated> earlier = new HashMap<>();
      Slot.at(owner)
          .forEach(slot ->
              copies
                  .getOrDefault(slot, staged.getOrDefault(slot, slot.in(act.before())))
                  .ifPresent(it -> earlier.put(slot.type(), it)));
      if (Stream.of(act.before(), act.after())
          .anyMatch(view ->
              DeadEditJudge.hasDeadValue(
                  world,
                  view,
                  owner,
                  earlier.isEmpty() ? view.at(Catalogue.WILDCARD).wanted() : earlier))) {
        return true;
      }
    }
    return false;
  }

  private void judgeAbort(Act act) {
    staged.forEach((slot, earlier) -> {
      if (Catalogue.isIn(slot.owner(), act.zone())
          && !earlier.equals(slot.in(act.after()))
          && !slot.in(act.after()).equals(orEarlier.get(slot))
          && !world.exempts(Situation.UNDO_FROZEN, world.isFrozen(slot.owner()))
          && !world.exempts(
              Situation.UNDO_KEEPS_ADDRESS,
              wouldLoseAddresses(
                  act, slot.owner(), it -> staged.getOrDefault(it, it.in(act.before()))))
          && !world.exempts(
              Situation.ABORT_KEEPS_WORKING,
              act.isAbortByGate() && wouldRestoreDead(act, slot.owner()))) {
        throw Property.CONTAINMENT.broken(
            "an abort leaves a change of its rollout",
            act.after().at(slot.owner()),
            slot.type(),
            earlier);
      }
    });
    act.edited().forEach(_ -> world.count(Situation.ABORT_RESTORED));
  }

  private static void judgeRefusals(Act act) {
    for (Refusal refusal : act.outcome().refusals()) {
      if (refusal instanceof Refusal.GuardBroken && !refusal.rule().equals(NeverEmpty.RULE)) {
        throw Property.UNDO.broken("a guard refuses a rollback", refusal);
      }
    }
  }

  /// Whether the last edit is the plan's own, was carried by a later plan while this one waited, or
  /// comes from a direct predecessor that the plan has only repeated.
  private boolean isOfPlan(long generation, Slot slot) {
    long author = planned.get(slot).generation;
    Chronicle.Sealed plan = chronicle.plans().get(generation);
    if (author == generation) {
      return true;
    }
    if (plan == null || !plan.names().contains(slot.owner())) {
      return false;
    }
    if (author < generation) {
      return !chronicle.isDeleted(plan.plan()) && chronicle.onlyRepeats(plan, author);
    }
    // Only a planner goes on with a plan that another write has overtaken.
    if (planned.get(slot).fenceBefore > generation
        && chronicle.edits(slot).getFirst().isManualChange()) {
      return false;
    }
    return !slot.in(plan.plan().atOpening()).equals(slot.in(plan.plan().files()))
        && chronicle.edits(slot).stream()
            .skip(1)
            .limit(1)
            .allMatch(it ->
                it.number() < plan.editsBefore()
                    && it.plan().filter(by -> !by.isManual()).isPresent())
        && chronicle.edits(slot).getFirst().after().equals(slot.in(plan.plan().files()))
        && chronicle.isStatedUpTo(plan, slot, author);
  }

  /// Why the rollback of a plan may leave its edit, or one that another plan has made for it.
  private Optional<Situation> whyLeft(long generation, Slot slot, View view) {
    if (forgotten.contains(slot)) {
      return Optional.of(Situation.DELETION_FORGOTTEN);
    }
    long author = planned.get(slot).generation;
    Chronicle.Sealed plan = chronicle.plans().get(generation);
    if (author == generation) {
      return Optional.empty();
    }
    if (author < generation) {
      return Optional.of(Situation.REPEAT_WITH_OWN_CHANGE)
          .filter(_ ->
              plan.slots().stream()
                  .anyMatch(it ->
                      view.at(it.owner()).fence() >= author
                          && !it.in(view).equals(it.in(plan.plan().files()))));
    }
    return plan.plan().isManual()
        ? Optional.of(Situation.CARRIED_FOR_PERSON)
        : Optional.of(Situation.CARRIED_FOR_DELETED_PLAN)
            .filter(_ -> chronicle.isDeleted(plan.plan()));
  }

  /// The freeze of a name that the plan has created keeps that name, but refuses no rollback of the
  /// other names.
  private boolean isFrozenNewName(Slot slot) {
    return world.isFrozen(slot.owner())
        && Catalogue.isBelowWildcard(slot.owner())
        && planned.get(slot).replaced.isEmpty();
  }

  private void judgeRollBack(Act act, Command.RollBack back, long generation) {
    List<Slot> slots = new ArrayList<>();
    planned.forEach((slot, edit) -> {
      if (back.covers(slot.type()) && isOfPlan(generation, slot)) {
        Optional<Situation> exemption = whyLeft(generation, slot, act.before());
        if (exemption.isEmpty()) {
          slots.add(slot);
        } else if (!edit.replaced.equals(slot.in(act.after()))) {
          world.count(exemption.get());
        }
      }
    });
    if (slots.isEmpty()
        || world.exempts(
            Situation.UNDO_FROZEN,
            act.outcome().refusals().stream()
                .flatMap(it -> it.endpoint().stream())
                .anyMatch(world::isFrozen))) {
      return;
    }
    Function<Slot, Optional<Stated>> undone =
        it -> slots.contains(it) ? planned.get(it).replaced : it.in(act.before());
    boolean wouldEmpty =
        act.outcome() instanceof Outcome.Refused
            && act.outcome().refusals().stream()
                .allMatch(it ->
                    it.rule().equals(NeverEmpty.RULE)
                        && lacksAddress(it.endpoint().orElseThrow(), undone));
    for (Slot slot : slots) {
      if (!planned.get(slot).replaced.equals(slot.in(act.after()))
          && !world.exempts(
              Situation.UNDO_KEEPS_ADDRESS, wouldLoseAddresses(act, slot.owner(), undone))
          && !world.exempts(Situation.UNDO_FROZEN, isFrozenNewName(slot))
          && !world.exempts(Situation.ROLLBACK_WOULD_EMPTY, wouldEmpty)) {
        throw Property.CONTAINMENT.broken(
            "a rollback leaves a change of its plan",
            act.outcome(),
            act.after().at(slot.owner()),
            slot.type(),
            planned.get(slot));
      }
    }
    world.count(Situation.PLAN_ROLLED_BACK);
  }
}
