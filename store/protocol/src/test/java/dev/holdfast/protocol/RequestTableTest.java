package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.DatedId;
import dev.holdfast.protocol.state.ForgottenRequestIds;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Repeated requests are recognised for as long as promised.
final class RequestTableTest {

  private static final Instant START = Instant.parse("2025-10-19T22:00:00Z");
  private static final Digest BODY = Digest.ofContent(new byte[0]);

  /// A table with one reply for each millisecond since the start.
  private static RequestTable after(int replies) {
    RequestTable table = RequestTable.EMPTY;
    for (int i = 0; i < replies; i++) {
      table =
          table.remember(
              new Request.Key("r-" + i, BODY),
              Reply.first(i, new Outcome.ZoneDeleted(DomainName.ROOT)),
              START.plusMillis(i),
              true);
    }
    return table;
  }

  @Test
  void remembersSinceAnyTimeIfItDroppedNoRequest() {
    assertThat(RequestTable.EMPTY.remembersSince(Instant.EPOCH, START)).isTrue();
    assertThat(after(10).remembersSince(Instant.EPOCH, START)).isTrue();
  }

  @Test
  void aFullTableRemembersOnlySinceARecentTime() {
    int replies = Limits.REMEMBERED_REQUESTS + 1;
    RequestTable full = after(replies);
    Instant now = START.plusMillis(replies);

    assertThat(full.find("r-1")).isPresent();
    assertThat(full.remembersSince(START.plusMillis(1), now)).isFalse();
    assertThat(full.remembersSince(START.plusMillis(replies / 2), now)).isTrue();
  }

  @Test
  void remembersNoLongerThanTheRequestMemory() {
    RequestTable table =
        after(10)
            .remember(
                new Request.Key("late", BODY),
                Reply.first(11, new Outcome.ZoneDeleted(DomainName.ROOT)),
                START.plus(Limits.REQUEST_MEMORY).plusSeconds(1),
                true);
    Instant now = START.plus(Limits.REQUEST_MEMORY).plusSeconds(2);

    assertThat(table.find("r-0")).isEqualTo(Optional.empty());
    assertThat(table.remembersSince(START, now)).isFalse();
    assertThat(table.remembersSince(now.minus(Duration.ofMinutes(14)), now)).isTrue();
  }

  @Test
  void keepsAnUndatedIdLongerThanItsReply() {
    String dated = "0193e5a1-7c00-7abc-8def-0123456789ab-1";
    StoreFixture store = StoreFixture.withZone();
    Command put = store.put("api.example.", StoreFixture.a(1));
    assertThat(store.applyOnce("plain", put)).isInstanceOf(Outcome.RecordSetsPut.class);
    assertThat(store.applyOnce(dated, put)).isInstanceOf(Outcome.RecordSetsPut.class);
    store.pass(Limits.REQUEST_MEMORY.plusSeconds(1));
    store.applyOnce("another", put);

    assertThat(store.state().requests().find("plain")).isEmpty();
    assertThat(store.applyOnce("plain", put))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.refusals().getFirst().rule()).isEqualTo("request-forgotten"));
    assertThat(store.state().requests().find("plain")).isEmpty();
    assertThat(DatedId.madeAt(dated)).contains(Instant.parse("2024-12-20T19:53:05.792Z"));
    assertThat(store.state().requests().spent().contains(dated)).isFalse();
  }

  @Test
  void dropsTheOldestSpentIdsBeyondTheLimit() {
    ForgottenRequestIds ids = ForgottenRequestIds.NONE;
    for (int i = 0; i <= ForgottenRequestIds.KEPT; i++) {
      ids = ids.with("r-" + i);
    }

    assertThat(ids.contains("r-0")).isFalse();
    assertThat(ids.contains("r-1")).isTrue();
    assertThat(ids.contains("r-" + ForgottenRequestIds.KEPT)).isTrue();
  }

  @Test
  void aTableIsRebuiltFromItsStoredEntries() {
    StoreFixture fixture = new StoreFixture();
    fixture.applyOnce("old", new Command.OpenPlan());
    assertThat(fixture.state().requests().forgottenBefore(Instant.MAX)).isEmpty();
    fixture.pass(Limits.REQUEST_MEMORY);
    fixture.applyOnce("new", new Command.OpenPlan());
    RequestTable stored = fixture.state().requests();

    RequestTable rebuilt =
        RequestTable.of(
            stored.bySequence().values(),
            stored.nextSequence(),
            ForgottenRequestIds.of(
                List.copyOf(stored.spent().inOrder().values()), stored.spent().next()));

    assertThat(rebuilt).isEqualTo(stored);
    assertThat(rebuilt.spent().contains("old")).isTrue();
    assertThat(rebuilt.forgottenBefore(Instant.MAX)).contains(fixture.now());
  }

  @Test
  void findsNoTimeInOtherIds() {
    assertThat(DatedId.madeAt("0000000A-00fF-7000-B000-")).contains(Instant.ofEpochMilli(0xa00ff));
    assertThat(
            List.of(
                "",
                "0000000a-00ff-7000-b000",
                "0000000a-00ff-4000-b000-0",
                "0000000a-00ff-7000-c000-0",
                "0000000x-00ff-7000-b000-0",
                "0000000a.00ff-7000-b000-0"))
        .allMatch(id -> DatedId.madeAt(id).isEmpty());
  }
}
