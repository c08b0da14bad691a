package dev.holdfast.spec.conformance;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Tests the comparison itself: it must find a missing or changed rule in the state machine, and
/// accept one that only looks different.
@Tag("long")
class MutationIT {

  private static final Path REPORT = Path.of("target", "mutations.txt");

  @TempDir private Path folder;

  @TestFactory
  Stream<DynamicTest> findsEveryMutation() throws IOException {
    Map<String, Specification> specs =
        Mutations.all().stream()
            .map(Mutation::model)
            .distinct()
            .collect(toMap(Function.identity(), Specification::load));
    Files.deleteIfExists(REPORT);
    return Mutations.all().stream()
        .map(mutation ->
            DynamicTest.dynamicTest(
                mutation.name(), () -> finds(mutation, specs.get(mutation.model()))));
  }

  private void finds(Mutation mutation, Specification spec) throws IOException {
    try (Mutant mutant = Mutant.of(mutation, Files.createTempDirectory(folder, "mutant"))) {
      Optional<Disagreement> disagreement = Comparison.of(spec, mutant::machine).disagreement();
      assertThat(disagreement).as("a disagreement because of: %s", mutation).isPresent();
      Files.writeString(
          REPORT, "--- %s%n%s%n%n".formatted(mutation, disagreement.get()), CREATE, APPEND);
      assertThat(disagreement.get().command())
          .as("the command of the disagreement")
          .startsWith(mutation.command());
    }
  }

  @TestFactory
  Stream<DynamicTest> findsEveryMutationOfTheSmallerModules() {
    return ModuleMutations.all().stream()
        .map(mutation -> DynamicTest.dynamicTest(mutation.name(), () -> findsInModule(mutation)));
  }

  private void findsInModule(Mutation mutation) throws IOException {
    String module = ModuleComparison.module(mutation.model());
    try (Mutant mutant = Mutant.of(mutation, Files.createTempDirectory(folder, "mutant"))) {
      Optional<String> difference =
          ModuleComparison.of(mutation.model(), constants -> mutant.counterpart(module, constants))
              .difference();

      assertThat(difference).as("a difference because of: %s", mutation).isPresent();
      assertThat(difference.get()).containsPattern("(?m)^" + mutation.command() + ".*\\Rspec:");
    }
  }

  @Test
  void reportsTheShortestPathToADisagreement() throws IOException {
    try (Mutant mutant = Mutant.of(FenceMutations.NO_FENCE, folder)) {
      Comparison.Result result = Comparison.of(Mutation.SMALL, mutant::machine);
      assertThat(result.disagreement().orElseThrow())
          .hasToString(
              """
              Spec and machine disagree on
                EnactPlan(1, {e1}, atomic)
              in the state
                last generation 2; the zone exists, floor 0
                plan 1: sealed, e1 to hold addresses of 1
                e1: live generation 2 (addresses of 2), changed by 2; before that nothing
              The spec says:
                no step
                refused: stale-generation at e1
              The machine says:
                accepted
                in the state
                last generation 2; the zone exists, floor 0
                plan 1: sealed, e1 to hold addresses of 1
                e1: live generation 1 (addresses of 1), changed by 1; before that [generation 2 (addresses of 2)]
              The way to that state:
                 1 OpenPlan
                 2 StageRecordSets(1, (e1 :> 1))
                 3 SealPlan(1)
                 4 PutRecordSets(e1)\
              """);
    }
  }

  @Test
  void findsNothingInAnUnchangedMachine() throws IOException {
    agrees(Mutation.of("nothing changed", ""), Mutation.SMALL);
  }

  @Test
  void aMachineWithAShortHistoryMatchesTheModelWithOne() throws IOException {
    agrees(HistoryMutations.ONE_CONTENT_REMEMBERED, "Commands_short_memory");
  }

  private void agrees(Mutation mutation, String model) throws IOException {
    try (Mutant same = Mutant.of(mutation, Files.createTempDirectory(folder, "same"))) {
      Comparison.Result result = Comparison.of(model, same::machine);
      assertThat(result.disagreement()).isEmpty();
      assertThat(result.tally().states()).isGreaterThan(500);
    }
  }
}
