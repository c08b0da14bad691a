package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.outside.Claim;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// ClaimEnactment, ReportEnactment, ForgetTarget.
///
/// Claims and reports only protect plans from cleanup. A target has its own fence, so a late, lost
/// or wrong report never changes an answer.
public final class TargetTransitions {

  private TargetTransitions() {}

  public static Transition claimEnactment(
      State state, Command.ClaimEnactment command, Change change) {
    return switch (PlanLookup.sealed(state, command.generation())) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) when plan.is(Atomicity.PENDING) ->
          notLive(state, plan);
      case PlanLookup.Found<Plan.Sealed> _ -> claim(state, command, change);
      case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Transition.refused(state, refusal);
    };
  }

  /// A provider must not get an atomic plan that the store may still refuse or abandon.
  private static Transition notLive(State state, Plan.Sealed plan) {
    return Transition.refused(state, new Refusal.PartOfAtomicPlan(plan.generation()));
  }

  private static Transition claim(State state, Command.ClaimEnactment command, Change change) {
    Targets targets = counted(state);
    ExternalProvider target =
        targets.find(command.target()).orElseGet(() -> ExternalProvider.unknown(command.target()));
    Instant expiresAt = state.clock().plus(command.validFor());
    ExternalProvider claimed = target.with(command.generation(), new Claim(expiresAt, change));
    Targets after = targets.with(claimed);
    return Limit.TARGETS
        .check(state, after.all().size(), Refusal.TooManyTargets::new)
        .or(() -> Limit.CLAIMS.check(state, after.claims(), Refusal.TooManyClaims::new))
        .map(refusal -> Transition.refused(state, refusal))
        .orElseGet(() ->
            Transition.of(
                state.with(after),
                new Outcome.EnactmentClaimed(command.target(), command.generation(), expiresAt)));
  }

  /// The targets with the claims that count against the limit. Where it is reached, expired claims
  /// are deleted, so that no cleanup is needed first.
  private static Targets counted(State state) {
    Targets targets = state.targets();
    return state.has(Feature.SIZE_LIMITS) && targets.claims() >= state.most(Limit.CLAIMS)
        ? targets.forgettingExpired(state.clock())
        : targets;
  }

  public static Transition reportEnactment(
      State state, Command.ReportEnactment command, Change change) {
    return switch (PlanLookup.sealed(state, command.generation())) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) when plan.is(Atomicity.PENDING) ->
          notLive(state, plan);
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) -> report(state, plan, command, change);
      case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Transition.refused(state, refusal);
    };
  }

  /// Each endpoint has its own verdict.
  private static Transition report(
      State state, Plan.Sealed plan, Command.ReportEnactment command, Change change) {
    Targets targets = state.targets();
    ExternalProvider target =
        targets.find(command.target()).orElseGet(() -> ExternalProvider.unknown(command.target()));
    Report report = new Report(plan.generation(), change);
    List<Refusal> refusals = new ArrayList<>();
    int reported = 0;
    int alreadyReported = 0;
    for (DomainName owner : command.endpoints()) {
      Optional<Refusal> problem = problem(target, plan, owner);
      if (problem.isPresent()) {
        refusals.add(problem.get());
      } else if (target.generationAt(owner) == plan.generation()) {
        alreadyReported++;
      } else {
        target = target.with(owner, report);
        reported++;
      }
    }
    Outcome outcome =
        new Outcome.EnactmentReported(
            command.target(), plan.generation(), reported, alreadyReported, refusals);
    if (reported == 0) {
      return Transition.of(state, outcome);
    }
    Targets after = targets.with(target);
    return Limit.TARGETS
        .check(state, after.all().size(), Refusal.TooManyTargets::new)
        .or(() -> Limit.REPORTS.check(state, after.reports(), Refusal.TooManyReports::new))
        .map(refusal -> Transition.refused(state, refusal))
        .orElseGet(() -> Transition.of(state.with(after), outcome));
  }

  private static Optional<Refusal> problem(
      ExternalProvider target, Plan.Sealed plan, DomainName owner) {
    if (!plan.contents().covers(owner)) {
      return Optional.of(new Refusal.NotInPlan(owner, plan.generation()));
    }
    long held = target.generationAt(owner);
    return plan.generation() >= held
        ? Optional.empty()
        : Optional.of(new Refusal.StaleReport(owner, held, plan.generation()));
  }

  public static Transition forgetTarget(State state, Command.ForgetTarget command) {
    if (state.targets().find(command.target()).isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchTarget(command.target()));
    }
    return Transition.of(
        state.with(state.targets().without(command.target())),
        new Outcome.TargetForgotten(command.target()));
  }
}
