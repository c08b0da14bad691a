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
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.NodeLog;
import dev.holdfast.chaos.judge.log.RaftEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A log of two puts and a refused third, with right and wrong responses.
class LogJudgeTest {

  private static final String ONE = "60 192.0.2.1";
  private static final String TWO = "60 192.0.2.2";

  // Index 0 is Raft's own entry; 1 creates the zone, whose apex takes generation 1.
  private static final Change FIRST = change("p1", span(10, 20), done(2, 2, 2), put(ONE));
  private static final Change SECOND =
      change("p2", span(30, 40), done(3, 3, 3), expect(2), put(TWO));
  private static final Change THIRD =
      change("p3", span(50, 60), refused(4, 3, "precondition"), expect(2), put(ONE));

  private ModelStore store;

  @BeforeEach
  void fill() {
    store = new ModelStore();
    store.apply(ModelStore.request("p1", command("192.0.2.1", List.of())));
    store.apply(ModelStore.request("p2", command("192.0.2.2", expectation())));
    store.apply(ModelStore.request("p3", command("192.0.2.1", expectation())));
  }

  private static Command command(String address, List<Command.Expectation> expected) {
    DomainName owner = DomainName.of(NAME);
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, ModelStore.set("A", address))), expected, List.of());
  }

  private static List<Command.Expectation> expectation() {
    return List.of(
        new Command.Expectation(DomainName.of(NAME), new Command.Precondition.AtGeneration(2)));
  }

  private JudgeResult judge(Entry... entries) {
    return new Run(List.of(entries), store.logs()).witness();
  }

  private void assertFound(String rule, Entry... entries) {
    assertThat(judge(entries).violations()).extracting(RuleViolation::rule).containsExactly(rule);
  }

  @Test
  void acceptsResponsesThatFollowTheProtocol() {
    assertThat(
            judge(
                    FIRST,
                    SECOND,
                    THIRD,
                    read(span(41, 42), 3, 3, endpoint(3, 3, TWO)),
                    read(Read.Consistency.LOCAL, 0, span(41, 42), 2, 2, endpoint(2, 2, ONE)),
                    change("p4", span(1, 2), unknown(), put(ONE)),
                    change("p5", span(1, 2), new Outcome.TurnedAway("no leader"), put(ONE)))
                .violations())
        .isEmpty();
  }

  @Test
  void reportsAWrongGeneration() {
    assertFound(LogJudge.RESPONSE, change("p1", span(10, 20), done(2, 2, 9), put(ONE)));
  }

  @Test
  void reportsAWrongRevision() {
    assertFound(LogJudge.RESPONSE, change("p1", span(10, 20), done(2, 7, 2), put(ONE)));
  }

  @Test
  void reportsTheLogPositionOfAnotherRequest() {
    assertFound(LogJudge.RESPONSE, change("p9", span(10, 20), done(2, 2, 2), put(ONE)));
  }

  @Test
  void reportsARequestThatWasChangedInTransit() {
    assertFound(LogJudge.RESPONSE, change("p1", span(10, 20), done(2, 2, 2), put(TWO)));
  }

  @Test
  void reportsARefusalByTheWrongRule() {
    assertFound(
        LogJudge.RESPONSE,
        change("p3", span(50, 60), refused(4, 3, "frozen"), expect(2), put(ONE)));
  }

  @Test
  void reportsARefusalAcknowledgedAsSuccess() {
    assertFound(LogJudge.RESPONSE, change("p3", span(50, 60), done(4, 4, 4), expect(2), put(ONE)));
  }

  @Test
  void reportsARepeatedRequestThatWasAppliedTwice() {
    store.apply(ModelStore.request("p1", command("192.0.2.1", List.of())));

    assertThat(
            judge(
                    FIRST,
                    change(
                        "p1",
                        span(70, 80),
                        new Outcome.Acknowledged(
                            new Position(5, 0),
                            2,
                            true,
                            new TreeMap<>(((Outcome.Acknowledged) FIRST.outcome()).figures()),
                            List.of()),
                        put(ONE)))
                .held())
        .isTrue();
    assertFound(LogJudge.RESPONSE, FIRST, change("p1", span(70, 80), done(5, 4, 4), put(ONE)));
  }

  @Test
  void reportsResponsesBeyondTheCommittedLog() {
    assertFound(LogJudge.DURABLE, change("p9", span(90, 91), done(9, 9, 9), put(ONE)));
    assertFound(LogJudge.DURABLE, read(span(90, 91), 3, 9, endpoint(3, 3, TWO)));
  }

  @Test
  void reportsARejectedRequestThatWasApplied() {
    assertFound(
        LogJudge.NOT_DONE,
        change("p1", span(10, 20), new Outcome.TurnedAway("no leader"), put(ONE)));
  }

  @Test
  void reportsReadsOfContentsThatNeverExisted() {
    assertFound(LogJudge.READ, read(span(41, 42), 3, 3, endpoint(3, 3, ONE)));
    assertFound(LogJudge.READ, read(span(41, 42), 2, 3, endpoint(3, 3, TWO)));
  }

  @Test
  void reportsAReadOlderThanItsMinimumRevision() {
    assertFound(
        LogJudge.MIN_REVISION,
        read(Read.Consistency.LOCAL, 3, span(41, 42), 2, 2, endpoint(2, 2, ONE)));
  }

  @Test
  void reportsALinearizableReadThatMissesAnEarlierChange() {
    assertFound(RealTimeOrder.READS, FIRST, SECOND, read(span(41, 42), 2, 2, endpoint(2, 2, ONE)));
    assertThat(judge(FIRST, SECOND, read(span(39, 42), 2, 2, endpoint(2, 2, ONE))).held())
        .as("the second was still under way")
        .isTrue();
  }

  @Test
  void reportsAnOrderAgainstRealTime() {
    assertFound(
        RealTimeOrder.CHANGES,
        change("p1", span(50, 60), done(2, 2, 2), put(ONE)),
        change("p2", span(30, 40), done(3, 3, 3), expect(2), put(TWO)));
    assertFound(
        RealTimeOrder.CHANGES,
        read(Read.Consistency.LOCAL, 0, span(1, 2), 3, 3, endpoint(3, 3, TWO)),
        SECOND);
  }

  @Test
  void reportsLogsThatDisagree() {
    List<NodeLog> logs = new ArrayList<>(store.logs());
    RaftEntry other = logs.getLast().entries().get(2L);
    logs.getLast().entries().put(2L, new RaftEntry(2, 2, other.command(), other.checksum()));

    assertThat(new Run(List.of(), logs).witness().violations()).hasSize(1);

    logs.getLast().entries().tailMap(2L, false).clear();
    assertThat(new Run(List.of(), logs).witness().held())
        .as("a node that is behind may hold what was never agreed on")
        .isTrue();
  }

  @Test
  void aSnapshotReplacesTheUncommittedEntriesOfAnotherTerm() {
    List<NodeLog> logs = store.logs();
    var entries = logs.getLast().entries();
    RaftEntry agreed = entries.get(1L);
    entries.remove(2L);

    entries.put(1L, new RaftEntry(agreed.term() - 1, 1, agreed.command(), agreed.checksum()));
    assertThat(CommittedLog.of(logs).disagreements()).isEmpty();

    entries.put(1L, new RaftEntry(agreed.term(), 1, agreed.command(), agreed.checksum() + 1));
    assertThat(CommittedLog.of(logs).disagreements())
        .as("the leader of a later committed entry has written it, so it was committed")
        .hasSize(1);
  }

  @Test
  void aLogWithoutItsBeginningCannotBeJudged() {
    List<NodeLog> logs = store.logs();
    logs.forEach(log -> log.entries().headMap(2L).clear());

    assertThat(CommittedLog.of(logs).disagreements()).hasSize(1);
  }

  @Test
  void acceptsNodesWithoutEntriesBeforeTheirSnapshot() {
    List<NodeLog> logs = store.logs();
    logs.subList(1, 3).forEach(log -> log.entries().headMap(3L).clear());

    assertThat(new Run(List.of(FIRST, SECOND), logs).witness().held()).isTrue();
  }

  @Test
  void anEntryOfOnlyOneNodeIsNotCommitted() {
    List<NodeLog> logs = store.logs();
    logs.subList(1, 3).forEach(log -> log.entries().tailMap(3L).clear());

    assertThat(new Run(List.of(FIRST, SECOND), logs).witness().violations())
        .extracting(RuleViolation::rule)
        .containsExactly(LogJudge.DURABLE);
  }
}
