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

/// The checks that `holdfast check` runs without arguments have their expected results. [FastSetIT]
/// and [LargeSetIT] run the others, except the long ones.
class DefaultSetIT {

  private static final List<Check> DEFAULT = Checks.select(Checks.Extent.DEFAULT);

  @TestFactory
  Stream<DynamicTest> everyDefaultCheckIsAsExpected() throws InterruptedException, IOException {
    return run(DEFAULT, ProgressListener.NONE, "checks-default.txt");
  }

  /// The selected checks that this test does not run.
  static List<Check> others(Predicate<Check> selected) {
    return Checks.all().stream().filter(selected).filter(it -> !DEFAULT.contains(it)).toList();
  }

  /// Runs the checks, writes their table to the file `report` in `target`, and returns one test for
  /// each check.
  static Stream<DynamicTest> run(List<Check> checks, ProgressListener listener, String report)
      throws InterruptedException, IOException {
    assertThat(checks).isNotEmpty();
    List<CheckResult> results = SharedTlc.run(checks, listener);
    Files.writeString(Path.of("target", report), CheckTableTest.render(results));
    return results.stream()
        .map(result ->
            DynamicTest.dynamicTest(
                result.check().configuration() + " " + result.check().expected(),
                () -> assertThat(result.verdict()).isEqualTo(new CheckOutcome.AsExpected())));
  }
}
