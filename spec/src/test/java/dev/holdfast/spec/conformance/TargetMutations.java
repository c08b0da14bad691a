package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Wrong handling of external providers' reports.
final class TargetMutations {

  private TargetMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            Mutation.CLAIMS,
            "a report that is late believed",
            "ReportEnactment",
            edit(
                "protocol/plans/TargetTransitions.java",
                "return plan.generation() >= held",
                "return held >= 0"),
            edit(
                "outside/ExternalProvider.java",
                "if (report.generation() <= before) {",
                "if (report.generation() == before) {")),
        Mutation.in(
            Mutation.CLAIMS,
            "a report of endpoints that the plan does not name",
            "ReportEnactment",
            edit(
                "protocol/plans/TargetTransitions.java",
                "if (!plan.contents().covers(owner)) {",
                "if (plan == null) {")),
        Mutation.in(
            Mutation.CLAIMS,
            "a claim of a plan that is not sealed",
            "ClaimEnactment",
            edit(
                "protocol/plans/TargetTransitions.java",
                "case PlanLookup.Found<Plan.Sealed> _ -> claim(state, command, change);",
                """
                case PlanLookup.Found<Plan.Sealed> _ -> claim(state, command, change);
                case PlanLookup.Missing<Plan.Sealed> _
                    when state.plans().find(command.generation()).isPresent() ->
                    claim(state, command, change);
                """)),
        Mutation.in(
            Mutation.CLAIMS,
            "a claim that is not written down",
            "ClaimEnactment",
            edit(
                "outside/ExternalProvider.java",
                "return new ExternalProvider(name, claims.plus(generation, claim), holds, heldAt);",
                "return new ExternalProvider(name, claims, holds, heldAt);")),
        Mutation.in(
            Mutation.CLAIMS,
            "a target that is not forgotten",
            "ForgetTarget",
            edit(
                "protocol/plans/TargetTransitions.java",
                "state.with(state.targets().without(command.target())),",
                "state,")));
  }
}
