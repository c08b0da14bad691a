package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A value that a rollback has undone reaches no name until a person lets it, and the rollback's
/// freeze stops only plans. The judge finds those values in the [Chronicle], and reads neither the
/// rejections nor the marks of the store. [HoldJudge] checks that nothing else is held back.
final class UndoJudge {
  private record Undone(Slot slot, Optional<Stated> value, Act.Submitted plan) {
    boolean isIn(View view) {
      return value.equals(slot.in(view));
    }
  }

  private final World world;
  private final Chronicle chronicle;
  private final EditJudge edits;
  private final Set<Undone> undone = new LinkedHashSet<>();

  /// The undone values that may arrive nevertheless, each with its exemption.
  private final Map<Undone, Situation> exempt = new LinkedHashMap<>();

  private final Set<Undone> released = new HashSet<>();

  /// The values of deleted plans that the rollback of another plan kept out at their deletion.
  private final Set<Undone> cleanedWhileRejected = new HashSet<>();

  /// The names that a rollback has frozen.
  private final Set<DomainName> frozen = new HashSet<>();

  UndoJudge(World world, Chronicle chronicle, EditJudge edits) {
    this.world = world;
    this.chronicle = chronicle;
    this.edits = edits;
  }

  void judge(Act act) {
    judgeFreezes(act);
    if (act.isEnactment()) {
      judgePlan(act, act.plan().orElseThrow());
      return;
    }
    if (act.outcome() instanceof Outcome.CleanedUp cleanUp) {
      cleanUp.cleaned().stream()
          .flatMap(generation -> Stream.ofNullable(chronicle.plans().get(generation)))
          .forEach(sealed ->
              undone.forEach(
                  it -> cleanedWhileRejected.add(new Undone(it.slot, it.value, sealed.plan()))));
    }
    if (act.outcome() instanceof Outcome.GivenBack given
        && act.command() instanceof Command.GiveBack back) {
      release(it ->
          back.names().contains(it.slot.owner())
              || back.plan() > 0 && given.names().contains(it.slot.owner()));
    }
    // An abort returns to what was live before its rollout. EditJudge checks that this is no value
    // of a rolled-back plan.
    if (act.isAbort() && undone.stream().anyMatch(it -> it.isIn(act.after()))) {
      world.count(Situation.ABORT_RESTORES_UNDONE);
    }
    release(it -> act.retired().contains(it.slot.owner()) || it.isIn(act.after()));
    if (act.command() instanceof Command.RollBack back && act.rollsBack()) {
      act.editedSlots().forEach(slot -> noteRestored(act, slot));
      act.plan()
          .map(it -> chronicle.plans().get(it.generation()))
          .ifPresent(plan ->
              plan.slots().stream()
                  .filter(slot -> back.covers(slot.type()))
                  .forEach(slot -> noteUnreached(act, plan, slot)));
    }
  }

  private void release(Predicate<Undone> isAllowed) {
    undone.stream().filter(isAllowed).forEach(released::add);
    undone.removeIf(isAllowed);
    exempt.keySet().removeIf(isAllowed);
  }

  private void noteRestored(Act act, Slot slot) {
    Optional<Stated> value = slot.in(act.before());
    Optional<Act.Submitted> author =
        act.plan()
            .or(() -> chronicle.edits(slot).getFirst().plan())
            .filter(it -> chronicle.plans().containsKey(it.generation()));
    if (author.isEmpty()) {
      return;
    }
    undone.add(new Undone(slot, value, author.get()));
    if (edits.isRollingOut(slot, act.before())) {
      for (Chronicle.Sealed plan : chronicle.plans().values()) {
        boolean isRepeat = act.plan().filter(plan.plan()::isSameChangeAs).isPresent();
        plan.slots().stream()
            .filter(it ->
                it.type().equals(slot.type())
                    && Catalogue.isIn(it.owner(), Catalogue.zoneOf(slot.owner()))
                    && (isRepeat || it.in(plan.plan().files()).equals(value))
                    && isPending(plan, it.owner(), act.before()))
            .forEach(it -> noteUnreached(act, plan, it));
      }
    }
  }

  /// Whether the plan still waits at the name, or has the newest files for it, which a planner
  /// repeats.
  private boolean isPending(Chronicle.Sealed sealed, DomainName owner, View view) {
    long generation = sealed.plan().generation();
    return view.at(owner).fence() < generation
        || chronicle.plans().tailMap(generation + 1).values().stream()
            .noneMatch(it -> !it.plan().isManual() && it.names().contains(owner));
  }

  private void noteUnreached(Act act, Chronicle.Sealed sealed, Slot slot) {
    Undone value = new Undone(slot, slot.in(sealed.plan().files()), sealed.plan());
    if (value.isIn(act.before())
        || value.isIn(act.after())
        || isSuperseded(act.before(), value)
        || isReplacedAndDeleted(value)) {
      return;
    }
    Optional<Situation> exemption = whyNotRejected(act, sealed, slot);
    if (exemption.isPresent()) {
      exempt.put(value, exemption.get());
    } else if (undone.add(value)) {
      world.count(Situation.UNREACHED_REJECTED);
    }
  }

