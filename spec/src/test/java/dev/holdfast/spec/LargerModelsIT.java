package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.Rotation;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The long checks have their expected results. [SampledCheck] describes the small size.
@Tag("long")
@ExtendWith(Rotation.class)
class LargerModelsIT {

  @TestFactory
  Stream<DynamicTest> everyLongCheckIsAsExpected() throws InterruptedException, IOException {
    List<Check> checks = RotatingChecks.select(DefaultSetIT.others(LargerModelsIT::runs));
    String report = "checks-long.txt";
    return TestSize.isFull()
        ? DefaultSetIT.run(checks, ProgressListener.NONE, report)
        : SampledCheck.tests(checks, ProgressListener.NONE, report);
  }

  @ParameterizedTest
  @CsvSource({"PlanEnactCleanUp_fleet_five_long, fence", "Planning_long, draw first"})
  void theSampleFindsAMissingRule(String configuration, String rule) throws Exception {
    assertThat(SampledCheck.without(rule, configuration)).isInstanceOf(TlcResult.Broke.class);
  }

  /// The models of `Commands` are left to the tests that compare them with the code.
  static boolean runs(Check check) {
    return check.set() == Check.Set.LONG && !check.module().equals("Commands");
  }
}
