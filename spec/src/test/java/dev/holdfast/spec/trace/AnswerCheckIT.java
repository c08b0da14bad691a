package dev.holdfast.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.holdfast.replica.trace.Recorder;
import dev.holdfast.replica.trace.TraceOptions;
import dev.holdfast.replica.trace.TraceRecorder;
import dev.holdfast.spec.SharedTlc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `Holdfast.tla` judges every event that changes an answer, and rejects each kind of wrong record.
@Tag("thorough")
class AnswerCheckIT {

  /// A change of the first match in a trace, and a rule that must reject it.
  private record Fault(String rule, String pattern, String replacement) {}

  private static final String FIRST_FAILOVER =
      "(\"Refresh\".*?\"name\":\"fail-open[^\\[]*\\[)\\{\"192.0.2.1\":50,\"192.0.2.2\":30}";

  @TempDir private Path directory;

  private String recorded(Consumer<Recorder> run) throws IOException {
    Path file = Files.createTempFile(directory, "trace", "");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(file, TraceOptions.MIN_BYTES << 7))) {
      run.accept(recorder);
    }
    return Files.readString(file);
  }

  private TraceReport check(String trace) throws IOException, InterruptedException {
    return TraceCheck.check(Files.writeString(directory.resolve("checked"), trace), SharedTlc.POOL);
  }

  /// Checks the runs of all faults together, because each start of TLC costs a second.
  private void assertRejected(String trace, Fault... faults) throws Exception {
    List<List<ModelRuns.Run>> runs = new ArrayList<>();
    for (Fault fault : faults) {
      String changed = trace.replaceFirst(fault.pattern(), fault.replacement());
      assertThat(changed).as("%s", fault).isNotEqualTo(trace);
      runs.add(
          TraceReader.read(Files.writeString(directory.resolve("changed"), changed)).stream()
              .flatMap(section -> ModelRuns.of(section).stream())
              .toList());
    }
    List<RejectedStep> rejected =
        AnswerCheck.rejectedSteps(runs.stream().flatMap(List::stream).toList(), SharedTlc.POOL);
    for (int i = 0; i < faults.length; i++) {
      List<ModelRuns.Run> own = runs.get(i);
      assertThat(rejected)
          .as("%s", faults[i])
          .filteredOn(step -> own.stream().anyMatch(run -> run.steps() == step.run().steps()))
          .flatExtracting(step -> step.broken().keySet())
          .contains(faults[i].rule());
    }
  }

  @Test
  void judgesFailoversDrainsGuardsAndUndoAlsoAfterARestore() throws Exception {
    String trace = recorded(RoutedRun::record);

    TraceReport report = check(trace);

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.explained())
        .containsKeys("EnactPlan", "ReportBackends", "Refresh", "RollBack", "Transact");
    assertThat(report.text())
        .contains(
            "explains %d of %d events"
                .formatted(report.events() - report.followed().size(), report.events()),
            "of which none changes an answer");
    assertThat(trace)
        .contains("\"held_by\":\"frozen\"", "\"held_by\":\"never-empty\"", "\"drain\":\"gentle\"")
        .contains("\"may_empty\":[\"override", "\"min_addresses\":2", "\"restores\":true");
  }

  @Test
  void rejectsEachKindOfWrongAnswer() throws Exception {
    assertRejected(
        recorded(RoutedRun::record),
        new Fault("PrefersHealthy", FIRST_FAILOVER, "$1{\"192.0.2.3\":20}"),
        new Fault("MayAnswer", FIRST_FAILOVER, "$1{\"192.0.2.99\":1}"),
        new Fault("IsSelected", FIRST_FAILOVER, "$1{\"192.0.2.4\":1}"),
        new Fault("IsSelected", FIRST_FAILOVER, "$1{\"192.0.2.1\":30,\"192.0.2.2\":50}"),
        new Fault("IsSelected", ",\"drain\":\"gentle\"(,\"check)", "$1"),
        new Fault("IsSelected", ",\"held_by\":\"frozen\"", ""),
        new Fault("IsSelected", ",\"held_by\":\"never-empty\"", ""),
        new Fault("IsSelected", "(\"name\":\"fail-closed.*?),\"min_addresses\":2", "$1"),
        new Fault("IsSelected", "\"down\":true(,[^]]*\"down\":)true", "\"down\":false$1false"),
        new Fault("IsMajority", "\"down\":true,", "\"down\":false,"),
        new Fault("KeepsAnswering", "\"may_empty\":\\[[^]]+", "\"may_empty\":["),
        new Fault("IsFollowed", "(\"name\":\"alias[^\\[]*\\[\\{)\"192.0.2.1\":50,", "$1"),
        new Fault("IsWhole", "\"whole\":true", "\"whole\":false"),
        new Fault("IsAsAsked", "(\"EnactPlan\".*?\"asked\":\\{\"A\":\")", "$1other"),
        new Fault("IsAsAsked", "(\"Transact\".*?\"asked\":\\{\"A\":\")", "$1other"),
        new Fault("IsAsAsked", "(\"RollBack\".*?\"desired\":\\{\"A\":\")", "$1other"));
  }

  @Test
  void namesTheNameTheAddressesAndTheRule() throws Exception {
    String trace = recorded(RoutedRun::record).replaceFirst(FIRST_FAILOVER, "$1{\"192.0.2.3\":20}");

    assertThat(check(trace).text())
        .containsSubsequence(
            "Nothing explains event 9 (line 10), Refresh.",
            "at       fail-open.eu.example.",
            "after    192.0.2.3",
            "backend  192.0.2.3: down",
            "PrefersHealthy: the new answer has no healthy address",
            "IsSelected: the routing policy selects 192.0.2.1, 192.0.2.2");
  }

  @Test
  void anOlderVersionBecomesTheHeadOnlyIfPeopleHaveChosenIt() throws Exception {
    assertRejected(
        recorded(new RandomRun(1)::recordSources),
        new Fault("IsNotOlder", "\"accepted\":true,\"left", "\"accepted\":false,\"left"));
  }

  @Test
  void followsTheAnswersInATraceOfRelease040AndSaysSo() throws Exception {
    String trace =
        recorded(new RandomRun(1)::recordFailingClosed)
            .lines()
            .map(AnswerCheckIT::asInRelease040)
            .collect(Collectors.joining("\n"));

    TraceReport report = check(trace);

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.explained()).doesNotContainKey("Refresh");
    assertThat(report.text())
        .contains("recorded by release 0.4.0", "5 may change an answer")
        .doesNotContain("explains all");
  }

  private static String asInRelease040(String line) {
    JsonObject record = JsonParser.parseString(line).getAsJsonObject();
    JsonObject state = record.has("after") ? record.getAsJsonObject("after") : record;
    List.of("values", "health", "heads", "commit").forEach(state::remove);
    return record.toString();
  }
}
