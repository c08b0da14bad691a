package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: every applied command is in the audit log with its result.
class AuditingTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void anEntryHasCallerCommandTimeReasonAndResult() {
    store.apply("ops", "more room", store.put("api.example.", a(1)));

    assertThat(last())
        .isEqualTo(
            new AuditEntry(
                2,
                Instant.parse("2025-10-19T22:00:00Z"),
                2,
                "ops",
                "more room",
                "PutRecordSets",
                List.of("api.example. A"),
                true,
                "1 name written as generation 2",
                List.of(),
                Optional.of(new AuditEntry.Facts(List.of(), 0, true, 0, List.of()))));
  }

  @Test
  void logsARefusalWithItsCause() {
    store.apply(store.put("api.example.", a(1)));
    store.apply(store.delete("api.example."));

    assertThat(last().accepted()).isFalse();
    assertThat(last().result()).isEqualTo("refused");
    assertThat(last().revision()).isEqualTo(2);
    assertThat(last().subjects()).containsExactly("api.example.");
    assertThat(facts().changed()).isFalse();
    assertThat(facts().refusals())
        .containsExactly(
            new Refusal.GuardBroken(
                owner("api.example."),
                new Guard.Violation.RunsOut(Guard.Essential.ADDRESS, 1),
                Refusal.SetBy.DEFAULT,
                Optional.empty()));
  }

  @Test
  void logsTheSubjectsAndTheResultOfEachCommand() {
    long plan = store.plan("api.example.", only(a(1)));
    assertThat(last().command()).isEqualTo("SealPlan");
    assertThat(last().result()).startsWith("sealed with 1 name, digest ");
    List<AuditEntry> planning = List.copyOf(store.state().audit().after(1));
    assertThat(summary(planning.get(0))).isEqualTo("OpenPlan []: plan 2 opened");
    assertThat(summary(planning.get(1)))
        .isEqualTo("StageRecordSets [plan 2, chunk 0]: 1 name staged in 1 chunk");
    assertThat(planning.get(2).subjects()).containsExactly("plan 2");
    assertLogged(
        store.enact(plan, Command.Mode.ATOMIC),
        "EnactPlan [plan 2, all its names]: 1 name enacted, 0 already live, 0 refused");
    assertLogged(
        new Command.EnactPlan(
            plan,
            new Command.Scope.Named(List.of(owner("api.example."))),
            Command.Mode.INDEPENDENT,
            List.of()),
        "EnactPlan [plan 2, 1 name]: 0 names enacted, 1 already live, 0 refused");
    store.apply(store.put("api.example.", a(2)));
    assertLogged(
        back(new Command.Selection.Endpoints(List.of(owner("api.example."))), true),
        "RollBack [api.example.]: 1 name rolled back as generation 4 and frozen");
    assertLogged(
        new Command.Unfreeze(new Command.Held.Endpoints(List.of(owner("api.example.")))),
        "Unfreeze [api.example.]: 1 unfrozen");
    assertLogged(
        back(new Command.Selection.Endpoints(List.of(owner("api.example."))), false),
        "RollBack [api.example.]: 1 name rolled back as generation 5");
    assertLogged(
        back(new Command.Selection.LiveFrom(plan), false),
        "RollBack [all names live from plan 2]: refused");
    assertLogged(
        new Command.CleanUp(1, Duration.ZERO, Optional.empty()),
        "CleanUp [all but the newest 1]: 0 plans cleaned, 0 spared");
    assertLogged(
        new Command.ClaimEnactment("bind", plan, Duration.ofMinutes(1)),
        "ClaimEnactment [target bind, plan 2]: claimed until 2025-10-19T22:01:00Z");
    assertLogged(
        new Command.ReportEnactment("bind", plan, List.of(owner("api.example."))),
        "ReportEnactment [target bind, plan 2, 1 name]: 1 name reported, 0 already reported,"
            + " 0 refused");
    assertLogged(new Command.AbandonPlan(plan), "AbandonPlan [plan 2]: refused");
    assertLogged(new Command.ForgetTarget("bind"), "ForgetTarget [target bind]: forgotten");
    assertLogged(new Command.AbandonPlan(plan), "AbandonPlan [plan 2]: abandoned");
    assertLogged(
        new Command.ReportBackends(
            "planner-1", List.of(new Backend("web-1", "timeout", List.of()))),
        "ReportBackends [planner planner-1]: 1 backend went up or down");
    assertLogged(new Command.Freeze(new Command.Held.WholeStore()), "Freeze [the store]: 1 frozen");
    assertLogged(
        new Command.Unfreeze(new Command.Held.WholeStore()), "Unfreeze [the store]: 1 unfrozen");
    assertLogged(
        new Command.Freeze(new Command.Held.WholeZone(owner("example."))),
        "Freeze [zone example.]: 1 frozen");
    assertLogged(
        new Command.Unfreeze(new Command.Held.WholeZone(owner("example."))),
        "Unfreeze [zone example.]: 1 unfrozen");
    assertLogged(
        new Command.SetGuards(owner("example."), Optional.empty(), GuardSettings.NONE),
        "SetGuards [zone example.]: guards set");
    assertLogged(
        new Command.SetGuards(
            owner("example."), Optional.of(owner("api.example.")), GuardSettings.NONE),
        "SetGuards [api.example.]: guards set");
    assertLogged(
        new Command.SetHistoryLimit(owner("example."), 3),
        "SetHistoryLimit [zone example.]: history limit set to 3");
    assertLogged(
        new Command.GrantOverride(
            List.of("never-empty"), List.of(owner("api.example.")), Duration.ofHours(1), 1),
        "GrantOverride [api.example.]: override 1 granted");
    assertLogged(
        store.delete("api.example.", 1L),
        "DeleteRecordSets [api.example.]: 1 record set deleted as generation 6");
    assertLogged(new Command.RevokeOverride(1), "RevokeOverride [override 1]: override 1 revoked");
    assertLogged(
        new Command.DeleteZone(owner("example."), List.of()),
        "DeleteZone [zone example.]: deleted");
    store.zone("example.net.");
    assertThat(summary(last()))
        .isEqualTo("CreateZone [zone example.net.]: created as generation 7");
    long imported = store.plan("www.example.net.", only(a(1)));
    assertLogged(
        new Command.ImportZone(
            owner("example.net."), StoreFixture.SOA, Serial.FIRST, imported, List.of()),
        "ImportZone [zone example.net., plan 8]: 1 name imported");
  }

  @Test
  void format8KeepsItsWordingBecauseChecksumsCoverIt() {
    store.format(8);
    long plan = store.plan("api.example.", only(a(1)));
    assertThat(last().result()).startsWith("sealed with 1 endpoints, digest ");
    assertLogged(
        store.enact(plan, Command.Mode.ATOMIC),
        "EnactPlan [plan 2, all its endpoints]: 1 endpoints enacted, 0 live already, 0 refused");
    assertLogged(
        store.put("api.example.", a(2)),
        "PutRecordSets [api.example. A]: 1 endpoints written as generation 3");
    assertLogged(
        back(new Command.Selection.LiveFrom(plan + 9), false),
        "RollBack [all that is live from plan 11]: refused");
    assertLogged(
        new Command.SetHistoryLimit(owner("example."), 3),
        "SetHistoryLimit [zone example.]: 3 contents kept");
  }

  @Test
  void anEntryOfEitherWordingMatchesItsOutcome() {
    store.apply(store.put("api.example.", a(1)));
    assertThat(last().hasResultOf(new Outcome.RecordSetsPut(2, 1))).isTrue();
    store.format(8);
    store.apply(store.put("api.example.", a(2)));
    assertThat(last().hasResultOf(new Outcome.RecordSetsPut(3, 1))).isTrue();
    assertThat(last().hasResultOf(new Outcome.RecordSetsPut(2, 1))).isFalse();
  }

  @Test
  void aResultGivesTimesInWholeSeconds() {
    Instant end = Instant.parse("2025-10-19T22:01:00.123456789Z");

    assertThat(
            Stream.<Outcome>of(
                    new Outcome.EnactmentClaimed("bind", 2, end),
                    new Outcome.Drained(1, Optional.of(end), 0),
                    new Outcome.TokenAdded("ci", Optional.of(end)))
                .map(Outcome::summary))
        .containsExactly(
            "claimed until 2025-10-19T22:01:00Z",
            "drain 1, until 2025-10-19T22:01:00Z",
            "added, valid until 2025-10-19T22:01:00Z");
  }

  @Test
  void listsOnlyTheFirstTenSubjectsAndRefusals() {
    List<Command.Put> ten = puts(10);
    store.apply(new Command.PutRecordSets(ten, List.of(), List.of()));
    assertThat(last().subjects()).hasSize(10);
    assertThat(facts().refusals()).hasSize(10);
    store.apply(new Command.PutRecordSets(puts(11), List.of(), List.of()));
    assertThat(last().subjects()).hasSize(11).last().isEqualTo("and 1 more");
    assertThat(facts().refusals()).hasSize(10);
    assertThat(facts().refusalCount()).isEqualTo(11);
    store.format(5);
    store.apply(new Command.PutRecordSets(puts(11), List.of(), List.of()));
    assertThat(last().refusals()).hasSize(11).last().isEqualTo("and 1 more");
  }

  @Test
  void logsARepeatedRequestOnce() {
    Request request =
        new Request(
            Optional.of(new Request.Key("id", Digest.ofContent(new byte[0]))),
            "someone",
            "",
            new Command.OpenPlan());
    Step first = Protocol.apply(store.state(), request, Instant.EPOCH);
    Step again = Protocol.apply(first.state(), request, Instant.EPOCH);
    assertThat(first.state().audit().last()).isEqualTo(2);
    assertThat(again.state().audit()).isEqualTo(first.state().audit());
  }

  @Test
  void theLogKeepsTheNewestEntriesWithoutGaps() {
    AuditLog log = AuditLog.EMPTY;
    assertThat(log.oldest()).isEmpty();
    for (int i = 1; i <= AuditLog.KEPT; i++) {
      log = log.with(entry(i));
    }
    assertThat(log.oldest()).contains(1L);
    log = log.with(entry(AuditLog.KEPT + 1));
    assertThat(log.oldest()).contains(2L);
    assertThat(log.entries()).hasSize(AuditLog.KEPT);
    assertThat(log.after(AuditLog.KEPT))
        .extracting(AuditEntry::sequence)
        .containsExactly((long) AuditLog.KEPT + 1);
    assertThat(log.next()).isEqualTo(AuditLog.KEPT + 2);
    AuditLog full = log;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> full.with(entry(3)))
        .withMessageContaining("does not follow");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new AuditLog(full.entries(), 3))
        .withMessageContaining("not 3");
  }

  private void assertLogged(Command command, String expected) {
    store.apply(command);
    assertThat(summary(last())).isEqualTo(expected);
  }

  private static String summary(AuditEntry entry) {
    return "%s %s: %s".formatted(entry.command(), entry.subjects(), entry.result());
  }

  private AuditEntry.Facts facts() {
    return last().facts().orElseThrow();
  }

  private AuditEntry last() {
    return store.state().audit().entries().get(store.state().audit().last());
  }

  private static AuditEntry entry(long sequence) {
    return new AuditEntry(
        sequence,
        Instant.EPOCH,
        0,
        "",
        "",
        "OpenPlan",
        List.of(),
        true,
        "",
        List.of(),
        Optional.empty());
  }

  private static List<Command.Put> puts(int count) {
    return new ArrayList<>(
        IntStream.range(0, count)
            .mapToObj(i -> new Command.Put(owner("e%d.elsewhere.".formatted(i)), a(1)))
            .toList());
  }

  private static Command back(Command.Selection selection, boolean freeze) {
    return new Command.RollBack(selection, new Command.Destination.Previous(), List.of(), freeze);
  }

  private static DomainName owner(String name) {
    return DomainName.of(name);
  }
}
