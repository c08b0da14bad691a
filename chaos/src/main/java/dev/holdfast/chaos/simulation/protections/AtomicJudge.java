package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// The edits of an atomic plan go live together or not at all, by that plan or by any other from
/// the files. That ends when somebody edits one of its names, in the files or in the store, or
/// gives the plan up. Failovers are no edits.
final class AtomicJudge {

  /// @param edits the record sets that the plan would have changed when it was sealed
  private record Waiting(Chronicle.Sealed sealed, List<Slot> edits) {
    PlanFiles files() {
      return sealed.plan().files();
    }
  }

  private final World world;
  private final Chronicle chronicle;
  private final SortedMap<Long, Waiting> waiting = new TreeMap<>();

  AtomicJudge(World world, Chronicle chronicle) {
    this.world = world;
    this.chronicle = chronicle;
  }

  void published(PlanFiles files) {
    waiting
        .values()
        .removeIf(plan ->
            plan.sealed.names().stream()
                .anyMatch(owner ->
                    !Objects.equals(
                        files.entries().get(owner), plan.files().entries().get(owner))));
    waiting.values().forEach(_ -> world.count(Situation.COMMIT_BESIDE_ATOMIC_PLAN));
  }

  /// A restore deletes all plans.
  void restored() {
    waiting.clear();
  }

  void countWaiting() {
    waiting
        .values()
        .forEach(plan -> plan.edits.forEach(_ -> world.count(Situation.ATOMIC_EDIT_WAITED)));
  }

  /// Call it after the [Chronicle] has followed the command.
  void judge(Act act, String caller, State after) {
    if (act.outcome() instanceof Outcome.PlanSealed && act.isAtomic()) {
      Chronicle.Sealed sealed = chronicle.plans().get(act.plan().orElseThrow().generation());
      List<Slot> edits =
          sealed.slots().stream()
              .filter(slot -> !slot.in(sealed.plan().files()).equals(slot.in(act.after())))
              .filter(slot -> !staysInForce(after, sealed.plan().generation(), slot))
              .toList();
      waiting.put(sealed.plan().generation(), new Waiting(sealed, edits));
    } else if (act.command() instanceof Command.AbandonPlan(long generation)
        && caller.equals(Commands.CALLER)) {
      waiting.remove(generation);
    } else if (act.isEnactment() && !act.plan().orElseThrow().isManual()) {
      waiting.values().removeIf(plan -> goesLive(act, plan));
    } else if (!(act.command() instanceof Command.Refresh)) {
      waiting
          .values()
          .removeIf(plan -> act.written().stream().anyMatch(plan.sealed.names()::contains));
    }
  }

  /// Manual changes and rollbacks stay in force in an atomic plan too, so it may list a value that
  /// it would not bring. [HoldJudge] checks that nothing else is kept out in this way.
  private static boolean staysInForce(State state, long generation, Slot slot) {
    Plan.Sealed plan = (Plan.Sealed) state.plans().find(generation).orElseThrow();
    return PlannedChange.reader(state, plan)
        .apply(slot.owner())
        .after()
        .isSameAt(slot.type(), state.zones().at(slot.owner()).wanted());
  }

  private boolean goesLive(Act act, Waiting plan) {
    List<Slot> brought =
        act.editedSlots().stream()
            .filter(slot ->
                plan.edits.contains(slot) && slot.in(act.after()).equals(slot.in(plan.files())))
            .toList();
    if (brought.isEmpty()) {
      return false;
    }
    List<Slot> missing =
        plan.edits.stream()
            .filter(slot ->
                !act.reaches(slot.owner()) && !slot.in(act.after()).equals(slot.in(plan.files())))
            .toList();
    if (!missing.isEmpty()) {
      throw Property.ATOMICITY.broken(
          "a part of an atomic plan goes live",
          "plan " + plan.sealed.plan().generation(),
          brought,
          "without " + missing);
    }
    world.count(Situation.ATOMIC_PLAN_APPLIED);
    return true;
  }
}
