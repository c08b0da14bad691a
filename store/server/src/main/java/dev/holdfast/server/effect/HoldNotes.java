package dev.holdfast.server.effect;

import dev.holdfast.access.Area;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The notes on what may change names after an act: marks of manual changes, rejections, freezes,
/// rollouts and waiting plans.
final class HoldNotes {
  private final AppliedCommand act;
  private final State before;
  private final State after;
  private final Notes notes;
  private final Reasons reasonsBefore;
  private final Reasons reasonsAfter;

  /// The names that the act has named or written, or whose plans it holds or lets go on.
  private final Set<DomainName> concerned = new LinkedHashSet<>();

  HoldNotes(AppliedCommand act, Notes notes) {
    this.act = act;
    this.before = act.before();
    this.after = act.after();
    this.notes = notes;
    this.reasonsBefore = new Reasons(before);
    this.reasonsAfter = new Reasons(after);
  }

  void add() {
    concerned.addAll(act.named());
    for (EndpointUpdate update : act.writtenUntil(after)) {
      // An ALIAS that only follows its target keeps its fence.
      if (update.after().live().fence() != update.before().generation()) {
        concerned.add(
            after
                .zones()
                .nameIn(update.before().zone().orElseThrow().name(), update.before().owner()));
      }
    }

    SortedMap<DomainName, ZoneChange.Edit> edited = new TreeMap<>();
    for (StateChange change : StateDelta.between(before, after).changes()) {
      if (change instanceof StateChange.RejectionsChanged rejections) {
        rejections.forEach((owner, _, _) -> concerned.add(owner));
      } else if (change instanceof ZoneChange.Edit edit && edit.before().rollOut().isPresent()) {
        edited.put(edit.before().name(), edit);
      }
    }
    edited.values().forEach(this::addRollOut);
    if (act.command() instanceof Command.Freeze freeze) {
      addFreeze(freeze.held());
    } else if (act.command() instanceof Command.Unfreeze(Command.Held held)) {
      addUnfreeze(held);
    }
    RollBackScope.of(act.command(), act.outcome(), after).ifPresent(this::addScope);

    NameLookup namesBefore = new NameLookup(before.zones());
    NameLookup namesAfter = new NameLookup(after.zones());
    // Most names were added in order, so one sort costs less than a sorted set.
    for (DomainName owner : concerned.stream().sorted().toList()) {
      NameState was = namesBefore.at(owner);
      NameState is = namesAfter.at(owner);
      // A plan that waited only matters if the act has moved the fence.
      boolean isFenceMoved = is.generation() != was.generation();
      List<Reason> earlier =
          isFenceMoved ? reasonsBefore.at(was) : reasonsBefore.apartFromPlans(was);
      List<Reason> later = isFenceMoved ? reasonsAfter.apartFromPlans(is) : reasonsAfter.at(is);
      List<Rejection> rejected = addRejections(owner, rejections(earlier), rejections(later));
      addMark(was, is, rejected);
      addFreezeAt(is, freezes(earlier), freezes(later));
      waitingPlan(after, is, later)
          .ifPresent(plan -> notes.add(Note.PLAN_WAITS, is.owner(), () -> "plan " + plan));
      // The note on a rejection covers the plan that it stops.
      waitingPlan(before, was, earlier)
          .filter(plan -> rejected.stream().noneMatch(it -> it.plan() == plan))
          .ifPresent(plan -> notes.add(Note.PLAN_OVERTAKEN, is.owner(), () -> "plan " + plan));
    }
  }

  private static List<Rejection> rejections(List<Reason> reasons) {
    for (Reason reason : reasons) {
      if (reason instanceof Reason.Rejected(var rejections)) {
        return rejections;
      }
    }
    return List.of();
  }

  private static List<Freeze> freezes(List<Reason> reasons) {
    List<Freeze> freezes = new ArrayList<>();
    for (Reason reason : reasons) {
      if (reason instanceof Reason.Frozen(var freeze)) {
        freezes.add(freeze);
      }
    }
    return freezes;
  }

