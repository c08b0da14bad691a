package dev.holdfast.protocol.write;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.selection.Answers;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// How a plan differs from what is live at one name, whether or not it may go live there. It
/// compares what a write would store, so records that the nodes make themselves are no difference.
///
/// @param changesPools whether the definition changes, or the pools of an earlier release do
/// @param widensPools whether that change counts for the guard of the zone
/// @param after what the name would want, with the answer that the present facts would give it
public record PlannedChange(
    boolean changesRecords, boolean changesPools, boolean widensPools, Wanted after) {
  /// Compares the names of a plan, as the plan lists them, with one state.
  public static Function<DomainName, PlannedChange> reader(State state, Plan.Sealed plan) {
    NextEndpoint next = nextEndpoint(state, plan);
    return owner -> {
      NameState name = state.zones().at(owner);
      return of(next, name, edit(state, plan, owner, name));
    };
  }

  /// Tests whether the result of [#reader] is not empty, for a name as the plan lists it and its
  /// state. Another definition is a change whatever its answer would be, so no answer is selected
  /// for such a name.
  public static BiPredicate<DomainName, NameState> exists(State state, Plan.Sealed plan) {
    NextEndpoint next = nextEndpoint(state, plan);
    return (owner, name) -> {
      Edit edit = edit(state, plan, owner, name);
      // The drift must list a name at which only a rejection keeps the plan from a change.
      return !next.allowed(name, edit).equals(edit)
          || !edit.wanted().definition().equals(name.definition())
          || !of(next, name, edit).isEmpty();
    };
  }

  private static NextEndpoint nextEndpoint(State state, Plan.Sealed plan) {
    // A generation above all others passes every fence.
    State drawn = state.drawingGeneration();
    return new NextEndpoint(drawn, Writer.of(plan), drawn.lastGeneration(), plan.opened());
  }

  private static PlannedChange of(NextEndpoint next, NameState name, Edit edit) {
    Wanted after =
        name.zone().isPresent()
            ? next.propose(name, edit).update().after().live().wanted()
            : edit.wanted();
    boolean redefines = !after.definition().equals(name.definition());
    return new PlannedChange(
        !after.contents().equals(name.wanted().contents()),
        redefines || !edit.pools().equals(name.pools()),
        name.endpoint().isPresent()
            && (redefines && !ChangeKind.isFirstDefinition(name, after)
                || name.pools().widens(edit.pools())),
        after);
  }

  private static Edit edit(State state, Plan.Sealed plan, DomainName owner, NameState name) {
    return PlanMerge.edit(
            plan, owner, plan.contents().endpoints().get(owner), name, state.rules().format())
        .orElseGet(() -> new Edit(plan.contents().wanted(owner)));
  }

  /// Finds the checks for which an endpoint of a plan would wait, because they have no result yet.
  public static Function<Command.Desired, List<HealthCheck>> uncheckedIn(State state) {
    Answers answers = new Answers(state);
    return next ->
        answers.unchecked(
            state.zones().at(next.owner()), next.intent().orElse(Intent.NONE).definition());
  }

  public boolean isEmpty() {
    return !changesRecords && !changesPools;
  }
}
