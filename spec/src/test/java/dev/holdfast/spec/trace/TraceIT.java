package dev.holdfast.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.trace.Recorder;
import dev.holdfast.replica.trace.TraceOptions;
import dev.holdfast.replica.trace.TraceRecorder;
import dev.holdfast.spec.SharedTlc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The specification explains every recorded command of the state machine, and rejects every
/// changed record.
@Tag("thorough")
class TraceIT {

  private static final long SEED = 5;
  private static final int COMMANDS = 500;
  private static final int CHANGES = 4;

  @TempDir private Path directory;

  private static TraceReport check(Path file) throws InterruptedException {
    return TraceCheck.check(file, SharedTlc.POOL);
  }

  private Path recorded(String name, RandomRun run, int... commands) {
    Path file = directory.resolve(name);
    for (int some : commands) {
      try (Recorder recorder =
          TraceRecorder.open("node-1", new TraceOptions(file, TraceOptions.MIN_BYTES << 7))) {
        run.record(recorder, some);
      }
    }
    return file;
  }

  @Test
  void explainsEveryCommandOfARandomRun() throws Exception {
    TraceReport report = check(recorded("run", new RandomRun(SEED), COMMANDS));

    Files.writeString(Path.of("target", "trace.txt"), report.text());
    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.events()).isEqualTo(COMMANDS);
    assertThat(report.explained().keySet())
        .isEqualTo(
            new TreeSet<>(
                List.of(
                    "OpenPlan",
                    "StageRecordSets",
                    "SealPlan",
                    "EnactPlan",
                    "RollBack",
                    "PutRecordSets",
                    "DeleteRecordSets",
                    "CleanUp",
                    "AbandonPlan",
                    "ClaimEnactment",
                    "ReportEnactment",
                    "ForgetTarget",
                    "Freeze",
                    "Unfreeze",
                    "SetGuards",
                    "SetHistoryLimit",
                    "GrantOverride",
                    "RevokeOverride",
                    "CreateZone",
                    "ImportZone",
                    "DeleteZone")));
    assertThat(count(report.explained())).isGreaterThan(COMMANDS * 2 / 3);
  }

  private static int count(Map<String, Integer> counts) {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  @Test
  void everySectionBeginsWithTheWholeState() throws Exception {
    TraceReport report = check(recorded("two", new RandomRun(SEED + 1), 150, 100));

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.sections()).extracting(SectionReport::events).containsExactly(150, 100);
    assertThat(report.sections()).extracting(SectionReport::index).containsExactly(0L, 150L);
  }

  @Test
  void reportsAChangedRecordAsUnexplained() throws Exception {
    Path trace = recorded("whole", new RandomRun(SEED + 2), 200);
    TreeSet<String> changes = new TreeSet<>();
    // Consecutive seeds would choose the same kind of change thousands of times.
    Random seeds = new Random(SEED);
    while (changes.size() < CHANGES) {
      ChangedTrace changed = ChangedTrace.of(trace, directory.resolve("changed"), seeds.nextLong());
      if (changes.add(changed.what())) {
        TraceReport report = check(changed.file());
        assertThat(report.unexplained()).as("%s", changed).isPresent();
        assertThat(report.unexplained().orElseThrow().line())
            .as("%s%n%s", changed, report.text())
            .isEqualTo(changed.line());
        assertThat(report.text())
            .contains("Nothing explains event", "The specification, in the state");
      }
    }
  }

  @Test
  void explainsForgettingOnlyIfNoPlanCanReviveTheName() throws Exception {
    Path trace = directory.resolve("forgetting");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 7))) {
      new RandomRun(SEED).recordDrainAndForgetting(recorder);
    }
    TraceReport report = check(trace);
    assertThat(report.accepted()).as(report.text()).isTrue();

    String text = Files.readString(trace);
    assertThat(text).contains("\"forgotten\":[\"www.eu.example.\"]");
    Files.writeString(trace, text.replace("\"forgotten\":[\"www", "\"forgotten\":[\"api"));
    assertThat(check(trace).unexplained().orElseThrow().action()).isEqualTo("CleanUp");
  }

  @Test
  void explainsDefinitionsButNoRefreshThatMovesTheFence() throws Exception {
    Path trace = directory.resolve("definitions");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 7))) {
      RandomRun run = new RandomRun(SEED);
      run.recordWithDefinitions(recorder, 60);
      run.recordWithDefinitions(recorder, 40);
    }
    TraceReport report = check(trace);
    assertThat(report.accepted()).as(report.text()).isTrue();

    String text = Files.readString(trace);
    assertThat(text)
        .containsPattern("\"start\".*\"fence\"")
        .containsPattern("\"EnactPlan\".*\"fence\"")
        .containsPattern("\"RollBack\".*\"derived\"")
        .containsPattern("\"GiveBack\".*\"owner\"");
    Files.writeString(trace, text.replaceFirst("(\"Refresh\".*?)\"fence\":\\d+,", "$1"));
    assertThat(check(trace).unexplained().orElseThrow().action()).isEqualTo("Refresh");
  }

  @Test
  void explainsFailingClosedAndStillChecksPlansBesideThePermission() throws Exception {
    Path trace = directory.resolve("closed");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 7))) {
      new RandomRun(SEED).recordFailingClosed(recorder);
    }
    TraceReport report = check(trace);

    assertThat(Files.readString(trace)).containsPattern("\"Refresh\".*\"addresses\":0");
    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.text()).doesNotContain(LiveRows.OVERRIDES);
  }

  @Test
  void explainsAPutOnlyUnderTheFreezeOfARollBack() throws Exception {
    Path trace = directory.resolve("rollback");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 7))) {
      new RandomRun(SEED).recordRollBack(recorder);
    }

    TraceReport report = check(trace);

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.explained()).containsKey("RollBack");
    String text = Files.readString(trace);
    assertThat(text)
        .contains("\"rule\":\"rolled-back\"", "\"rule\":\"frozen\"", "\"unfrozen\":[\"www");
    // Before format 8, the freeze of a rollback stops every change.
    Files.writeString(trace, text.replace(",\"rejects\":true", ""));
    assertThat(check(trace).unexplained().orElseThrow().action()).isEqualTo("PutRecordSets");
  }

  @Test
  void explainsARetirement() throws Exception {
    Path trace = directory.resolve("retirement");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES))) {
      new RandomRun(SEED).recordRetirement(recorder);
    }

    TraceReport report = check(trace);

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(trace).content().containsPattern("\"ReportOrphans\".*\"derived\"");
  }

  @Test
  void explainsTheCommandsOfSourcesButNoRetirementUnderAnOldGeneration() throws Exception {
    Path trace = directory.resolve("sources");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 7))) {
      new RandomRun(SEED).recordSources(recorder);
    }
    TraceReport report = check(trace);
    assertThat(report.accepted()).as(report.text()).isTrue();

    String text = Files.readString(trace);
    assertThat(text)
        .contains("JoinSource", "OfferVersions", "AcceptVersions", "ForgetSource")
        .containsPattern("\"SealPlan\".*\"stale-files\"")
        .containsPattern("\"SealPlan\".*\"other-source\"")
        .containsPattern("\"SealPlan\".*\"no-such-source\"");
    Files.writeString(trace, text.replaceFirst("(\"Retire\".*?\"generation\":)\\d+", "$11"));
    assertThat(check(trace).unexplained().orElseThrow().action()).isEqualTo("Retire");
  }

  @Test
  void groupsTheEndpointsOfALargePlanByTheirSlices() throws Exception {
    Path trace = directory.resolve("large");
    try (Recorder recorder =
        TraceRecorder.open("node-1", new TraceOptions(trace, TraceOptions.MIN_BYTES << 10))) {
      LargeRun.record(recorder, 10_000, 10);
    }
    TraceReport report = check(trace);

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.beyond()).isEmpty();
    assertThat(report.sections().getFirst().endpoints()).isEqualTo(10_001);
    assertThat(report.sections().getFirst().classes()).isEqualTo(11);

    String text = Files.readString(trace);
    String live = "\"owner\":\"h9999.large.example.\",\"generation\":";
    int place = text.lastIndexOf(live + 2);
    Files.writeString(
        trace, text.substring(0, place) + live + 3 + text.substring(place + live.length() + 1));
    assertThat(check(trace).unexplained().orElseThrow().action()).isEqualTo("EnactPlan");
  }
}
