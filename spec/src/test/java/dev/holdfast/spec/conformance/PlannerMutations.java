package dev.holdfast.spec.conformance;

import dev.holdfast.testing.mutation.Edit;
import java.nio.file.Path;
import java.util.List;

/// The bugs in the planner's decisions that the comparison with `Reconcile.tla` must find.
final class PlannerMutations {

  private static final Path RECONCILER =
      Path.of("../store/agents/src/main/java/dev/holdfast/agents/planner/Reconciler.java");

  private PlannerMutations() {}

  static List<Mutation> all() {
    return List.of(
        of(
            "a planner that ignores waiting plans",
            "SealPlan",
            "name.waiting().map(plan -> !brings(plan, name, desired, wanted)).orElse(!isLive)",
            "!isLive"),
        of(
            "a planner that withdraws no plan",
            "ReadFiles",
            "new Action.Withdraw(plan.generation())",
            "await(plan).action()"),
        of(
            "a mark that stays when the files adopt the hand edit",
            "Put",
            "!endsEdit && !isInDoubt(name)",
            "!isInDoubt(name)"));
  }

  private static Mutation of(String name, String command, String original, String replacement) {
    return Mutation.in(
        "Reconcile_commands", name, command, new Edit(RECONCILER, original, replacement));
  }
}