  /// A plan that brings a rejected value does not count, because it never goes live by itself.
  private static Optional<Long> waitingPlan(State state, NameState name, List<Reason> reasons) {
    for (Reason reason : reasons) {
      if (reason instanceof Reason.WaitingPlan waiting
          && !isRejected(state, waiting, name, reasons)) {
        return Optional.of(waiting.plan().generation());
      }
    }
    return Optional.empty();
  }

  private static boolean isRejected(
      State state, Reason.WaitingPlan waiting, NameState name, List<Reason> reasons) {
    for (Reason reason : reasons) {
      if (reason instanceof Reason.Rejected) {
        return reason.holdOn(waiting.plan(), waiting.listedAs(), name, state.rules().format())
            == Reason.Hold.STOPS;
      }
    }
    return false;
  }

  private void addScope(RollBackScope scope) {
    scope.added().forEach(owner -> notes.add(Note.ADDED_BY_PLAN, owner));
    scope.changedAgain().forEach(owner -> notes.add(Note.CHANGED_AGAIN, owner));
    scope.unknown().forEach(owner -> notes.add(Note.AUTHOR_UNKNOWN, owner));
  }

  private void addRollOut(ZoneChange.Edit edit) {
    DomainName apex = edit.before().name();
    RollOut was = edit.before().rollOut().orElseThrow();
    RollOut is = edit.after().rollOut().orElseThrow();
    if (act.command() instanceof Command.RollBack) {
      new ZoneChange.RollOutChanged(edit.before(), edit.after())
          .forEachCopy((owner, _, _) -> {
            if (!concerned.contains(owner)) {
              notes.add(Note.NOT_IN_ABORT, owner);
            }
          });
    } else if (Traits.of(act.command(), before).work() instanceof Work.Direct) {
      new ZoneChange.RollOutChanged(edit.before(), edit.after())
          .forEachCopy((owner, _, _) -> notes.add(Note.LEFT_BY_ABORT, owner));
    }
    if (act.outcome() instanceof Outcome.RollOutMoved moved && was != is) {
      if (is.isAborted()) {
        notes.addForZone(Note.ZONE_HELD, apex, "");
        is.copies().keySet().forEach(owner -> notes.add(Note.ABORT_REFUSED, owner));
      } else if (was.isAborted() || moved.hasPassed()) {
        notes.addForZone(was.isAborted() ? Note.RESUMED : Note.STAGE_PASSED, apex, "");
      }
      reasonsAfter.awaitedIn(apex).forEach(concerned::add);
    } else if (is.isRunning() && is.stage().step() != was.stage().step()) {
      notes.addForZone(Note.ROLL_OUT_RESTARTS, apex, "");
      reasonsAfter.awaitedIn(apex).forEach(concerned::add);
    } else if (is.isAborted() && act.command() instanceof Command.GiveBack) {
      notes.addForZone(Note.ZONE_HELD, apex, "");
    }
  }

  private void addFreeze(Command.Held held) {
    switch (held) {
      case Command.Held.WholeStore() -> notes.addForStore(Note.FROZEN);
      case Command.Held.WholeZone(var apex) -> {
        notes.addForZone(Note.FROZEN, apex, "zone ");
        if (after.zones().find(apex).isEmpty()) {
          notes.addForZone(Note.NO_SUCH_ZONE, apex, "");
        }
      }
      case Command.Held.Endpoints(var names) -> names.forEach(this::addFrozenName);
    }
  }

  private void addFrozenName(DomainName owner) {
    notes.add(Note.FROZEN, owner);
    if (after.zones().find(owner).isPresent()) {
      notes.add(Note.ONLY_APEX, owner);
    } else if (after.zones().at(owner).wanted().isEmpty()) {
      notes.add(Note.NO_SUCH_NAME, owner);
    }
  }

