package dev.holdfast.spec;

import dev.holdfast.testing.Rotation;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/// The fast checks that [DefaultSetIT] leaves out have their expected results. The small size has
/// those that [RotatingChecks] selects.
@Tag("long")
@ExtendWith(Rotation.class)
class FastSetIT {

  @TestFactory
  Stream<DynamicTest> everyFastCheckIsAsExpected() throws InterruptedException, IOException {
    return DefaultSetIT.run(
        RotatingChecks.select(DefaultSetIT.others(check -> check.set() == Check.Set.FAST)),
        ProgressListener.NONE,
        "checks.txt");
  }
}
