package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Every large check has its expected result, and those that take long report their progress.
class LargeSetIT {

  private static final Path REPORT = Path.of("target", "checks-large.txt");
  private static final String LONGEST = "AnyCaller";
  private static final Predicate<Check> LARGE = check -> check.set() == Check.Set.LARGE;
  private static final Predicate<Check> OF_CONSENSUS = check -> check.module().equals("Consensus");

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> everyLargeCheckOfTheStoreIsAsExpected()
      throws InterruptedException, IOException {
    Set<String> reported = new HashSet<>();
    Stream<DynamicTest> tests =
        FastSetIT.run(LARGE.and(OF_CONSENSUS.negate()), addingTo(reported), REPORT);
    assertThat(reported).as("checks that reported progress").contains(LONGEST);
    return tests;
  }

  @TestFactory
  @Tag("long")
  @Tag("part-1")
  Stream<DynamicTest> everyLargeCheckOfTheConsensusIsAsExpected()
      throws InterruptedException, IOException {
    return FastSetIT.run(
        LARGE.and(OF_CONSENSUS), ProgressListener.NONE, Path.of("target", "checks-consensus.txt"));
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
