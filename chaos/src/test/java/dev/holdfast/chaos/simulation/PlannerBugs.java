package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Bugs in the merge of a planner's files with manual changes that the simulation must find.
final class PlannerBugs {

  private static final String HAND_EDITS = Mutation.PROTOCOL + "endpoint/ManualChanges.java";
  private static final List<String> DRIFTS = List.of("as wanted or listed");

  private PlannerBugs() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
                "a manual change outlasts a change of the files",
                DRIFTS,
                edit(HAND_EDITS, "if (changed.isEmpty()) {", "if (changed != null) {"))
            .from(4),
        Mutation.of(
            "a planner undoes a manual change",
            List.of("hand edits stay"),
            edit(HAND_EDITS, "intent.endsHandEdit() ||", "!intent.endsHandEdit() ||")));
  }
}
