package dev.holdfast.chaos.judge;

import static dev.holdfast.chaos.judge.Entries.NAME;
import static dev.holdfast.chaos.judge.Entries.change;
import static dev.holdfast.chaos.judge.Entries.done;
import static dev.holdfast.chaos.judge.Entries.endpoint;
import static dev.holdfast.chaos.judge.Entries.expect;
import static dev.holdfast.chaos.judge.Entries.put;
import static dev.holdfast.chaos.judge.Entries.read;
import static dev.holdfast.chaos.judge.Entries.refused;
import static dev.holdfast.chaos.judge.Entries.span;
import static dev.holdfast.chaos.judge.Entries.unknown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.chaos.history.StagedChunk;
import dev.holdfast.chaos.judge.order.LinearizabilityJudge;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Which operations at one name can be explained, and which cannot. The judge ignores the log, so
/// the positions are arbitrary.
class LinearizabilityJudgeTest {

  private static final String ONE = "60 192.0.2.1";
  private static final String TWO = "60 192.0.2.2";
  private static final Change FIRST = change("p1", span(10, 20), done(2, 2, 2), put(ONE));
  private static final StagedChunk PLAN =
      new StagedChunk("planner", 3, 0, List.of(endpoint(3, 0, TWO)));

  private static JudgeResult judge(Entry... entries) {
    return LinearizabilityJudge.judge(History.of(List.of(entries)), TestTimeouts.WAIT);
  }

  private static void assertExplained(Entry... entries) {
    assertThat(judge(entries).violations()).isEmpty();
  }

  private static void assertFound(Entry... entries) {
    assertThat(judge(entries).violations())
        .extracting(RuleViolation::rule)
        .containsExactly(LinearizabilityJudge.LINEARIZABLE);
  }

  private static Change enact(String id, int from, Outcome outcome) {
    return change(id, span(from, from + 5), outcome, new RequestedChange.Enact(3, List.of()));
  }

  private static Outcome enacted() {
    return new Outcome.Acknowledged(new Position(9, 0), 9, false, new TreeMap<>(), List.of());
  }

  @Test
  void aReadSeesEarlierPutsAndMaySeeConcurrentOnes() {
    assertExplained(FIRST, read(span(21, 22), 0, 0, endpoint(2, 2, ONE)));
    assertExplained(FIRST, read(span(15, 22), 0, 0, endpoint(0, 0, "")));
    assertFound(FIRST, read(span(21, 22), 0, 0, endpoint(0, 0, "")));
    assertFound(FIRST, read(span(1, 2), 0, 0, endpoint(2, 2, ONE)));
    assertFound(FIRST, read(span(21, 22), 0, 0, endpoint(2, 2, TWO)));
  }

  @Test
  void readsDoNotGoBack() {
    Change second = change("p2", span(15, 90), done(3, 3, 3), put(TWO));
    assertExplained(
        FIRST,
        second,
        read(span(30, 31), 0, 0, endpoint(2, 2, ONE)),
        read(span(32, 33), 0, 0, endpoint(3, 3, TWO)));
    assertFound(
        FIRST,
        second,
        read(span(30, 31), 0, 0, endpoint(3, 3, TWO)),
        read(span(32, 33), 0, 0, endpoint(2, 2, ONE)));
  }

  @Test
  void onlyOneOfTwoChangesOfTheSameGenerationSucceeds() {
    Change second = change("p2", span(30, 40), done(3, 3, 3), expect(2), put(TWO));
    assertExplained(
        FIRST,
        second,
        change("p3", span(30, 40), refused(4, 3, "precondition"), expect(2), put(ONE)));
    assertFound(FIRST, second, change("p3", span(30, 40), done(4, 4, 4), expect(2), put(ONE)));
    assertFound(
        FIRST, change("p3", span(30, 40), refused(4, 3, "precondition"), expect(2), put(ONE)));
  }