  /// Whether a newer plan from files is live with another value, so that this one is no longer to
  /// come. That plan has made no edit if it is a revert.
  private boolean isSuperseded(View view, Undone value) {
    Chronicle.Sealed live = chronicle.plans().get(view.at(value.slot.owner()).fence());
    return live != null
        && !live.plan().isManual()
        && live.plan().generation() > value.plan.generation()
        && value.slot.in(live.plan().files()).equals(value.slot.in(view));
  }

  /// Whether the plan is deleted, and newer files have replaced its value. Neither an enactor nor a
  /// planner can publish the value then, so a later plan with that value is an independent change.
  private boolean isReplacedAndDeleted(Undone value) {
    return chronicle.isDeleted(value.plan)
        && chronicle.plans().tailMap(value.plan.generation() + 1).values().stream()
            .filter(it -> !it.plan().isManual() && it.names().contains(value.slot.owner()))
            .anyMatch(it -> !value.value.equals(value.slot.in(it.plan().files())));
  }

  private Optional<Situation> whyNotRejected(Act act, Chronicle.Sealed sealed, Slot slot) {
    Act.Submitted plan = sealed.plan();
    if (plan.isManual()) {
      return Optional.of(Situation.VALUE_OF_PERSON)
          .filter(_ ->
              chronicle.isDeleted(plan)
                  || act.before().at(slot.owner()).fence() >= plan.generation());
    }
    if (edits.isManualChange(slot.owner(), slot.type())
        || !chronicle.editsSince(sealed, slot).isEmpty()) {
      return Optional.of(Situation.VALUE_AFTER_OTHER_EDIT);
    }
    if (chronicle.isAbandoned(plan)) {
      return Optional.of(Situation.VALUE_OF_ABANDONED_PLAN);
    }
    if (chronicle.isDeleted(plan) && chronicle.isRepeated(plan, slot)) {
      return Optional.of(Situation.VALUE_OF_EARLIER_PLAN);
    }
    return Optional.of(Situation.VALUE_OF_UNNEEDED_PLAN)
        .filter(_ -> cleanedWhileRejected.contains(new Undone(slot, slot.in(plan.files()), plan)));
  }

  private void judgePlan(Act act, Act.Submitted plan) {
    release(
        it -> it.isIn(act.after()) && chronicle.hasChanged(it.slot, it.plan.files(), plan.files()));
    exempt.entrySet().removeIf(it -> world.exempts(it.getValue(), it.getKey().isIn(act.after())));
    for (Undone it : List.copyOf(undone)) {
      requireAbsent(act, it);
      if (it.value.equals(it.slot.in(plan.files()))) {
        if (chronicle.plans().containsKey(plan.generation())
            && chronicle.plans().get(plan.generation()).names().contains(it.slot.owner())) {
          world.count(Situation.REJECTED_KEPT_OUT);
        }
      } else if (act.reaches(it.slot.owner())
          && plan.generation() > it.plan.generation()
          && it.slot.in(plan.files()).equals(it.slot.in(act.after()))) {
        world.count(Situation.CORRECTED);
        release(it::equals);
      }
    }
    if (released.removeIf(it -> it.isIn(act.after()))) {
      world.count(Situation.REJECTED_RETURNED);
    }
  }

  private static void requireAbsent(Act act, Undone it) {
    if (it.isIn(act.after())) {
      throw Property.UNDO.broken(
          "a rolled-back value reaches a name",
          it.slot,
          it.value,
          "of plan " + it.plan.generation());
    }
  }

  /// [FailOverJudge] accepts only an operator's own freeze as an exemption, so it checks the
  /// answers of these names.
  private void judgeFreezes(Act act) {
    boolean isStopped = act.isEnactment() || act.command() instanceof Command.Retire;
    if (isStopped && act.edited().stream().anyMatch(frozen::contains)) {
      throw Property.UNDO.broken(
          "a plan or a retirement passes the freeze of a rollback", act.edited(), frozen);
    }
    for (Refusal refusal : act.outcome().refusals()) {
      if (!isStopped
          && refusal instanceof Refusal.Frozen
          && !world.isFrozen(refusal.endpoint().orElseThrow())) {
        throw Property.UNDO.broken(
            "the freeze of a rollback stops an operator", act.command(), refusal);
      }
    }
    if (act.command() instanceof Command.Refresh) {
      act.written().stream()
          .filter(frozen::contains)
          .forEach(_ -> world.count(Situation.FAILED_OVER_IN_FREEZE));
    } else if (act.command() instanceof Command.RollBack back && back.freeze()) {
      frozen.addAll(act.edited());
    } else if (act.command() instanceof Command.Unfreeze(Command.Held.Endpoints(var owners))) {
      owners.forEach(frozen::remove);
    } else if (act.command() instanceof Command.GiveBack back
        && back.plan() > 0
        && act.outcome() instanceof Outcome.GivenBack given) {
      given.names().forEach(frozen::remove);
    }
  }
}
