package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.LiveWriter;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameLookup;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// EnactPlan: proposes the endpoints of a sealed plan to a [LiveWriter], under the generation of
/// the plan.
public final class Enactment {

  private Enactment() {}

  public static Transition enactPlan(State state, Command.EnactPlan command, Change change) {
    Optional<Refusal> problem = OverrideUse.problem(state, command.overrides());
    if (problem.isPresent()) {
      return Transition.refused(state, problem.get());
    }
    return switch (PlanLookup.sealed(state, command.generation())) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) -> enact(state, plan, command, change);
      case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Transition.refused(state, refusal);
    };
  }

  private static Transition enact(
      State state, Plan.Sealed plan, Command.EnactPlan command, Change change) {
    Optional<Refusal> news = notAsReviewed(state, plan, command);
    if (news.isPresent()) {
      return Transition.refused(state, news.get());
    }
    LiveWriter writer =
        new LiveWriter(
                state,
                plan.generation(),
                change,
                OverrideUse.ofEnactment(state, command.overrides(), plan.generation()),
                command.mode())
            .enacting(plan);
    Predicate<DomainName> isMeant = command.wantedOnly() ? wanted(state, plan) : _ -> true;
    switch (command.scope()) {
      case Command.Scope.All() ->
          plan.contents()
              .endpoints()
              .forEach((owner, contents) -> {
                if (isMeant.test(owner)) {
                  writer.propose(owner, contents);
                }
              });
      case Command.Scope.Named(var endpoints) ->
          endpoints.stream().filter(isMeant).forEach(owner -> proposeFrom(plan, owner, writer));
    }
    LiveWriter.Result written = writer.conclude();
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    return new Transition(
        written.state(),
        new Outcome.PlanEnacted(
            plan.generation(), written.enacted(), written.alreadyLive(), written.refusals()),
        written.events());
  }

  /// Selects the endpoints that wait for the plan, and that no newer plan names.
  private static Predicate<DomainName> wanted(State state, Plan.Sealed plan) {
    NameLookup names = new NameLookup(state.zones());
    Coverage coverage = new Coverage(state.plans(), List.of(plan));
    return owner ->
        CleanUpTransitions.isWanted(coverage, plan, owner, names.at(owner).generation());
  }

  private static Optional<Refusal> notAsReviewed(
      State state, Plan.Sealed plan, Command.EnactPlan command) {
    if (command.reviewed().isEmpty()) {
      return Optional.empty();
    }
    Digest reviewed = command.reviewed().get();
    Digest now = ReviewDigest.digest(state, plan, command.scope());
    return now.equals(reviewed)
        ? Optional.empty()
        : Optional.of(new Refusal.NotAsReviewed(plan.generation(), reviewed, now));
  }

  private static void proposeFrom(Plan.Sealed plan, DomainName owner, LiveWriter writer) {
    RecordSets contents = plan.contents().endpoints().get(owner);
    if (contents == null) {
      writer.refuse(new Refusal.NotInPlan(owner, plan.generation()));
    } else {
      writer.propose(owner, contents);
    }
  }
}
