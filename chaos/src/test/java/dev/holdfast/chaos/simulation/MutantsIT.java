package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.Rotation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The simulation must find each bug within a few seeds, as a breach of the right promise. The
/// small size has a fifth of the bugs, which [Rotation] selects by the commit. [MutationsTest]
/// checks that all fit their sources.
@ExtendWith({QuietAgents.class, Rotation.class})
@Tag("long")
class MutantsIT {

  /// The search stops at the first seed that finds the bug. Any change of the product can move that
  /// seed, so the limit is far above what the rarest bug needs.
  private static final long SEEDS = 1_000;

  static List<Mutation> mutations() {
    return sized(Stream.of(Mutations.all(), FoundFaults.all(), PlannerBugs.all()));
  }

  static List<Mutation> ofProtections() {
    return sized(
        Stream.of(
            ProtectionBugs.all(),
            FailOverBugs.all(),
            UndoBugs.all(),
            ResolverBugs.all(),
            SnapshotBugs.ofProtections(),
            FollowerBugs.all()));
  }

  static List<Mutation> scripted() {
    return sized(
        Stream.of(
            ScriptedBugs.all(),
            FailOverBugs.scripted(),
            UndoBugs.scripted(),
            SourceBugs.scripted()));
  }

  static List<Mutation> ofSources() {
    return sized(Stream.of(SourceBugs.all(), SnapshotBugs.ofSources()));
  }

  static List<Mutation> ofPrograms() {
    return sized(Stream.of(ProgramBugs.all(), SnapshotBugs.ofPrograms()));
  }

  static List<Mutation> ofPlans() {
    return sized(Stream.of(PlanBugs.all()));
  }

  private static List<Mutation> sized(Stream<List<Mutation>> lists) {
    return Rotation.select(lists.flatMap(List::stream).toList());
  }

  @ParameterizedTest
  @MethodSource("mutations")
  void findsEveryBugByTheRightBrokenPromise(Mutation mutation, @TempDir Path directory)
      throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.hunt(mutation.firstSeed(), SEEDS));
    }
  }

  @ParameterizedTest
  @MethodSource("ofProtections")
  void findsEachMissingRuleOfTheProtections(Mutation mutation, @TempDir Path directory)
      throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.huntInProtections(mutation.firstSeed(), SEEDS));
    }
  }

  @ParameterizedTest
  @MethodSource("scripted")
  void eachScriptFindsItsBug(Mutation mutation, @TempDir Path directory) throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.play(mutation.name()));
    }
  }

  @ParameterizedTest
  @MethodSource("ofSources")
  void findsEachMissingRuleOfTheSources(Mutation mutation, @TempDir Path directory)
      throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.huntInSources(mutation.firstSeed(), SEEDS));
    }
  }

  @ParameterizedTest
  @MethodSource("ofPrograms")
  void findsEachMissingRuleForPrograms(Mutation mutation, @TempDir Path directory)
      throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.huntInPrograms(mutation.firstSeed(), SEEDS));
    }
  }

  @ParameterizedTest
  @MethodSource("ofPlans")
  void findsEachMissingRuleOfPlans(Mutation mutation, @TempDir Path directory) throws IOException {
    try (Mutant mutant = Mutant.of(mutation, directory)) {
      assertFound(mutation, mutant.huntInPlans(mutation.firstSeed(), SEEDS));
    }
  }

  private static void assertFound(Mutation mutation, String found) {

    // If this seed is later than the mutation's first one, pass it to Mutation#from.
    System.out.println(mutation + " -> " + found.replace(System.lineSeparator(), ", "));
    assertThat(found.lines().findFirst())
        .as("what is found of '%s': %s", mutation, found)
        .hasValueSatisfying(promise -> assertThat(mutation.promises()).contains(promise));
  }

  @Test
  void describesAFailureWithTheCommandThatRepeatsIt(@TempDir Path directory) throws IOException {
    try (Mutant mutant = Mutant.of(Mutations.NO_FENCE, directory)) {
      long seed = Long.parseLong(mutant.hunt(1, SEEDS).lines().toList().get(1).substring(5));

      String story = mutant.describe(seed);

      System.out.println(story);
      assertThat(story)
          .contains("Seed " + seed, "forward only", "EnactPlan of plan")
          .contains("Again: holdfast chaos simulate --seed " + seed);
    }
  }
}
