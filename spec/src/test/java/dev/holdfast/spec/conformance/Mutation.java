package dev.holdfast.spec.conformance;

import dev.holdfast.testing.mutation.Edit;
import java.nio.file.Path;
import java.util.List;

/// A bug in the state machine's source.
///
/// @param model under which the comparison finds it, or the script of a [Scenario]
/// @param command the action at which it finds it
record Mutation(String name, String model, String command, List<Edit> edits) {

  static final Path PROTOCOL =
      Path.of("..", "store", "protocol", "src", "main", "java", "dev", "holdfast");

  /// Needs two endpoints.
  static final String SMALL = "Commands_small";

  /// Needs three generations.
  static final String HISTORY = "Commands_small_history";

  static final String CLAIMS = "Commands_small_claims";
  static final String FREEZE = "Commands_small_freeze";
  static final String GUARDS = "Commands_small_guards";
  static final String LIMITS = "Commands_small_limits";
  static final String OVERRIDES = "Commands_small_overrides";

  /// All models, each small enough to be compared completely many times.
  static final List<String> SMALL_MODELS =
      List.of(SMALL, HISTORY, CLAIMS, FREEZE, GUARDS, LIMITS, OVERRIDES);

  static Mutation of(String name, String command, Edit... edits) {
    return new Mutation(name, SMALL, command, List.of(edits));
  }

  static Mutation ofHistory(String name, String command, Edit... edits) {
    return new Mutation(name, HISTORY, command, List.of(edits));
  }

  static Mutation in(String model, String name, String command, Edit... edits) {
    return new Mutation(name, model, command, List.of(edits));
  }

  /// @param file below `dev/holdfast`
  static Edit edit(String file, String original, String replacement) {
    return new Edit(PROTOCOL.resolve(file), original, replacement);
  }

  @Override
  public String toString() {
    return name;
  }
}
