package dev.holdfast.chaos.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.StateSum;
import dev.holdfast.chaos.judge.log.Checkpoint;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.NodeLog;
import org.junit.jupiter.api.Test;

/// The judges of a later segment have a checkpoint in place of the beginning of the log.
class CheckpointTest {

  private static final long INDEX = 100;

  private final Run run = RandomRun.of(1);
  private final Checkpoint checkpoint = run.log().checkpointAt(INDEX);

  private CommittedLog logFrom(long first, Checkpoint start) {
    return CommittedLog.after(
        start,
        run.logs().stream()
            .map(log -> new NodeLog(log.node(), log.entries().tailMap(first, true), log.gone()))
            .toList());
  }

  private History laterReadsAndSums() {
    return History.of(
        run.entries().stream()
            .filter(entry ->
                switch (entry) {
                  case Read read ->
                      read.result() instanceof Read.View view && view.index() >= INDEX;
                  case StateSum sum -> sum.index() >= INDEX;
                  default -> false;
                })
            .toList());
  }

  @Test
  void theRestOfTheLogExplainsLaterReadsAndSums() {
    CommittedLog rest = logFrom(INDEX + 1, checkpoint);

    assertThat(LogJudge.judge(laterReadsAndSums(), rest).violations()).isEmpty();
    assertThat(SumJudge.judge(laterReadsAndSums(), rest).violations()).isEmpty();
    assertThat(rest.checkpointAt(Long.MAX_VALUE)).isEqualTo(run.log().checkpointAt(Long.MAX_VALUE));
  }

  @Test
  void anotherStateDoesNotExplainThem() {
    CommittedLog rest =
        logFrom(INDEX + 1, new Checkpoint(INDEX, run.log().checkpointAt(INDEX / 2).state()));

    assertThat(LogJudge.judge(laterReadsAndSums(), rest).violations()).isNotEmpty();
    assertThat(SumJudge.judge(laterReadsAndSums(), rest).violations()).isNotEmpty();
  }

  @Test
  void entriesBeforeTheCheckpointAreNotAppliedAgain() {
    assertThat(logFrom(0, checkpoint).entries().firstKey()).isEqualTo(INDEX + 1);
  }

  @Test
  void aGapAfterTheCheckpointIsAViolation() {
    assertThat(logFrom(INDEX + 2, checkpoint).disagreements()).hasSize(1);
  }
}
