package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The specification itself: every fast check has its expected result. [LargeSetIT] runs the large
/// ones.
class FastSetIT {

  private static final Path REPORT = Path.of("target", "checks.txt");

  @TestFactory
  Stream<DynamicTest> everyFastCheckIsAsExpected() throws InterruptedException, IOException {
    return run(check -> check.set() == Check.Set.FAST, ProgressListener.NONE, REPORT);
  }

  /// Runs the selected checks, writes their table to `report`, and returns one test for each.
  static Stream<DynamicTest> run(Predicate<Check> selected, ProgressListener listener, Path report)
      throws InterruptedException, IOException {
    List<Check> checks = Checks.all().stream().filter(selected).toList();
    assertThat(checks).isNotEmpty();
    List<CheckResult> results = Checker.run(checks, listener);
    Files.writeString(report, CheckTable.render(results));
    return results.stream()
        .map(result ->
            DynamicTest.dynamicTest(
                result.configuration() + " " + result.expected(),
                () -> assertThat(result.verdict()).isEqualTo(new Verdict.AsExpected())));
  }
}
