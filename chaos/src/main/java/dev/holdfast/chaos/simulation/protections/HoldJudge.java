package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A rollback or a manual change holds back only the values that it is about. A corrected commit,
/// other record sets and other names go on without `give-back`.
final class HoldJudge {
  private final Chronicle chronicle;

  /// The values of the files that may stay away from each record set.
  private final Map<Slot, Set<Optional<Stated>>> held = new HashMap<>();

  HoldJudge(Chronicle chronicle) {
    this.chronicle = chronicle;
  }

  boolean mayHold(Slot slot, PlanFiles files) {
    return at(slot).contains(slot.in(files));
  }

  private Set<Optional<Stated>> at(Slot slot) {
    return held.computeIfAbsent(slot, _ -> new HashSet<>());
  }

  void follow(Act act) {
    if (act.command() instanceof Command.GiveBack back) {
      held.keySet().removeIf(slot -> back.names().contains(slot.owner()));
    } else if (act.command() instanceof Command.RollBack back) {
      if (act.outcome() instanceof Outcome.RolledBack) {
        followRollBack(act, back);
      }
    } else if (act.isEnactment() && !act.plan().orElseThrow().isManual()) {
      PlanFiles files = act.plan().orElseThrow().files();
      held.keySet()
          .removeIf(
              slot -> act.reaches(slot.owner()) && slot.in(files).equals(slot.in(act.after())));
    } else if (!act.isAbort()) {
      for (Slot slot : act.editedSlots()) {
        at(slot).add(slot.in(act.before()));
        chronicle.plans().values().stream()
            .filter(it ->
                !it.plan().isManual()
                    && it.names().contains(slot.owner())
                    && it.plan().generation() > lastPlanned(slot))
            .forEach(it -> at(slot).add(slot.in(it.plan().files())));
      }
    }
  }

  private long lastPlanned(Slot slot) {
    return chronicle.edits(slot).stream()
        .flatMap(it -> it.plan().stream())
        .filter(it -> !it.isManual())
        .mapToLong(Act.Submitted::generation)
        .findFirst()
        .orElse(0);
  }

  private void followRollBack(Act act, Command.RollBack back) {
    List<Slot> restored = act.editedSlots();
    restored.forEach(slot -> at(slot).add(slot.in(act.before())));
    for (Chronicle.Sealed sealed : chronicle.plans().values()) {
      PlanFiles files = sealed.plan().files();
      boolean isRolledBack = act.plan().filter(it -> it.files().equals(files)).isPresent();
      for (Slot slot : sealed.slots()) {
        Optional<Stated> value = slot.in(files);
        if (back.covers(slot.type())
            && !value.equals(slot.in(act.after()))
            && (isRolledBack
                || restored.stream()
                    .anyMatch(it ->
                        it.type().equals(slot.type())
                            && Catalogue.isIn(it.owner(), Catalogue.zoneOf(slot.owner()))
                            && it.in(act.before()).equals(value)))) {
          at(slot).add(value);
        }
      }
    }
  }

  /// Judges a state at rest in which no freeze, guard or stage is in the way.
  void judgeArrival(View view, PlanFiles files) {
    for (View.Name name : view.names().values()) {
      for (RecordType type : files.differences(name)) {
        Slot slot = new Slot(name.owner(), type);
        if (!mayHold(slot, files) && !waitsForAddress(name, files)) {
          throw Property.UNDO.broken(
              "a value is held back that nobody has undone", slot, slot.in(files), name);
        }
      }
    }
  }

  /// The new names whose other record sets may wait for a rejected address. This judge knows only
  /// what may be held, so it cannot tell whether the store has rejected those too.
  List<DomainName> waitingForAddresses(View view, PlanFiles files) {
    return view.names().values().stream()
        .filter(name -> waitsForAddress(name, files) && files.differences(name).size() > 1)
        .map(View.Name::owner)
        .toList();
  }

  /// The other record sets of a new name must not hide the wildcard while an address is held.
  private boolean waitsForAddress(View.Name name, PlanFiles files) {
    return name.wanted().isEmpty()
        && Catalogue.isBelowWildcard(name.owner())
        && files.entries().containsKey(name.owner())
        && Catalogue.FAMILIES.stream()
            .map(family -> new Slot(name.owner(), family))
            .anyMatch(slot -> slot.in(files).isPresent() && mayHold(slot, files));
  }
}
