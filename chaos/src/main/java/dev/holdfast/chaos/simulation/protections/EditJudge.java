package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.Guard;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Each command changes only the record sets that it is meant for, and an undo restores all that it
/// is meant for. Health, drains and lookups never change what is wanted.
final class EditJudge {

  private record Slot(DomainName owner, RecordType type) {}

  /// The last edit of a record set, which a plan has made.
  private record Planned(long generation, Optional<Stated> replaced) {}

  private final World world;

  /// What the running or aborted roll-outs have replaced.
  private final Map<Slot, Optional<Stated>> staged = new LinkedHashMap<>();

  private final Map<Slot, Planned> planned = new LinkedHashMap<>();
  private final Set<Slot> byHand = new HashSet<>();

  EditJudge(World world) {
    this.world = world;
  }

  /// Whether a person has written this record set after the last plan of a planner that changed it.
  boolean isByHand(DomainName owner, RecordType type) {
    return byHand.contains(new Slot(owner, type));
  }

  boolean isByHand(DomainName owner) {
    return byHand.stream().anyMatch(slot -> slot.owner.equals(owner));
  }

  private static Optional<Stated> wanted(View view, Slot slot) {
    return Optional.ofNullable(view.at(slot.owner).wanted().get(slot.type));
  }

  void judge(Act act) {
    for (DomainName owner : act.written()) {
      if (world.isFrozen(owner)
          && !act.before().at(owner).answers().equals(act.after().at(owner).answers())) {
        throw Property.CONTAINMENT.broken("a frozen name changes", act.after().at(owner));
      }
    }
    if (act.command() instanceof Command.RollBack) {
      act.plan().ifPresent(plan -> judgeRollBack(act, plan.generation()));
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
    } else if (act.outcome() instanceof Outcome.RollOutMoved moved
        && moved.phase() != RollOut.Phase.RUNNING) {
      staged.keySet().removeIf(slot -> slot.owner.isWithin(act.zone()));
    }
  }

  private boolean isMeant(Act act, Slot slot) {
    Optional<Stated> next = wanted(act.after(), slot);
    if (act.outcome() instanceof Outcome.Refused) {
      return false;
    }
    if (act.isEnactment()) {
      SortedMap<RecordType, Stated> entry =
          act.plan().orElseThrow().files().entries().get(slot.owner);
      return entry != null
          && next.equals(Optional.ofNullable(entry.get(slot.type)))
          && act.outcome().refusals().stream()
              .noneMatch(it ->
                  it instanceof Refusal.GuardBroken
                      && it.endpoint().equals(Optional.of(slot.owner)));
    }
    if (act.retired().contains(slot.owner)) {
      return next.isEmpty();
    }
    if (act.isAbort()) {
      return next.equals(staged.get(slot));
    }
    if (act.command() instanceof Command.RollBack back) {
      return back.selection() instanceof Command.Selection.Endpoints(var owners)
          ? owners.contains(slot.owner)
          : new Planned(act.plan().orElseThrow().generation(), next).equals(planned.get(slot));
    }
    if (act.command() instanceof Command.PutRecordSets put) {
      return put.puts().stream()
          .anyMatch(it -> slot.equals(new Slot(it.owner(), it.recordSet().type())));
    }
    if (act.command() instanceof Command.DeleteRecordSets delete) {
      return delete.deletions().contains(new Command.Deletion(slot.owner, Optional.of(slot.type)));
    }
    return act.command() instanceof Command.CreateZone;
  }

