package dev.holdfast.spec.conformance;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.Rotation;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tests the comparison itself: it must find a missing or changed rule in the state machine, and
/// accept one that only looks different.
///
/// The full size searches the model of each mutation. The small size has the mutations of one turn
/// of the [Rotation]. It first follows the commands that `mutation-paths.txt` lists after the
/// mutation's name, and searches only if they do not lead to the disagreement. You can then copy
/// the path from `target/mutations.txt`.
@Tag("long")
@ExtendWith(Rotation.class)
class MutationIT {

  private static final Path PATHS =
      Path.of("src/test/resources/dev/holdfast/spec/conformance/mutation-paths.txt");
  private static final Path REPORT = Path.of("target", "mutations.txt");

  @TempDir private Path directory;

  @BeforeAll
  static void deleteOldReport() throws IOException {
    Files.deleteIfExists(REPORT);
  }

  @TestFactory
  Stream<DynamicTest> findsEveryMutation() {
    List<Mutation> mutations = Rotation.select(Mutations.all());
    Map<String, Specification> specs =
        mutations.stream()
            .map(Mutation::model)
            .distinct()
            .collect(toMap(Function.identity(), Specification::load));
    return mutations.stream()
        .map(mutation ->
            DynamicTest.dynamicTest(
                mutation.name(),
                () -> finds(mutation, specs.get(mutation.model()), searches(mutation))));
  }

  private static Optional<List<String>> knownPath(Mutation mutation) throws IOException {
    return TestSize.choose(Files.readAllLines(PATHS), List.<String>of()).stream()
        .map(line -> List.of(line.split("; ")))
        .filter(parts -> parts.getFirst().equals(mutation.name()))
        .map(parts -> parts.subList(1, parts.size()))
        .findFirst();
  }

  private static List<Search> searches(Mutation mutation) throws IOException {
    return knownPath(mutation)
        .map(path -> List.of(Search.along(path), Search.COMPLETE))
        .orElse(List.of(Search.COMPLETE));
  }

  private static void report(Mutation mutation, Object disagreement) throws IOException {
    Files.writeString(REPORT, "--- %s%n%s%n%n".formatted(mutation, disagreement), CREATE, APPEND);
  }

  private void finds(Mutation mutation, Specification spec, List<Search> searches)
      throws IOException {
    try (Mutant mutant = Mutant.of(mutation, Files.createTempDirectory(directory, "mutant"))) {
      Optional<Disagreement> disagreement = Optional.empty();
      for (Search search : searches) {
        disagreement = Comparison.of(spec, mutant::machine, search).disagreement();
        if (disagreement.filter(it -> it.command().startsWith(mutation.command())).isPresent()) {
          break;
        }
        System.out.println("A search did not find the mutation: " + mutation);
      }
      assertThat(disagreement).as("a disagreement because of: %s", mutation).isPresent();
      report(mutation, disagreement.get());
      assertThat(disagreement.get().command())
          .as("the command of the disagreement")
          .startsWith(mutation.command());
    }
  }

  /// The mutations of one model follow each other, so that TLC parses each model only once.
  @TestFactory
  Stream<DynamicTest> findsEveryMutationOfTheModulesWithAStoreOfTheirOwn() {
    return Rotation.select(Mutations.ofModulesWithOwnStore()).stream()
        .sorted(Comparator.comparing(Mutation::model))
        .map(mutation -> DynamicTest.dynamicTest(mutation.name(), () -> findsInModule(mutation)));
  }

  private void findsInModule(Mutation mutation) throws IOException {
    String module = ModuleComparison.module(mutation.model());
    try (Mutant mutant = Mutant.of(mutation, Files.createTempDirectory(directory, "mutant"))) {
      Function<Map<String, Object>, Counterpart<?>> machine =
          constants -> mutant.counterpart(module, constants);
      Pattern atCommand = Pattern.compile("(?m)^" + mutation.command() + ".*\\Rspec:");
      Optional<String> difference =
          knownPath(mutation)
              .flatMap(path -> ModuleComparison.along(mutation.model(), machine, path).difference())
              .filter(atCommand.asPredicate())
              .or(() -> ModuleComparison.of(mutation.model(), machine).difference());

      assertThat(difference).as("a difference because of: %s", mutation).isPresent();
      report(mutation, difference.get());
      assertThat(difference.get()).containsPattern(atCommand);
    }
  }

  @TestFactory
  Stream<DynamicTest> findsEveryMutationOfTheScenarios() {
    return Rotation.select(ScenarioMutations.all()).stream()
        .map(mutation -> DynamicTest.dynamicTest(mutation.name(), () -> findsInScenario(mutation)));
  }

  private void findsInScenario(Mutation mutation) throws IOException {
    try (Mutant mutant = Mutant.of(mutation, Files.createTempDirectory(directory, "mutant"))) {
      Optional<List<String>> wrong = mutant.scenario(mutation.model()).search().wrong();

      assertThat(wrong).as("a wrong step because of: %s", mutation).isPresent();
      report(mutation, wrong.get());
      assertThat(wrong.get().getLast()).startsWith(mutation.command());
    }
  }

  @Test
  void reportsTheShortestPathToADisagreement() throws IOException {
    try (Mutant mutant = Mutant.of(FenceMutations.NO_FENCE, directory)) {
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
                last generation 3; the zone exists, floor 0
                plan 1: sealed, e1 to hold addresses of 1
                e1: live generation 3 (addresses of 1), changed by 1; before that [generation 2 (addresses of 2)]
              The way to that state:
                 1 OpenPlan
                 2 StageRecordSets(1, (e1 :> 1))
                 3 SealPlan(1)
                 4 PutRecordSets(e1)\
              """);
    }
  }

  @TestFactory
  Stream<DynamicTest> theSampleOfALargeModelFindsWhatNoSmallModelDoes() {
    List<Mutation> mutations =
        Mutations.all().stream().filter(it -> !Mutation.SMALL_MODELS.contains(it.model())).toList();
    assertThat(mutations).isNotEmpty();
    List<Search> sample = List.of(LargeGraphEqualityIT.SAMPLE);
    return Rotation.select(mutations).stream()
        .map(mutation ->
            DynamicTest.dynamicTest(
                mutation.name(),
                () -> finds(mutation, Specification.load(mutation.model()), sample)));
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
    try (Mutant same = Mutant.of(mutation, Files.createTempDirectory(directory, "same"))) {
      Search search = TestSize.choose(Search.sample(120), Search.COMPLETE);
      Comparison.Result result = Comparison.of(Specification.load(model), same::machine, search);
      assertThat(result.disagreement()).isEmpty();
      assertThat(result.tally().states()).isGreaterThan(500);
    }
  }
}
