package dev.holdfast.protocol.core;

import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// `EnactPlan` in `Holdfast.tla`: writes the names of a sealed plan, under the plan's generation.
///
/// A plan need not be the newest, and nothing asks what has become of earlier plans. The [Fence]
/// decides name by name, so a lost plan blocks no later one.
public final class Enactment {

  private Enactment() {}

  public static Transition enactPlan(State state, Command.EnactPlan command, EnactRules rules) {
    Optional<Refusal> refusal = refusalOfRequest(state, command, rules);
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    Plan.Sealed plan = plan(state, command);
    Optional<Refusal> ofScope = refusalOfScope(state, plan, command, rules);
    if (ofScope.isPresent()) {
      return Transition.refused(state, ofScope.get());
    }
    LiveWriter.Result written = write(state, plan, command, modeOf(plan, command), rules);
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    return new Transition(
        written.state(),
        new Outcome.PlanEnacted(
            command.generation(), written.enacted(), written.alreadyLive(), written.refusals()),
        written.events());
  }

  /// The reason to refuse the command before any of its names is looked at. Above all, the plan
  /// must be sealed and not yet cleaned up.
  public static Optional<Refusal> refusalOfRequest(
      State state, Command.EnactPlan command, EnactRules rules) {
    return rules
        .refusalOfOverrides()
        .or(() ->
            switch (PlanLookup.sealed(state, command.generation())) {
              case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) -> rules.refusalOfPlan(plan);
              case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Optional.of(refusal);
            });
  }

  /// The plan of a command that has no [#refusalOfRequest].
  public static Plan.Sealed plan(State state, Command.EnactPlan command) {
    return (Plan.Sealed) state.plans().find(command.generation()).orElseThrow();
  }

  /// The reason to refuse the command for the names that it selects. `IsWhole`: a waiting atomic
  /// plan is enacted at all its names, or not at all.
  public static Optional<Refusal> refusalOfScope(
      State state, Plan.Sealed plan, Command.EnactPlan command, EnactRules rules) {
    return plan.is(Atomicity.PENDING) && !selectsAll(state, plan, command)
        ? Optional.of(new Refusal.PartOfAtomicPlan(plan.generation()))
        : rules.refusalOfScope(plan);
  }

  private static boolean selectsAll(State state, Plan.Sealed plan, Command.EnactPlan command) {
    Set<DomainName> all = plan.contents().endpoints().keySet();
    if (command.scope() instanceof Command.Scope.Named(var named)
        && !Set.copyOf(named).containsAll(all)) {
      return false;
    }
    return !command.wantedOnly() || all.stream().allMatch(wanted(state, plan));
  }

  /// An atomic plan is written atomically, whatever its enactor asks for.
  public static Command.Mode modeOf(Plan.Sealed plan, Command.EnactPlan command) {
    return plan.isAtomic() ? Command.Mode.ATOMIC : command.mode();
  }

  /// Passes the selected names of the plan to a [LiveWriter]. One attempt is enough, unless
  /// [EnactRules.Order#needsRepeat] asks for another.
  ///
  /// @param mode replaces that of `command`
  public static LiveWriter.Result write(
      State state,
      Plan.Sealed plan,
      Command.EnactPlan command,
      Command.Mode mode,
      EnactRules rules) {
    EnactRules.Order order = rules.order(plan);
    LiveWriter.Result written;
    do {
      LiveWriter writer = new LiveWriter(state, plan.generation(), mode, rules.ofWrite(plan, mode));
      new Attempt(plan, rules, order, writer).writeSelected(state, command);
      written = writer.conclude();
    } while (!written.refused() && order.needsRepeat(written));
    return written;
  }

  /// Selects the names that wait for the plan, and that no newer plan has. An enactor asks for this
  /// to spare names a value that would be replaced at once; safety does not depend on it.
  private static Predicate<DomainName> wanted(State state, Plan.Sealed plan) {
    NameLookup names = new NameLookup(state.zones());
    Coverage coverage = new Coverage(state.plans(), List.of(plan));
    return owner -> isWanted(coverage, plan, owner, names.at(owner).generation());
  }

  /// Whether an enactor still has to make this plan live at `owner`.
  ///
  /// @param live the fence of that name
  public static boolean isWanted(Coverage coverage, Plan.Sealed plan, DomainName owner, long live) {
    return live < plan.generation() && !coverage.coveredAfter(plan.generation(), owner);
  }

  /// One pass over the names of a command.
  private record Attempt(
      Plan.Sealed plan, EnactRules rules, EnactRules.Order order, LiveWriter writer) {

    void writeSelected(State state, Command.EnactPlan command) {
      NameLookup names = new NameLookup(state.zones());
      Predicate<DomainName> isSelected = command.wantedOnly() ? wanted(state, plan) : _ -> true;
      switch (command.scope()) {
        case Command.Scope.All() ->
            plan.contents()
                .endpoints()
                .forEach((owner, contents) -> {
                  if (isSelected.test(owner)) {
                    writeOrPostpone(owner, contents, names.at(owner));
                  }
                });
        case Command.Scope.Named(var owners) -> {
          for (DomainName owner : owners) {
            if (!isSelected.test(owner)) {
              continue;
            }
            RecordSets contents = plan.contents().endpoints().get(owner);
            if (contents == null) {
              writer.refuse(new Refusal.NotInPlan(owner, plan.generation()));
            } else {
              writeOrPostpone(owner, contents, names.at(owner));
            }
          }
        }
      }
      order.writePostponed(
          writer, (owner, name) -> write(owner, plan.contents().endpoints().get(owner), name));
    }

    private void writeOrPostpone(DomainName owner, RecordSets contents, NameState name) {
      if (!order.postpones(owner, name, writer)) {
        write(owner, contents, name);
      }
    }

    private void write(DomainName owner, RecordSets contents, NameState name) {
      Optional<Edit> edit = rules.edit(plan, owner, contents, name);
      if (edit.isPresent()) {
        writer.write(name, edit.get());
      } else if (Fence.passes(plan.generation(), name)) {
        writer.refuse(
            new Refusal.CnameNotAlone(
                name.owner(), "a CNAME must be alone, and the plan keeps other record sets"));
      } else {
        // The plan is stale or already live here, and the writer reports which.
        writer.write(name, Edit.of(name, name.wanted()));
      }
    }
  }
}
