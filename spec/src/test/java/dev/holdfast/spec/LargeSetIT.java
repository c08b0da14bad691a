package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The large checks that [DefaultSetIT] leaves out have their expected results, and report their
/// progress.
class LargeSetIT {

  private static final Predicate<String> CONSENSUS = "Consensus"::equals;
  private static final Predicate<String> STORE = Set.of("PlanEnactCleanUp", "AnyCaller")::contains;

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> everyLargeCheckOfTheConsensusIsAsExpected()
      throws InterruptedException, IOException {
    return DefaultSetIT.run(large(CONSENSUS), ProgressListener.NONE, "checks-consensus.txt");
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> everyLargeCheckOfTheStoreIsAsExpected()
      throws InterruptedException, IOException {
    Set<String> reported = new HashSet<>();
    Stream<DynamicTest> tests =
        DefaultSetIT.run(large(STORE), addingTo(reported), "checks-store.txt");
    assertThat(reported).as("checks that reported progress").contains("AnyCaller");
    return tests;
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> everyOtherLargeCheckIsAsExpected() throws InterruptedException, IOException {
    return DefaultSetIT.run(
        large(CONSENSUS.or(STORE).negate()), ProgressListener.NONE, "checks-large.txt");
  }

  private static List<Check> large(Predicate<String> module) {
    return DefaultSetIT.others(
        check -> check.set() == Check.Set.LARGE && module.test(check.module()));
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
