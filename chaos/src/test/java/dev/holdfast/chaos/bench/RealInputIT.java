package dev.holdfast.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A zone of 10 000 endpoints goes through import, an atomic change, export and a restart in a real
/// cluster. A wrong result ends the run.
@Tag("long")
class RealInputIT {

  @Test
  void importsAnswersAndExportsTenThousandEndpoints() throws Exception {
    StringWriter table = new StringWriter();

    RealInput.run(10_000, new PrintWriter(table));

    assertThat(table.toString())
        .contains("live at 10003 endpoints")
        .contains("answered by 3 nodes")
        .contains("60012 answers as planned")
        .contains("10003 endpoints, equal to the file")
        .contains("on all three");
  }
}
