package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.Rotation;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The large checks that [DefaultSetIT] leaves out have their expected results, and report their
/// progress. [SampledCheck] describes the small size.
@Tag("long")
@ExtendWith(Rotation.class)
class LargeSetIT {

  private static final Predicate<String> CONSENSUS = "Consensus"::equals;
  private static final Predicate<String> STORE = Set.of("PlanEnactCleanUp", "AnyCaller")::contains;

  /// This check runs in every turn, because the test of the progress reports needs it.
  private static final String WITH_PROGRESS = "Consensus_bug_own_term_commits";

  @TestFactory
  Stream<DynamicTest> everyLargeCheckOfTheConsensusIsAsExpected()
      throws InterruptedException, IOException {
    Set<String> reported = new HashSet<>();
    Stream<DynamicTest> tests = run(large(CONSENSUS), addingTo(reported), "checks-consensus.txt");
    assertThat(reported).as("checks that reported progress").contains(WITH_PROGRESS);
    return tests;
  }

  @TestFactory
  Stream<DynamicTest> everyLargeCheckOfTheStoreIsAsExpected()
      throws InterruptedException, IOException {
    return run(large(STORE), ProgressListener.NONE, "checks-store.txt");
  }

  @TestFactory
  Stream<DynamicTest> everyOtherLargeCheckIsAsExpected() throws InterruptedException, IOException {
    return run(large(CONSENSUS.or(STORE).negate()), ProgressListener.NONE, "checks-large.txt");
  }

  @ParameterizedTest
  @CsvSource({
    "AnyCaller, fence",
    "Consensus, longest log wins",
    "LateRequests, request table",
    "RollOut, stage limits",
    "Signing, signatures first"
  })
  void theSampleFindsAMissingRule(String configuration, String rule) throws Exception {
    assertThat(SampledCheck.without(rule, configuration)).isInstanceOf(TlcResult.Broke.class);
  }

  private static Stream<DynamicTest> run(
      List<Check> checks, ProgressListener listener, String report)
      throws InterruptedException, IOException {
    return TestSize.isFull()
        ? DefaultSetIT.run(checks, listener, report)
        : SampledCheck.tests(checks, listener, report);
  }

  private static List<Check> large(Predicate<String> module) {
    List<Check> all =
        DefaultSetIT.others(check -> check.set() == Check.Set.LARGE && module.test(check.module()));
    List<Check> due = RotatingChecks.select(all);
    return all.stream()
        .filter(check -> due.contains(check) || check.configuration().equals(WITH_PROGRESS))
        .toList();
  }

  private static ProgressListener addingTo(Set<String> configurations) {
    return new ProgressListener() {
      @Override
      public void progressed(Check check, long distinctStates) {
        if (distinctStates > 0) {
          configurations.add(check.configuration());
        }
      }
    };
  }
}
