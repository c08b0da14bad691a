package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Bugs of the planner that the simulation must find.
final class PlannerBugs {
  private static final String PLANNER =
      "../store/agents/src/main/java/dev/holdfast/agents/planner/";
  private static final List<String> DRIFTS = List.of("as wanted or listed");

  private PlannerBugs() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
                "what a planner has proposed counts as live",
                DRIFTS,
                edit(
                    PLANNER + "Findings.java",
                    "if (!verdict.isSettled()) {",
                    "if (verdict.drift().isPresent()) {"))
            .from(3),
        Mutation.of(
                "a plan for a name that has left the files stays",
                DRIFTS,
                edit(PLANNER + "Planner.java", "withdrawals.add(generation);", ""))
            .from(17),
        Mutation.of(
                "a change by hand outlasts a change of the files",
                DRIFTS,
                edit(
                    PLANNER + "Reconciler.java",
                    "isSame(name, wish.beside(edit.planned()), edit.planned())",
                    "true"))
            .from(4),
        Mutation.of(
            "a planner undoes a change by hand",
            List.of("hand edits stay"),
            edit(
                PLANNER + "Reconciler.java",
                "isSame(name, wish.beside(edit.planned()), edit.planned())",
                "false")));
  }
}
