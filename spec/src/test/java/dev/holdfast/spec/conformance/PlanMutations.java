package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Plans that are written, sealed or enacted wrongly, and requests that are applied twice.
final class PlanMutations {

  private PlanMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
            "an open plan enacted",
            "EnactPlan",
            edit(
                "protocol/core/Enactment.java",
                "if (refusal.isPresent()) {",
                "if (refusal.isPresent() && !(refusal.get() instanceof Refusal.PlanNotSealed)) {"),
            edit(
                "protocol/core/Enactment.java",
                "return (Plan.Sealed) state",
                """
                if (state.plans().find(command.generation()).get() instanceof Plan.Open open) {
                  return new Plan.Sealed(open.generation(), open.opened(), open.opened(), open.contents(), Optional.empty());
                }
                return (Plan.Sealed) state\
                """)),
        Mutation.of(
            "record sets staged into a sealed plan",
            "StageRecordSets",
            edit(
                "protocol/plans/PlanChunks.java",
                """
                    return switch (PlanLookup.open(state, command.generation())) {
                      case PlanLookup.Found<Plan.Open>(Plan.Open plan) -> stage(state, plan, command, change);
                """,
                """
                    if (state.plans().find(command.generation()).orElse(null)
                        instanceof Plan.Sealed sealed) {
                      return stage(
                          state,
                          new Plan.Open(sealed.generation(), sealed.opened(), command.chunk(), sealed.opened().at(), sealed.contents(), Optional.empty()),
                          command,
                          change);
                    }
                    return switch (PlanLookup.open(state, command.generation())) {
                      case PlanLookup.Found<Plan.Open>(Plan.Open plan) -> stage(state, plan, command, change);
                """)),
        Mutation.of(
            "an empty plan sealed",
            "SealPlan",
            edit(
                "protocol/core/Planning.java",
                "if (plan.contents().endpoints().isEmpty()) {",
                "if (plan.contents().endpoints() == null) {")),
        Mutation.of(
            "an endpoint staged twice, the later contents winning",
            "StageRecordSets",
            edit(
                "protocol/plans/PlanChunks.java",
                "if (twice || plan.contents().covers(desired.owner())) {",
                "if (staged == null) {")),
        Mutation.of(
            "a chunk lost on the way not noticed",
            "StageRecordSets",
            edit(
                "protocol/plans/PlanChunks.java",
                "if (command.chunk() > plan.chunks()) {",
                "if (command.chunk() > plan.chunks() + 1) {")),
        Mutation.of(
            "a repeated chunk not known again",
            "StageRecordSets",
            edit(
                "protocol/plans/PlanChunks.java",
                "if (command.chunk() < plan.chunks()) {",
                "if (command.chunk() < 0) {")),
        Mutation.of(
            "a plan sealed whatever its digest",
            "SealPlan",
            edit(
                "protocol/core/Planning.java",
                "if (!plan.digest().equals(command.digest())) {",
                "if (plan.digest() == null) {")),
        Mutation.of(
            "a plan sealed whatever its counts",
            "SealPlan",
            edit(
                "protocol/core/Planning.java",
                "if (command.endpoints() != endpoints || command.recordSets() != recordSets) {",
                "if (command.endpoints() != endpoints) {")),
        Mutation.of(
            "an atomic plan enacted in part",
            "EnactPlan",
            edit(
                "protocol/core/Enactment.java",
                "modeOf(plan, command)",
                "Command.Mode.INDEPENDENT")),
        Mutation.of(
            "an independent plan held up by one endpoint",
            "EnactPlan",
            edit("protocol/core/Enactment.java", "modeOf(plan, command)", "Command.Mode.ATOMIC")),
        Mutation.of(
            "a plan enacted whatever was reviewed",
            "EnactPlan",
            edit(
                "protocol/plans/EnactRuleList.java",
                "return now.equals(reviewed)",
                "return now != null")),
        Mutation.of(
            "a request that arrives twice carried out twice",
            "OpenPlan",
            edit(
                "protocol/Protocol.java",
                "if (earlier.isPresent()) {",
                "if (earlier.isPresent() && state.revision() < 0) {")));
  }
}
