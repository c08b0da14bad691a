package dev.holdfast.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestSize;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A large zone goes through import, an atomic change, export and a restart in a real cluster. A
/// wrong result ends the run.
@Tag("long")
class RealInputIT {

  private static final int ENDPOINTS = TestSize.choose(1_200, 10_000);

  @Test
  void importsAnswersAndExportsALargeZone() throws Exception {
    StringWriter table = new StringWriter();

    RealInput.run(ENDPOINTS, new PrintWriter(table));

    assertThat(table.toString())
        .contains("live at %d endpoints".formatted(ENDPOINTS + 3))
        .contains("answered by 3 nodes")
        .contains("%d answers as planned".formatted(6 * ENDPOINTS + 12))
        .contains("%d endpoints, equal to the file".formatted(ENDPOINTS + 3))
        .contains("on all three");
  }
}
