package dev.holdfast.spec.trace.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.SharedTlc;
import dev.holdfast.spec.story.Story;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The records of a run are explained, and each change that stands for a fault is found.
@Tag("thorough")
class ConsensusCheckIT {

  @TempDir private Path directory;

  private static ConsensusReport check(List<Path> files) throws InterruptedException {
    return ConsensusCheck.check(files, SharedTlc.POOL);
  }

  @Test
  void explainsARunWithTheStepsThatAKilledNodeDidNotWrite() throws Exception {
    ConsensusReport report = check(RecordedRun.write(RecordedRun.NODES, directory));

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.records()).containsEntry("leader", 2).containsEntry("start", 4);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a vote is lost                  | a | "term":1,"vote":"a","log"    | "term":0,"vote":"","log"      | a:5
          a synced entry is lost          | a | "log":[{"term":1,"index":6}] | "log":[{"term":1,"index":4}]  | a:5
          DNS answers get older           | a | "applied":5                  | "applied":3                   | a:5
          a learner is counted            | a | "held_by":["a","b"]          | "held_by":["a","learner"]     | a:4
          a read is not confirmed         | a | "confirmed_by":["c"]         | "confirmed_by":[]             | a:4
          a read lacks a committed entry  | a | "missing":0                  | "missing":1                   | a:4
          a leader lacks votes            | c | "vote":"b"                   | "vote":""                     | b:5
          two leaders in a term           | b | "leader":"a","term":1}       | "leader":"a","term":2}        | b:6
          an entry of a later term        | c | "last_term":2                | "last_term":3                 | c:5
          a commit that no leader made    | c | "synced":4,"committed":4     | "synced":4,"committed":7      | c:3
          """)
  void findsAFault(String fault, String node, String sound, String changed, String place)
      throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    assertThat(run.get(node)).contains(sound);
    run.computeIfPresent(node, (_, text) -> text.replace(sound, changed));

    List<Path> files = RecordedRun.write(run, directory);
    ConsensusReport report = check(files);

    assertThat(report.unexplained()).as(fault).isPresent();
    assertThat(report.unexplained().orElseThrow())
        .as(report.text())
        .matches(it -> (it.node() + ":" + it.line()).equals(place));
    Story story = ConsensusStory.of(files, report);
    assertThat(story.steps().get(story.ending().step() - 1))
        .matches(it -> it.actor().equals(place.substring(0, 1)))
        .matches(it -> it.note().endsWith("line " + place.substring(2) + "."));
  }

  /// When a is found to have lost entries, b has not got as far and could go on.
  @Test
  void aNodeThatCouldGoOnIsNotTheCause() throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    run.computeIfPresent(
        "a",
        (_, text) ->
            text.replace("[\"a\",\"b\"]", "[\"a\",\"c\"]")
                .replace("\"applied\":5", "\"applied\":3"));
    run.computeIfPresent("c", (_, text) -> text.replace("\"vote\":\"\"", "\"vote\":\"a\""));
    List<Path> files = RecordedRun.write(run, directory);
    Files.writeString(files.get(1), Files.readString(files.get(1)).replace("2026-", "2025-"));

    ConsensusReport report = check(files);

    assertThat(report.unexplained()).as(report.text()).isPresent();
    assertThat(report.unexplained().orElseThrow().node()).as(report.text()).isEqualTo("a");
    assertThat(report.text()).contains("next: go on");
  }

  @Test
  void aReadNeedsAMajorityOfTheMembersSinceItBegan() throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.REMOVAL);
    ConsensusReport report = check(RecordedRun.write(run, directory));
    assertThat(report.accepted()).as(report.text()).isTrue();

    run.computeIfPresent("a", (_, text) -> text.replace("[{\"index\":4,", "[{\"index\":6,"));
    ConsensusReport late = check(RecordedRun.write(run, directory));
    assertThat(late.unexplained()).as(late.text()).isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          before the fourth voter | "index":8, | true
          after the fourth voter  | "index":9, | false
          in a file without index | ``         | true
          """)
  void aCommitNeedsAMajorityOfTheMembersFromItsEntryOn(String entry, String index, boolean allowed)
      throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.PROMOTION);
    assertThat(run.get("a")).contains("\"index\":8,");
    run.computeIfPresent("a", (_, text) -> text.replace("\"index\":8,", index));

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.accepted()).as("%s: %s", entry, report.text()).isEqualTo(allowed);
  }

  @Test
  void aLeaderMayLogItsFirstEntryAfterItsElectionIsRecorded() throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    String early =
        """
        leader "term":2
        progress "term":2,"leader":"b","last_term":1,"last":5,"synced":5,"committed":5,"durable":5,"commits":[],"reads":[],"refused":[]
        """;
    run.computeIfPresent("b", (_, text) -> text.replace("leader \"term\":2\n", early));
    assertThat(run.get("b")).contains(early);

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.accepted()).as(report.text()).isTrue();
  }

  @Test
  void aRunMayEndBetweenAnElectionAndItsFirstEntry() throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    run.replaceAll((_, text) -> text.replaceFirst("(?ms)^[^\\n]*\"last_term\":2.*", ""));
    assertThat(run.get("b")).contains("leader \"term\":2");

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.accepted()).as(report.text()).isTrue();
  }

  /// It stands for election and refuses its leader before its vote is on disk.
  @Test
  void aNodeMayRefuseItsLeaderBeforeItsVoteIsRecorded() throws Exception {
    String none = "\"refused\":[]\nvote \"term\":2,\"vote\":\"b\"";
    String one = none.replace("[]", "[{\"leader\":\"a\",\"term\":%d}]");
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    assertThat(run.get("b")).contains(none);

    run.put("b", RecordedRun.NODES.get("b").replace(none, one.formatted(1)));
    ConsensusReport early = check(RecordedRun.write(run, directory));
    assertThat(early.accepted()).as(early.text()).isTrue();

    run.put("b", RecordedRun.NODES.get("b").replace(none, one.formatted(2)));
    ConsensusReport wrong = check(RecordedRun.write(run, directory));
    assertThat(wrong.unexplained()).as(wrong.text()).isPresent();
  }

  /// The others have synced the last entry, which the leader knows, and have not recorded it.
  @Test
  void aNodeMayEndBeforeItRecordsItsLastSync() throws Exception {
    String all = "\"synced\":8,\"committed\":8,\"durable\":8";
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    for (String node : List.of("a", "c")) {
      assertThat(run.get(node)).contains(all);
      run.computeIfPresent(node, (_, text) -> text.replace(all, all.replace('8', '7')));
    }

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.accepted()).as(report.text()).isTrue();
  }

  /// A power cut takes from the leader what it had sent and not synced yet.
  @Test
  void othersMayHaveKeptWhatTheLeaderLost() throws Exception {
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    String sent = "\"last_term\":1,\"last\":5,\"synced\":5";
    assertThat(run.get("b")).contains(sent);
    run.computeIfPresent(
        "b", (_, text) -> text.replace(sent, "\"last_term\":1,\"last\":7,\"synced\":7"));

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.accepted()).as(report.text()).isTrue();
  }

  /// Node a has synced entry 6 of term 1. It ends under the next leader, and then lacks that entry.
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the leader has another entry there, 5, true",
    "the leader has the same entry, 7, false"
  })
  void aFollowerMayEndBetweenATruncationAndItsNextSync(
      String conflict, int electedAt, boolean allowed) throws Exception {
    String vote = "vote \"term\":2,\"vote\":\"\"\n";
    String start =
        """
        start "format":1,"node":"a","term":2,"vote":"","log":[{"term":1,"index":5}],"applied":5,"voters":["a","b","c"],"learners":[]
        """;
    String log = "\"last\":%1$d,\"synced\":%1$d";
    Map<String, String> run = new TreeMap<>(RecordedRun.NODES);
    assertThat(run.get("a")).contains(vote);
    run.computeIfPresent("a", (_, text) -> text.replace(vote, vote + start));
    run.computeIfPresent(
        "b", (_, text) -> text.replace(log.formatted(5), log.formatted(electedAt)));

    ConsensusReport report = check(RecordedRun.write(run, directory));

    assertThat(report.unexplained().map(it -> it.node() + ":" + it.line()))
        .as("%s: %s", conflict, report.text())
        .isEqualTo(allowed ? Optional.empty() : Optional.of("a:7"));
  }

  @Test
  void refusesFilesWithNothingToCheck() throws Exception {
    List<Path> starts = RecordedRun.write(Map.of("a", "", "b", ""), directory);
    assertThatThrownBy(() -> check(starts))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("no step after them");

    List<Path> twice = List.of(starts.getFirst(), starts.getFirst());
    assertThatThrownBy(() -> check(twice))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("Two files belong to the same node");
  }
}