  private void addUnfreeze(Command.Held held) {
    Freezes left = after.freezes();
    if (held instanceof Command.Held.WholeStore) {
      notes.addForStore(Note.UNFROZEN);
      left.zones().keySet().forEach(apex -> notes.addForZone(Note.STILL_FROZEN, apex, "zone "));
      concerned.addAll(left.endpoints().keySet());
      after.zones().apexes().stream().flatMap(reasonsAfter::awaitedIn).forEach(concerned::add);
    } else if (held instanceof Command.Held.WholeZone(var apex)) {
      notes.addForZone(Note.UNFROZEN, apex, "zone ");
      left.store().ifPresent(_ -> notes.addForStore(Note.STILL_FROZEN));
      left.endpoints().tailMap(apex, true).keySet().stream()
          .takeWhile(it -> it.isWithin(apex))
          .forEach(concerned::add);
      reasonsAfter.awaitedIn(apex).forEach(concerned::add);
    }
  }

  /// @return the rejections that the act has added at the name
  private List<Rejection> addRejections(DomainName owner, List<Rejection> was, List<Rejection> is) {
    List<Rejection> added =
        was.isEmpty() ? is : is.stream().filter(it -> !was.contains(it)).toList();
    addValues(Note.REJECTED, owner, added);
    if (!was.isEmpty()) {
      addValues(Note.REJECTION_ENDS, owner, was.stream().filter(it -> !is.contains(it)).toList());
      addValues(Note.STILL_REJECTED, owner, was.stream().filter(is::contains).toList());
    }
    return added;
  }

  private void addValues(Note note, DomainName owner, List<Rejection> rejections) {
    if (!rejections.isEmpty()) {
      notes.add(note, owner, () -> ReasonText.rejected(rejections));
    }
  }

  /// The note on a rejection covers its mark.
  private void addMark(NameState was, NameState is, List<Rejection> rejected) {
    if (is.provenance() instanceof Provenance.ByHand edit) {
      List<RecordType> marked =
          was.provenance() instanceof Provenance.ByHand earlier ? earlier.types() : List.of();
      notes.add(
          Note.HELD_BY_HAND,
          is.owner(),
          edit.types().stream()
              .filter(type ->
                  rejected.stream().noneMatch(it -> it.type().equals(type))
                      && !edit.wanted().isSameAt(type, is.wanted())
                      && !(marked.contains(type) && was.wanted().isSameAt(type, is.wanted())))
              .toList());
    } else if (is.provenance() instanceof Provenance.Planned
        && !(was.provenance() instanceof Provenance.Planned
            || was.provenance() instanceof Provenance.Unknown)) {
      notes.add(
          act.command() instanceof Command.GiveBack ? Note.GIVEN_BACK : Note.FOLLOWS_FILES,
          is.owner());
    }
  }

  private void addFreezeAt(NameState name, List<Freeze> earlier, List<Freeze> later) {
    DomainName owner = name.owner();
    Optional<Freeze> was = own(earlier);
    Optional<Freeze> is = own(later);
    if (was.isPresent() && is.isEmpty()) {
      notes.add(Note.UNFROZEN, owner);
    }
    if (is.isPresent() && !is.equals(was)) {
      notes.add(is.get().isOfRollBack() ? Note.FROZEN_FOR_PLANS : Note.FROZEN, owner);
    } else if (!later.isEmpty() && name.zone().isPresent()) {
      notes.add(
          Note.STILL_FROZEN,
          owner,
          () -> "against " + FreezeText.stops(later.stream().allMatch(Freeze::isOfRollBack)));
    }
  }

  private static Optional<Freeze> own(List<Freeze> nearestFirst) {
    return nearestFirst.isEmpty() || !(nearestFirst.getFirst().area() instanceof Area.Name)
        ? Optional.empty()
        : Optional.of(nearestFirst.getFirst());
  }
}
