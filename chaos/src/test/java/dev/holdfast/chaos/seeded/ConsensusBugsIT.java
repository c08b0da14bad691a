package dev.holdfast.chaos.seeded;

import static dev.holdfast.chaos.seeded.SeededBug.edit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.spec.trace.consensus.ConsensusCheck;
import dev.holdfast.spec.trace.consensus.ConsensusReport;
import dev.holdfast.testing.Rotation;
import dev.holdfast.testing.mutation.Edit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Bugs of the consensus in running nodes: the check of the nodes' records finds each, without what
/// clients saw.
@ExtendWith(Rotation.class)
@Tag("long")
class ConsensusBugsIT {

  private static final String REPLICA = "replica/src/main/java/dev/holdfast/replica/";

  /// @param found in the explanation of the record that is not allowed
  private record Bug(
      String name,
      List<String> nodes,
      Scenario scenario,
      List<Edit> means,
      List<Edit> edits,
      String found) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final Bug UNSYNCED_VOTE =
      new Bug(
          "a vote is not synced",
          List.of("a"),
          NodeScenarios::powerCutAfterVote,
          UnsyncedVotes.EDITS,
          SeededBugs.LOST_VOTE,
          "the disk does not hold what the node had synced");

  private static final Bug UNCONFIRMED_READ =
      new Bug(
          "a read is not confirmed",
          List.of("a", "b", "c"),
          ConsensusScenarios::read,
          List.of(),
          SeededBugs.STOCK_READS,
          "\"reads\"");

  private static final Bug COUNTED_LEARNER =
      new Bug(
          "a commit is counted with a learner",
          List.of("a", "b"),
          ConsensusScenarios::writeWithLearnerAlone,
          List.of(),
          List.of(
              edit(
                  REPLICA + "ratis/ConnectionRenewal.java",
                  "Thread.sleep(POLL_INTERVAL);",
                  """
                  Thread.sleep(10);
                  var members = division.getRaftConf();
                  for (FollowerInfo any : followers.get()) {
                    boolean learns = members.getPeer(
                        any.getId(), org.apache.ratis.proto.RaftProtos.RaftPeerRole.LISTENER) != null;
                    if (learns && any.getMatchIndex() > members.getLogEntryIndex()) {
                      division.getRaftLog().updateCommitIndex(
                          any.getMatchIndex(), division.getInfo().getCurrentTerm(), true);
                    }
                  }
                  """)),
          "no majority");

  @TempDir private Path directory;

  /// Each of the five turns has one bug. The bug that needs only one node is the cheapest.
  static Stream<Bug> bugs() {
    return Rotation.select(
            List.of(UNSYNCED_VOTE, UNCONFIRMED_READ, UNSYNCED_VOTE, COUNTED_LEARNER, UNSYNCED_VOTE))
        .stream()
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Timeout(value = 300, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theRecordsShowTheBug(Bug bug) throws Exception {
    ConsensusReport report = play(bug, bug.edits());

    assertThat(report.accepted()).as(report.text()).isFalse();
    assertThat(report.text()).contains(bug.found());
  }

  @Test
  void theRecordsAreExplainedWithoutABug() throws Exception {
    ConsensusReport report = play(COUNTED_LEARNER, List.of());

    assertThat(report.accepted()).as(report.text()).isTrue();
    assertThat(report.records()).containsKeys("leader", "members", "progress", "vote");
  }

  private ConsensusReport play(Bug bug, List<Edit> edits) throws Exception {
    ChangedNodes changes = new ChangedNodes(directory);
    Path traces = Files.createDirectory(directory.resolve("traces"));
    ClusterOptions options =
        changes.withLists(
            ClusterOptions.small("seeded")
                .withNodes(bug.nodes().toArray(String[]::new))
                .withTraces(traces));
    options = changes.with(bug.nodes(), bug.means(), options);
    options = changes.with(bug.nodes(), edits, options);
    try (RecordedCluster stage = RecordedCluster.open(options, edits.isEmpty())) {
      bug.scenario().play(stage, "consensus.example.");
      // A killed node would lose the last moments of its record.
      stage.cluster().stopAll();
    }
    changes.assertLoaded();
    return ConsensusCheck.check(records(traces));
  }

  private static List<Path> records(Path traces) throws IOException {
    try (Stream<Path> files = Files.list(traces)) {
      return files.filter(file -> file.toString().endsWith(".consensus.jsonl")).sorted().toList();
    }
  }
}