  @Test
  void aChangeOfUnknownOutcomeMayApplyLateOrNeverButNotTwice() {
    Change lost = change("p2", span(30, 31), unknown(), put(TWO));
    assertExplained(FIRST, lost, read(span(50, 51), 0, 0, endpoint(2, 2, ONE)));
    assertExplained(
        FIRST,
        lost,
        read(span(50, 51), 0, 0, endpoint(2, 2, ONE)),
        read(span(60, 61), 0, 0, endpoint(3, 3, TWO)));
    assertFound(
        FIRST,
        lost,
        read(span(50, 51), 0, 0, endpoint(3, 3, TWO)),
        read(span(60, 61), 0, 0, endpoint(2, 2, ONE)));
    assertFound(
        FIRST,
        lost,
        read(span(50, 51), 0, 0, endpoint(3, 3, TWO)),
        read(span(60, 61), 0, 0, endpoint(4, 4, TWO)));
  }

  @Test
  void retriesOfOneRequestAreOneChange() {
    Change again = change("p2", span(40, 45), done(3, 3, 3), put(TWO));
    assertExplained(
        FIRST,
        change("p2", span(30, 31), unknown(), put(TWO)),
        read(span(35, 36), 0, 0, endpoint(3, 3, TWO)),
        again);
  }

  @Test
  void aRequestCountsThoughAnotherCallerUsedItsIdInVain() {
    assertExplained(
        FIRST,
        change("p2", span(30, 40), refused(4, 3, "request-id-reused"), put(TWO)),
        change("p2", span(30, 41), done(3, 3, 3), put(TWO)),
        read(span(50, 51), 0, 0, endpoint(3, 3, TWO)));
  }

  @Test
  void anOlderPlanDoesNotReplaceANewerOne() {
    Change newer = change("p2", span(30, 40), done(5, 5, 5), put(ONE));
    assertExplained(PLAN, FIRST, enact("e1", 25, enacted()), newer);
    assertExplained(PLAN, FIRST, newer, enact("e1", 50, refused(9, 9, "stale-generation")));
    assertFound(PLAN, FIRST, newer, enact("e1", 50, enacted()));
    assertFound(PLAN, FIRST, enact("e1", 25, refused(9, 9, "stale-generation")));
  }

  @Test
  void aDeletedNameIsEmptyButKeepsItsGeneration() {
    Change deleted =
        new Change(
            "client",
            "DeleteRecordSets",
            "d1",
            List.of(new RequestedChange.Delete(NAME, "")),
            span(30, 40),
            done(3, 3, 3));
    assertExplained(FIRST, deleted, read(span(50, 51), 0, 0, endpoint(3, 3, "")));
    assertFound(FIRST, deleted, read(span(50, 51), 0, 0, endpoint(3, 3, ONE)));
  }

  @Test
  void aSearchThatDoesNotEndInTimeFails() {
    JudgeResult judgeResult =
        LinearizabilityJudge.judge(History.of(List.of(FIRST)), Duration.ofNanos(-1));

    assertThat(judgeResult.violations())
        .extracting(RuleViolation::rule)
        .containsExactly(LinearizabilityJudge.IN_TIME);
  }

  @Test
  void aChangeOfUnrecordedContentsCannotBeJudged() {
    JudgeResult judgeResult = judge(FIRST, enact("e1", 30, enacted()));

    assertThat(judgeResult.violations())
        .extracting(RuleViolation::rule)
        .containsExactly(LinearizabilityJudge.JUDGED);
  }

  @Test
  void skipsTheNamesOfAZoneWhoseRollOutMayHaveBeenAborted() {
    RequestedChange here = new RequestedChange.OthersIn(ModelStore.ZONE);
    RequestedChange elsewhere = new RequestedChange.OthersIn("other.test.");

    assertThat(judge(FIRST, change("g1", span(30, 31), enacted(), here)).count("names")).isZero();
    assertThat(judge(FIRST, change("g1", span(30, 31), enacted(), elsewhere)).count("names"))
        .isOne();
  }

  @Test
  void skipsNamesWithUnsupportedChanges() {
    JudgeResult judgeResult =
        judge(FIRST, change("b1", span(30, 31), enacted(), new RequestedChange.Other(NAME)));

    assertThat(judgeResult.held()).isTrue();
    assertThat(judgeResult.count("names passed over")).isEqualTo(1);
    assertThat(judgeResult.count("names")).isZero();
  }
}
