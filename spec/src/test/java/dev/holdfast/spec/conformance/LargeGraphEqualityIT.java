package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The comparison of [GraphEqualityIT] in larger bounds. The small size compares a sample of the
/// states at each distance from the start.
@Tag("long")
class LargeGraphEqualityIT {

  static final Search SAMPLE = Search.sample(100);

  @Test
  void specAndMachineAgreeInLargerBounds() throws IOException {
    compare(50_000, "Commands_guards", "Commands_claims", "Commands_history");
  }

  @Test
  void specAndMachineAgreeOnFreezesOfTwoEndpoints() throws IOException {
    compare(30_000, "Commands_freeze");
  }

  @Test
  void specAndMachineAgreeOnOverridesInThreeGenerations() throws IOException {
    compare(30_000, "Commands_overrides");
  }

  private static void compare(long leastStates, String... models) throws IOException {
    Path report = Path.of("target", "conformance-" + models[0] + ".txt");
    Tally total =
        GraphEqualityIT.compare(
            List.of(models), Protocol::apply, TestSize.choose(SAMPLE, Search.COMPLETE), report);

    assertThat(total.states())
        .as("states compared")
        .isGreaterThanOrEqualTo(TestSize.choose(500L * models.length, leastStates));
  }
}
