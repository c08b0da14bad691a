package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.ProgressListener;
import dev.holdfast.spec.SharedTlc;
import dev.holdfast.spec.conformance.machine.JavaMachine;
import dev.holdfast.spec.conformance.machine.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every step of the specification is one of the state machine, and the state machine has no
/// others. This uses the smallest model of each concern, which finds all but one of the changes of
/// [MutationIT]; [LargeGraphEqualityIT] compares larger ones.
class GraphEqualityIT {

  private static final Path REPORT = Path.of("target", "conformance.txt");
  private static final long MIN_STATES = 15_000;
  private static final long MIN_STORED = 10_000;
  private static final int ROLL_BACK_WIDTH = 25;

  private static final StorageSample STORAGE = new StorageSample();

  /// By configuration. Both tests need the comparison of the smallest model.
  private static final Map<String, Comparison.Result> COMPLETE = new HashMap<>();

  @Test
  @Tag("thorough")
  void specAndMachineTakeTheSameSteps() throws IOException {
    Tally total = compare(configurations(), GraphEqualityIT::compareCompletely, REPORT);
    total.add(compareRollBacks(STORAGE));
    assertThat(total.states()).as("states compared").isGreaterThanOrEqualTo(MIN_STATES);
    assertThat(total.stepsByAction().keySet()).as("actions taken").isEqualTo(actions());
    assertThat(total.refusalsByRule().keySet())
        .as("rules that refused")
        .isEqualTo(RulesInReach.inReach());
    assertThat(STORAGE.rules())
        .as("rules that refused a stored request")
        .isEqualTo(RulesInReach.inReach());
    assertThat(STORAGE.requests()).as("stored requests").isGreaterThanOrEqualTo(MIN_STORED);
  }

  /// A rollback restores something only from the third generation on, which most small models lack.
  private static Tally compareRollBacks(Stack stack) throws IOException {
    List<String> replaced =
        List.of(
            "PutRecordSets(e1)",
            "OpenPlan",
            "StageRecordSets(2, (e1 :> 2))",
            "SealPlan(2)",
            "EnactPlan(2, {e1}, atomic)");
    return compare(
        List.of("Commands_roll_backs", "Commands_guards", "Commands_overrides"),
        stack,
        Search.sample(ROLL_BACK_WIDTH).after(replaced),
        Path.of("target", "conformance-rollbacks.txt"));
  }

  /// Compares the graphs, and fails at a disagreement.
  ///
  /// @param stack the path of requests to the state machine
  /// @param file takes the counts
  static Tally compare(List<String> configurations, Stack stack, Search search, Path file)
      throws IOException {
    return compare(configurations, configuration -> compare(configuration, stack, search), file);
  }

  private static Comparison.Result compare(String configuration, Stack stack, Search search) {
    return Comparison.of(
        Specification.load(configuration), bounds -> new JavaMachine(bounds, stack), search);
  }

  private static Comparison.Result compareCompletely(String configuration) {
    return COMPLETE.computeIfAbsent(configuration, it -> compare(it, STORAGE, Search.COMPLETE));
  }

  private static Tally compare(
      List<String> configurations, Function<String, Comparison.Result> comparison, Path file)
      throws IOException {
    Tally total = new Tally();
    StringBuilder report = new StringBuilder();
    for (String configuration : configurations) {
      Comparison.Result result = comparison.apply(configuration);
      report.append("%s, %s%n%s%n%n".formatted(configuration, result.bounds(), result.tally()));
      assertThat(result.disagreement()).as("disagreements under %s", configuration).isEmpty();
      assertThat(result.bounds().history())
          .as(
              "contents remembered in %s, so that the machine's own limit is never met",
              configuration)
          .isGreaterThanOrEqualTo(result.bounds().generations());
      total.add(result.tally());
    }
    System.out.println(report);
    Files.writeString(file, report);
    return total;
  }

  /// `-Dholdfast.conformance` selects another configuration of `Commands`.
  @Test
  void comparesAllStatesThatTlcFinds() throws InterruptedException {
    String configuration = System.getProperty("holdfast.conformance", Mutation.SMALL);
    List<CheckResult> results =
        SharedTlc.run(Checks.matching(configuration), ProgressListener.NONE);
    Comparison.Result compared = compareCompletely(configuration);
    assertThat(results).hasSize(1).allMatch(CheckResult::isAsExpected);
    assertThat(compared.disagreement()).isEmpty();
    assertThat(compared.tally().states()).isEqualTo(results.getFirst().distinctStates());
  }

  private static List<String> configurations() {
    List<String> models = new ArrayList<>(Mutation.SMALL_MODELS);
    models.add("Commands_limits");
    return models;
  }

  /// The actions of all concerns.
  static Set<String> actions() {
    return Arrays.stream(Concern.values())
        .flatMap(concern -> new JavaMachine(smallest(concern)).commands().stream())
        .map(SpecCommand::action)
        .collect(Collectors.toSet());
  }

  private static Bounds smallest(Concern concern) {
    return new Bounds(
        concern,
        new TreeSet<>(Set.of("e1")),
        1,
        1,
        new TreeSet<>(Set.of(1)),
        new TreeSet<>(Set.of("t1")),
        1,
        2,
        2);
  }
}
