package dev.holdfast.spec;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The fast checks that [DefaultSetIT] leaves out have their expected results.
@Tag("thorough")
class FastSetIT {

  @TestFactory
  Stream<DynamicTest> everyFastCheckIsAsExpected() throws InterruptedException, IOException {
    return DefaultSetIT.run(
        DefaultSetIT.others(check -> check.set() == Check.Set.FAST),
        ProgressListener.NONE,
        "checks.txt");
  }
}
