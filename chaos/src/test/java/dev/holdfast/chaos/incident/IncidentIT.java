package dev.holdfast.chaos.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.incident.report.Criterion;
import dev.holdfast.chaos.incident.report.IncidentReport;
import dev.holdfast.chaos.trace.Traces;
import dev.holdfast.lab.NameServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The whole replay on a real cluster and on the stand-in, as `holdfast incident` runs it.
@Tag("thorough")
class IncidentIT {

  private final StringWriter output = new StringWriter();

  @TempDir private Path traces;

  @Test
  void onlyTheOldProtocolFailsInTheReplayedIncident() throws Exception {
    IncidentReport report =
        IncidentRun.play(IncidentOptions.DEFAULT.withTraces(traces), new PrintWriter(output));

    assertThat(report.criteria()).as("%s", output).allMatch(Criterion::passed);
    assertThat(report.passed()).isTrue();
    assertThat(report.holdfast().lateWrites()).isEqualTo(2);
    assertThat(report.holdfast().cleanedRefused()).isEqualTo(1);
    assertThat(report.holdfast().tally().answersByNode()).containsOnlyKeys("a", "b", "c");
    assertThat(report.outage().tally().backwardAnswers()).isPositive();
    assertThat(output.toString())
        .contains("(stale-generation)")
        .contains("NOERROR without an address")
        .contains("A writes plan");
    Traces.areExplained(
        traces,
        20_251_019,
        "OpenPlan",
        "StageRecordSets",
        "SealPlan",
        "EnactPlan",
        "CleanUp",
        "ImportZone");
  }

  /// It needs `named` on the PATH.
  @Test
  @Tag("thorough")
  void bindRefusesHoldfastsLateUpdatesAndIsEmptiedByTheOldProtocol() throws Exception {
    IncidentReport report =
        IncidentRun.play(
            IncidentOptions.DEFAULT.withServer(NameServer.Kind.BIND), new PrintWriter(output));

    assertThat(report.criteria()).as("%s", output).allMatch(Criterion::passed);
    assertThat(report.target().orElseThrow().refused()).isEqualTo(2);
    assertThat(report.holdfast().tally().answersByNode())
        .containsOnlyKeys("a", "b", "c", "outside");
    assertThat(report.outage().providerEmptyAnswers()).isPositive();
    assertThat(report.json()).contains("\"lateUpdatesRefused\": 2");
  }
}
