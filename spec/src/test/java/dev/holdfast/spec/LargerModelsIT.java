package dev.holdfast.spec;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The long checks have their expected results.
@Tag("long")
class LargerModelsIT {

  @TestFactory
  Stream<DynamicTest> everyLongCheckIsAsExpected() throws InterruptedException, IOException {
    return DefaultSetIT.run(
        DefaultSetIT.others(LargerModelsIT::runs), ProgressListener.NONE, "checks-long.txt");
  }

  /// The models of `Commands` are left to the tests that compare them with the code.
  static boolean runs(Check check) {
    return check.set() == Check.Set.LONG && !check.module().equals("Commands");
  }
}
