package dev.holdfast.chaos.simulation;

import dev.holdfast.testing.mutation.Edit;
import java.nio.file.Path;
import java.util.List;

/// A bug in the product or in the simulated cluster.
///
/// @param promises that may be reported as broken; which one comes first depends on the run
/// @param firstSeed where to begin
record Mutation(String name, List<String> promises, List<Edit> edits, long firstSeed) {

  static final String PROTOCOL = "../store/protocol/src/main/java/dev/holdfast/";
  static final String CODEC = "../store/replica/src/main/java/dev/holdfast/replica/codec/";
  static final String SIMULATION = "src/main/java/dev/holdfast/chaos/simulation/";

  static Mutation of(String name, List<String> promises, Edit... edits) {
    return new Mutation(name, promises, List.of(edits), 1);
  }

  /// Starts the search at a seed that is known to find the bug.
  Mutation from(long seed) {
    return new Mutation(name, promises, edits, seed);
  }

  /// @param file relative to the module's directory
  static Edit edit(String file, String original, String replacement) {
    return new Edit(Path.of(file), original, replacement);
  }

  @Override
  public String toString() {
    return name;
  }
}
