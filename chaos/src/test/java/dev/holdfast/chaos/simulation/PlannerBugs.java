package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Bugs of the planner, and of the merge of its files with changes by hand, that the simulation
/// must find.
final class PlannerBugs {
  private static final String PLANNER =
      "../store/agents/src/main/java/dev/holdfast/agents/planner/";
  private static final String HAND_EDITS = Mutation.PROTOCOL + "endpoint/HandEdits.java";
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
                    "if (verdict.drift().isPresent()) {"),
                edit(
                    PLANNER + "FollowedZone.java",
                    "head.orElseThrow().doubtedAt() <= agreed.get().at",
                    "true"))
            .from(10),
        Mutation.of(
                "a plan for a name that has left the files stays",
                DRIFTS,
                edit(PLANNER + "Planner.java", "withdrawals.add(generation);", ""))
            .from(22),
        Mutation.of(
                "a change by hand outlasts a change of the files",
                DRIFTS,
                edit(HAND_EDITS, "files.isSameAs(edit.wanted())", "true"))
            .from(4),
        Mutation.of(
            "a planner undoes a change by hand",
            List.of("hand edits stay"),
            edit(HAND_EDITS, "intent.endsHandEdit() ||", "!intent.endsHandEdit() ||")));
  }
}
