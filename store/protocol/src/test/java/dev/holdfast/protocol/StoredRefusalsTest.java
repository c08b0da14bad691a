package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: the caller of a command always gets the cause of a refusal, but the state has causes only
/// from format 6 on. Before that it has the texts that released nodes store.
///
/// The server's `RefusalTextTest` compares the text of each cause with that of the release.
class StoredRefusalsTest {

  private static final Digest BODY = Digest.ofContent(new byte[0]);

  @Tag("not-for-pit")
  @ParameterizedTest
  @ValueSource(ints = {3, 5, 6})
  void storesCausesOnlyFromFormatSixOn(int format) {
    RandomCommands commands = new RandomCommands(format);
    State state = State.begunIn(format);
    int refused = 0;
    for (int i = 0; i < 2000; i++) {
      Request.Key key = new Request.Key("r-" + i, BODY);
      Step step =
          Protocol.apply(
              state,
              new Request(Optional.of(key), "ada", "", commands.next(state)),
              Instant.EPOCH.plusSeconds(i));
      state = step.state();
      List<Refusal> fresh = step.reply().outcome().refusals();
      if (fresh.isEmpty()) {
        continue;
      }
      refused++;
      List<Refusal> stored =
          state.requests().find(key.id()).orElseThrow().reply().outcome().refusals();
      AuditEntry audited = state.audit().entries().get(state.audit().last());

      assertThat(fresh).doesNotHaveAnyElementsOfTypes(Refusal.Text.class);
      assertThat(audited.lists(stored.getFirst())).isTrue();
      if (format >= 6) {
        assertThat(stored).isEqualTo(fresh);
        assertThat(audited.facts().orElseThrow().refusals()).isEqualTo(fresh);
        assertThat(audited.refusals()).isEmpty();
      } else {
        assertThat(stored).isEqualTo(fresh.stream().map(Refusal::text).toList());
        assertThat(audited.refusals()).isEqualTo(fresh.stream().map(Refusal::message).toList());
        assertThat(audited.facts()).isEmpty();
      }
    }
    assertThat(refused).isGreaterThan(200);
  }

  @Test
  void formatTwoStoresTheNextStepWithTheLimitsOfPlans() {
    assertThat(storedInFormatTwo(Limit.OPEN_PLANS))
        .endsWith("fewer than 0 open plans; seal some, or clean up; found 0 open");
    assertThat(storedInFormatTwo(Limit.SEALED_PLANS))
        .endsWith("fewer than 0 sealed plans; clean up; found 0 sealed");
    assertThat(storedInFormatTwo(Limit.STAGED_OCTETS_OF_CALLER))
        .contains(
            "at most 0 octets in the open plans of one caller; seal some, or clean up; found");
    assertThat(storedInFormatTwo(Limit.STAGED_OCTETS))
        .contains("at most 0 octets in all plans; clean up; found");
  }

  /// The refusal of a plan when `limit` allows nothing.
  private static String storedInFormatTwo(Limit limit) {
    StoreFixture store = new StoreFixture();
    store.format(2);
    store.limit(limit, 0);
    if (store.apply(new Command.OpenPlan()) instanceof Outcome.PlanOpened(long plan)) {
      Command.Desired desired =
          new Command.Desired(
              RandomCommands.NAMES.getFirst(), StoreFixture.only(StoreFixture.a(1)));
      store.apply(new Command.StageRecordSets(plan, 0, List.of(desired)));
    }
    AuditLog audit = store.state().audit();
    return audit.entries().get(audit.last()).refusals().getFirst();
  }
}
