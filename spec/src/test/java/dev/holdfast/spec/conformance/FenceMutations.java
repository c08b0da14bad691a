package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// No fence, or one with a gap.
final class FenceMutations {

  static final Mutation NO_FENCE =
      Mutation.of(
          "no fence",
          "EnactPlan",
          edit(
              "protocol/core/LiveWriter.java",
              "if (!Fence.passes(generation, name)) {",
              "if (generation == name.generation()) {"),
          edit("endpoint/Endpoint.java", "if (generation <= replaced) {", "if (generation < 0) {"),
          edit("zone/Zone.java", "if (generation <= above) {", "if (generation < 0) {"));

  private FenceMutations() {}

  static List<Mutation> all() {
    return List.of(
        NO_FENCE,
        Mutation.of(
            "no fence but the one in the write",
            "EnactPlan",
            edit(
                "protocol/core/LiveWriter.java",
                "if (!Fence.passes(generation, name)) {",
                "if (generation == name.generation()) {")),
        Mutation.of(
            "the live generation accepted again",
            "EnactPlan",
            edit(
                "protocol/core/LiveWriter.java",
                "if (!Fence.passes(generation, name)) {",
                "if (generation < name.generation()) {"),
            edit("protocol/core/LiveWriter.java", "Fence.isAlreadyLive(generation, name) || ", ""),
            edit(
                "endpoint/Endpoint.java",
                "if (generation <= replaced) {",
                "if (generation < replaced) {")),
        Mutation.of(
            "a retired endpoint forgotten, and its generation with it",
            "DeleteRecordSets",
            edit(
                "zone/Zone.java",
                "if (changes.size() == 1) {",
                """
                if (changes.getFirst().after().isRetired()) {
                  return endpoints.minus(changes.getFirst().owner());
                }
                if (changes.size() == 1) {\
                """)),
        Mutation.of(
            "a put under the generation drawn last",
            "PutRecordSets",
            edit(
                "protocol/core/DirectWrites.java",
                "State drawn = state.drawingGeneration();",
                "State drawn = state;")),
        Mutation.ofHistory(
            "a rollback under the generation drawn last",
            "RollBack",
            edit("protocol/undo/RollBackTransition.java", ".drawingGeneration();", ";")));
  }
}