  private void note(Act act, Slot slot) {
    DomainName zone = Catalogue.zoneOf(slot.owner);
    boolean hadAnswer = act.before().serves(slot.owner);
    planned.remove(slot);
    if (act.isEnactment() && hadAnswer) {
      planned.put(
          slot, new Planned(act.plan().orElseThrow().generation(), wanted(act.before(), slot)));
    }
    if (!act.isEnactment()) {
      staged.remove(slot);
    } else if (hadAnswer && !world.stages(zone).isEmpty() && !act.isReturn(slot.owner)) {
      staged.putIfAbsent(slot, wanted(act.before(), slot));
      if (act.overrides().stream().anyMatch(id -> world.lifts(id, RollOutPolicy.RULE, zone))) {
        staged.keySet().removeIf(it -> it.owner.equals(slot.owner));
      }
    }
    if (act.isEnactment() && !act.plan().orElseThrow().isManual()
        || act.retired().contains(slot.owner)) {
      byHand.remove(slot);
    } else {
      byHand.add(slot);
    }
    if (act.command() instanceof Command.RollBack) {
      // A roll-back takes the whole name from its planner.
      Stream.of(RecordType.A, RecordType.AAAA, RecordType.TXT)
          .forEach(type -> byHand.add(new Slot(slot.owner, type)));
    }
  }

  /// Whether an undo would leave a name with only a later TXT record, which hides the wildcard.
  private static boolean wouldLoseAddresses(
      Act act, DomainName owner, Function<Slot, Optional<Stated>> undone) {
    return !act.before().at(owner).addresses().isEmpty()
        && undone.apply(new Slot(owner, RecordType.TXT)).isPresent()
        && Catalogue.FAMILIES.stream()
            .allMatch(family -> undone.apply(new Slot(owner, family)).isEmpty());
  }

  private void judgeAbort(Act act) {
    staged.forEach((slot, earlier) -> {
      if (slot.owner.isWithin(act.zone())
          && !earlier.equals(wanted(act.after(), slot))
          && !world.isFrozen(slot.owner)
          && !wouldLoseAddresses(
              act, slot.owner, it -> staged.getOrDefault(it, wanted(act.before(), it)))) {
        throw Property.CONTAINMENT.broken(
            "an abort leaves a change of its roll-out",
            act.after().at(slot.owner),
            slot.type,
            earlier);
      }
    });
    act.edited().forEach(_ -> world.count(Situation.ABORT_RESTORED));
  }

  /// The judge checks the setting, and takes the number of addresses from the refusal.
  private boolean isBelowMinimum(Refusal refusal) {
    return refusal instanceof Refusal.GuardBroken broken
        && broken.violation() instanceof Guard.Violation.TooFewAddresses few
        && few.left() < world.guards(broken.name()).minAddresses().orElse(0);
  }

  /// Whether a name would go, while its wildcard has fewer addresses than `min-addresses` demands.
  private boolean wouldGetTooFewFromWildcard(
      Act act, DomainName owner, Function<Slot, Optional<Stated>> undone) {
    return Catalogue.BELOW_WILDCARD.contains(owner)
        && Catalogue.FAMILIES.stream()
            .allMatch(family -> undone.apply(new Slot(owner, family)).isEmpty())
        && act.after().at(Catalogue.WILDCARD).addresses().size()
            < world.guards(owner).minAddresses().orElse(0);
  }

  /// A roll-back changes all its names or none, so one frozen name excuses it.
  private void judgeRollBack(Act act, long generation) {
    List<Slot> slots =
        planned.keySet().stream()
            .filter(slot -> planned.get(slot).generation == generation)
            .toList();
    if (slots.isEmpty()
        || act.outcome().refusals().stream().anyMatch(this::isBelowMinimum)
        || slots.stream().anyMatch(slot -> world.isFrozen(slot.owner))) {
      return;
    }
    Function<Slot, Optional<Stated>> undone =
        it -> slots.contains(it) ? planned.get(it).replaced : wanted(act.before(), it);
    for (Slot slot : slots) {
      if (!wouldLoseAddresses(act, slot.owner, undone)
          && !wouldGetTooFewFromWildcard(act, slot.owner, undone)
          && !planned.get(slot).replaced.equals(wanted(act.after(), slot))) {
        throw Property.CONTAINMENT.broken(
            "a roll-back leaves a change of its plan",
            act.outcome(),
            act.after().at(slot.owner),
            slot.type,
            planned.get(slot));
      }
    }
    world.count(Situation.PLAN_ROLLED_BACK);
  }
}
