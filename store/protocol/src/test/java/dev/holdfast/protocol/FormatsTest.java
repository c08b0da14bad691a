package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.format.Feature;
import dev.holdfast.format.NewFields;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Pools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the mark on a new field decides what a command needs, and what an older format gets.
class FormatsTest {

  private static final DomainName APEX = DomainName.of("example.");

  @Test
  void aNewFieldNeedsItsFormatOnlyWhenItIsSet() {
    assertThat(Formats.of(chunk(Pools.NONE))).isEqualTo(1);
    assertThat(Formats.of(chunk(pools()))).isEqualTo(6);
  }

  @Test
  void aDispensableFieldIsLeftOutOnlyForFormatsThatLackIt() {
    assertThat(Formats.fitted(chunk(pools()), 5)).isEqualTo(chunk(Pools.NONE));
    assertThat(Formats.fitted(chunk(pools()), 6)).isEqualTo(chunk(pools()));
  }

  @Test
  void anyOtherNewFieldStaysSoThatTheCommandIsRefused() {
    Command fitted = Formats.fitted(unsignWithDsTtl(List.of(7L)), 5);

    assertThat(fitted).isEqualTo(unsignWithDsTtl(List.of()));
    assertThat(Formats.of(fitted)).isEqualTo(6);
  }

  @Test
  void aNewRecordIsLeftOutOfItsListTogetherWithTheRecordThatNeedsIt() {
    Command old = new Command.OpenPlan();
    List<Command> commands = List.of(old, new Command.ChangeKeys(new KeyChange.ExportKeys(APEX)));

    assertThat(NewFields.without(commands, since -> !since.value().isIn(5), it -> it))
        .contains(List.of(old));
  }

  @Test
  void theFormatOfAStateOnlyRises() {
    State begun = State.begunIn(5);

    assertThat(begun.isEmpty()).isTrue();
    assertThat(begun.drawingGeneration().isEmpty()).isFalse();
    assertThat(begun.reaching(6).rules()).isEqualTo(Rules.of(6));
    assertThat(begun.reaching(5)).isSameAs(begun);
    assertThat(begun.reaching(4)).isSameAs(begun);
  }

  @ParameterizedTest
  @CsvSource({
    "'1', false",
    "'1 10', false",
    "'1 9 10', false",
    "'1 8 9', false",
    "'1 8 9 10', false",
    "'1 8', true",
    "'1 8 10', true",
    "'1 2 10', true"
  })
  void onlyAClusterThatComesFromBelowFormat9HidesParentRecords(String formats, boolean hides) {
    State state = State.begunIn(Formats.OLDEST).drawingGeneration();
    for (String format : formats.split(" ", -1)) {
      state = Protocol.reaching(state, Integer.parseInt(format));
    }

    assertThat(state.hidesParentRecords()).isEqualTo(hides);
    assertThat(Restoration.of(state, 1, "operator", "a restore").hidesParentRecords())
        .isEqualTo(hides);
  }

  @Test
  void aNewKindOfValueInAnOldFieldNeedsItsFormat() {
    StoreFixture store = new StoreFixture();

    assertThat(Formats.of(store.put("www.example.", StoreFixture.a(1)))).isEqualTo(1);
    assertThat(Formats.of(new Command.RevokeToken("dhcp.example")))
        .isEqualTo(Feature.IMPORTED_KEYS.format())
        .isGreaterThan(Formats.of(new Command.RevokeToken("dhcp")));
    assertThat(Formats.of(grant("never-empty", Duration.ofHours(1)))).isEqualTo(1);
    assertThat(Formats.of(grant("never-empty", Limits.WITHOUT_END)))
        .isEqualTo(Feature.DHCP_LEASES.format());
    assertThat(Formats.of(grant("dead-answer", Duration.ofHours(1))))
        .isEqualTo(Feature.WORKING_ANSWERS.format());
  }

  private static Command grant(String rule, Duration validFor) {
    return new Command.GrantOverride(List.of(rule), List.of(APEX), validFor, 1);
  }

  private static Command unsignWithDsTtl(List<Long> overrides) {
    return new Command.ChangeKeys(
        new KeyChange.UnsignZone(APEX, false, Optional.of(Duration.ofHours(1)), overrides));
  }

  private static Pools pools() {
    return new Pools(List.of(new Pools.Pool(RecordType.A, 60, StoreFixture.a(1, 2).rdata(), 0)));
  }

  private static Command chunk(Pools pools) {
    return new Command.StageRecordSets(
        1, 0, List.of(new Command.Desired(APEX, RecordSets.of(StoreFixture.a(1)), pools)));
  }
}
