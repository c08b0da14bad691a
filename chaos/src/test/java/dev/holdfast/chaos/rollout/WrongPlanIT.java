package dev.holdfast.chaos.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.ClusterOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The replay of a wrong plan, with a real node, real enactors and a real HTTP gate.
@Tag("thorough")
class WrongPlanIT {

  @Test
  void aWrongPlanReachesOnePerCentAndARightOneAllNames() throws Exception {
    StringWriter output = new StringWriter();

    WrongPlanReport report =
        WrongPlanRun.play(
            ClusterOptions.small("wrong-plan").withNodes("n1"), 300, new PrintWriter(output));

    assertThat(report.atOnce().wrongNames()).isEqualTo(300);
    assertThat(report.staged().wrongNames()).isEqualTo(3);
    assertThat(report.passed()).isTrue();
    assertThat(output.toString())
        .containsPattern("300 \\(100 %\\) +3 \\(1 %\\)")
        .contains("reached all 300 names");
  }
}
