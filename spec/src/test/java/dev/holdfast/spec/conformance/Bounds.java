package dev.holdfast.spec.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// The bounds of one comparison, read from the constants of `State.tla` and `Commands.tla`.
///
/// @param generations the highest generation
/// @param history how many earlier contents an endpoint keeps by default
/// @param keeps the numbers of sealed plans that cleanup may keep
/// @param targets the external providers
/// @param overrides the most that may be granted
/// @param openPlans the most plans that may be open
/// @param sealedPlans the number of sealed plans from which opening another needs a cleanup
public record Bounds(
    Concern concern,
    SortedSet<String> endpoints,
    int generations,
    int history,
    SortedSet<Integer> keeps,
    SortedSet<String> targets,
    int overrides,
    int openPlans,
    int sealedPlans) {

  /// All generations.
  public IntStream drawn() {
    return IntStream.rangeClosed(1, generations);
  }

  /// What a rollback can go back to.
  public IntStream destinations() {
    return IntStream.concat(IntStream.of(SpecCommand.PREVIOUS), drawn());
  }

  /// All sets of endpoints.
  public List<SortedSet<String>> subsets() {
    List<SortedSet<String>> subsets = new ArrayList<>(List.of(new TreeSet<>()));
    for (String endpoint : endpoints) {
      for (SortedSet<String> without : List.copyOf(subsets)) {
        SortedSet<String> with = new TreeSet<>(without);
        with.add(endpoint);
        subsets.add(with);
      }
    }
    return subsets;
  }

  /// Whether `command` would draw a number in `state` that the model does not have.
  boolean areLeftBy(SpecCommand command, SpecState state) {
    return command.draws() && state.lastGeneration() == generations
        || command.action().startsWith("Grant") && state.overrides().last() == overrides;
  }
}
