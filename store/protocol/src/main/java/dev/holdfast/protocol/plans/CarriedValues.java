package dev.holdfast.protocol.plans;

import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.util.List;

/// Finds the plans whose contents a rollback may still need. The golden script
/// `undo-after-cleanup.txt` shows the rules.
///
/// A planner repeats a value in each later plan until it is live. Suppose that plan 3 has a wrong
/// address for a frozen name, and ten other commits follow. No enactor needs plan 3 any more. But
/// if cleanup deleted it, its rollback could not reject the address, and plan 13 would bring it
/// after the unfreeze.
///
/// Only the first plan with such a value stays, so a name that waits keeps one more plan, and not
/// all later ones. That plan stays for a week at most, and [PlanQuota] deletes it at a limit.
final class CarriedValues {
  private static final Duration MAX_AGE = Duration.ofDays(7);

  private final Plan.Sealed plan;
  private final PlanEdits edits;

  /// The older plans from other files. A repeat from the same files stays too, because an operator
  /// may know the change only by its number.
  private final List<Plan.Sealed> earlier;

  private final List<Plan.Sealed> later;

  private CarriedValues(State state, Plan.Sealed plan) {
    List<Plan.Sealed> all =
        state.plans().sealedNewestFirst().stream().filter(CarriedValues::isOfSource).toList();
    this.plan = plan;
    this.edits = PlanEdits.alone(state, plan);
    this.earlier =
        all.stream()
            .filter(it -> it.generation() < plan.generation() && !PlanEdits.haveSameFiles(it, plan))
            .toList();
    this.later = all.stream().filter(it -> it.generation() > plan.generation()).toList();
  }

  /// Whether the plan is the first with a value that is still to come.
  static boolean beginIn(State state, Plan.Sealed plan) {
    return state.has(Feature.CARRIED_VALUES)
        && isOfSource(plan)
        && plan.sealed().at().plus(MAX_AGE).isAfter(state.clock())
        && new CarriedValues(state, plan).exist();
  }

  private static boolean isOfSource(Plan.Sealed plan) {
    return plan.origin().sourceFiles().isPresent();
  }

  private boolean exist() {
    return edits
        .names()
        .filter(name -> name.generation() != plan.generation())
        // A name at a zone cut can have another key than the plan has for it.
        .filter(name -> plan.contents().covers(name.owner()))
        .anyMatch(name ->
            stated(plan, name).differing(name.wanted()).stream()
                .anyMatch(type -> isFirst(name, type) && isToCome(name, type)));
  }

  private boolean isFirst(NameState name, RecordType type) {
    return earlier.stream().noneMatch(it -> waitsAt(name, it) && hasSameValue(it, name, type));
  }

  /// If no later plan waits, a put or an abort has overtaken the value, and a planner will repeat
  /// it.
  private boolean isToCome(NameState name, RecordType type) {
    List<Plan.Sealed> waiting = later.stream().filter(it -> waitsAt(name, it)).toList();
    return (waiting.isEmpty() || waiting.stream().anyMatch(it -> hasSameValue(it, name, type)))
        && edits.unreached(name).containsKey(type);
  }

  private boolean hasSameValue(Plan.Sealed other, NameState name, RecordType type) {
    return stated(other, name).isSameAt(type, stated(plan, name));
  }

  private static boolean waitsAt(NameState name, Plan.Sealed plan) {
    return Fence.passes(plan.generation(), name) && plan.contents().covers(name.owner());
  }

  private static Wanted stated(Plan.Sealed plan, NameState name) {
    return plan.contents().wanted(name.owner());
  }
}
