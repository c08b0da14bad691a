package dev.holdfast.chaos.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.chaos.history.SentChange;
import dev.holdfast.chaos.history.Span;
import dev.holdfast.chaos.judge.audit.AuditJudge;
import dev.holdfast.chaos.judge.audit.ServedLog;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.NameContents;
import dev.holdfast.v1.RecordSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Three puts at one name and their audit log, which each test changes in one way.
class AuditJudgeTest {

  private static final String NAME = "www.example.";
  private static final Span SPAN = new Span(Duration.ZERO, Duration.ZERO);

  private final History history = new History();
  private final List<AuditEntry> entries = new ArrayList<>();
  private final List<JournalGap> gaps = new ArrayList<>();
  private long newest = 3;

  AuditJudgeTest() {
    for (int number = 1; number <= newest; number++) {
      send(
          number,
          new Outcome.Acknowledged(
              new Position(number, 0), number, false, new TreeMap<>(), List.of()));
      entries.add(entry(number));
    }
  }

  private void send(int number, Outcome outcome) {
    String id = "id-" + number;
    RequestedChange put = new RequestedChange.Put(NAME, "A", "60 192.0.2." + number);
    history.add(new SentChange("ann@5ms", "PutRecordSets", id, "ticket " + number));
    history.add(new Change("ann@5ms", "PutRecordSets", id, List.of(put), SPAN, outcome));
  }

  private static AuditEntry entry(int number) {
    return AuditEntry.newBuilder()
        .setSequence(number)
        .setRevision(number)
        .setCaller("ann")
        .setReason("ticket " + number)
        .setCommand("PutRecordSets")
        .setAccepted(true)
        .addChanges(
            JournalChange.newBuilder()
                .addNames(NAME)
                .setBefore(contents(number - 1))
                .setAfter(contents(number)))
        .build();
  }

  private static NameContents contents(int number) {
    RecordSet.Builder set =
        RecordSet.newBuilder().setType("A").setTtlSeconds(60).addValues("192.0.2." + number);
    return number == 0
        ? NameContents.getDefaultInstance()
        : NameContents.newBuilder().addRecordSets(set).build();
  }

  private void changeSecond(UnaryOperator<AuditEntry.Builder> change) {
    entries.set(1, change.apply(entries.get(1).toBuilder()).build());
  }

  private JudgeResult judge() {
    return AuditJudge.judge(history, List.of(new ServedLog("a", entries, gaps, newest)));
  }

  private void assertBroken(String... rules) {
    assertThat(judge().violations()).extracting(RuleViolation::rule).containsOnly(rules);
  }

  @Test
  void aTrueAuditLogPasses() {
    assertThat(judge().violations()).isEmpty();
    assertThat(AuditJudge.COMPARED).allMatch(count -> judge().count(count) >= 3);
  }

  @Test
  void aLaterSegmentContinuesWithTheSequenceAndTheRecordsOfItsStart() {
    ModelStore store = new ModelStore();
    State start = store.state();
    AuditEntry.Builder next =
        entry(1).toBuilder().setSequence(start.audit().next()).setRevision(start.revision() + 1);
    List<ServedLog> logs =
        List.of(new ServedLog("a", List.of(next.build()), List.of(), next.getSequence()));
    assertThat(AuditJudge.judge(new History(), logs, start).violations()).isEmpty();
    assertThat(AuditJudge.judge(new History(), logs).violations())
        .extracting(RuleViolation::rule)
        .containsOnly(AuditJudge.GAPS);

    // The entry says that the name had no records before, but the apex has some at the start.
    next.getChangesBuilder(0).setNames(0, ModelStore.ZONE);
    logs = List.of(new ServedLog("a", List.of(next.build()), List.of(), next.getSequence()));
    assertThat(AuditJudge.judge(new History(), logs, start).violations())
        .extracting(RuleViolation::rule)
        .containsOnly(AuditJudge.RECORDS);
  }

  @Test
  void findsAnotherPrincipal() {
    changeSecond(it -> it.setCaller("bob"));
    assertBroken(AuditJudge.COMPLETE);
  }

  @Test
  void findsAnotherReason() {
    changeSecond(it -> it.setReason(""));
    assertBroken(AuditJudge.COMPLETE, AuditJudge.GENUINE);
  }

  @Test
  void findsAnotherResult() {
    changeSecond(it -> it.setAccepted(false));
    assertBroken(AuditJudge.COMPLETE, AuditJudge.GENUINE);
  }

  @Test
  void findsAnEntryThatHidesItsChange() {
    changeSecond(AuditEntry.Builder::clearChanges);
    assertBroken(AuditJudge.RECORDS);
  }

  @Test
  void anEntryMaySayThatItsChangesAreUnknown() {
    changeSecond(it -> it.clearChanges().setChangesUnknown(true));
    assertThat(judge().violations()).isEmpty();
  }

  @Test
  void findsRecordsThatAClientHasReadAndNoEntryHas() {
    Endpoint read = new Endpoint(NAME, 2, 2, new TreeMap<>(Map.of("A", "60 192.0.2.9")));
    Read.View view = new Read.View("a", 2, 2, List.of(read));
    history.add(new Read("bob", Read.Consistency.LOCAL, 0, List.of(NAME), SPAN, view));
    assertBroken(AuditJudge.RECORDS);
  }

  @Test
  void aMissingEntryNeedsAMarkedGap() {
    entries.remove(1);
    assertBroken(AuditJudge.GAPS, AuditJudge.COMPLETE, AuditJudge.RECORDS);

    gaps.add(JournalGap.newBuilder().setFirstSequence(2).setLastSequence(2).build());
    assertThat(judge().violations()).isEmpty();
  }

  @Test
  void findsAnAuditLogThatHasLostItsEndInACrash() {
    entries.removeLast();
    newest--;
    assertBroken(AuditJudge.COMPLETE);
  }

  @Test
  void findsAnEntryThatAReplayHasWrittenTwice() {
    entries.add(entry(3).toBuilder().setSequence(++newest).build());
    assertBroken(AuditJudge.GENUINE);
  }

  @Test
  void aRequestWhoseResultWasLostMayHaveAnEntry() {
    send(4, new Outcome.Unknown("deadline"));
    assertThat(judge().violations()).isEmpty();

    entries.add(entry(4));
    newest++;
    assertThat(judge().violations()).isEmpty();
  }

  @Test
  void aRequestThatWasTurnedAwayHasNoEntry() {
    send(4, new Outcome.TurnedAway("no leader"));
    entries.add(entry(4));
    newest++;
    assertBroken(AuditJudge.GENUINE);
  }
}
