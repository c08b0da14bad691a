package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a name with a definition may answer, and how writes of plain records change the definition.
class WantedTest {
  private static final RecordSet TEXT = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[1]));

  private final Wanted pooled = pooled(FailurePolicy.Action.FAIL_OPEN);

  @Test
  void aPoolCouldAnswerOnlyWithItsValuesAndItsTtl() {
    assertThat(pooled.couldAnswer(RecordSets.of(a(2)))).isTrue();
    assertThat(
            List.of(RecordSets.of(a(3)), RecordSets.of(a(2).withTtl(5)), RecordSets.of(a(2), TEXT)))
        .noneMatch(pooled::couldAnswer);
  }

  @ParameterizedTest
  @EnumSource
  void onlyFailingClosedCouldAnswerNothing(FailurePolicy.Action action) {
    assertThat(pooled(action).couldAnswer(RecordSets.NONE))
        .isEqualTo(action == FailurePolicy.Action.FAIL_CLOSED);
  }

  @Test
  void anAliasCouldAnswerAnyAddressWithItsTtl() {
    Wanted alias = new Wanted(RecordSets.NONE, alias());

    assertThat(List.of(RecordSets.NONE, RecordSets.of(a(3)))).allMatch(alias::couldAnswer);
    assertThat(alias.couldAnswer(RecordSets.of(a(3).withTtl(5)))).isFalse();
  }

  @Test
  void anotherAnswerOfTheSameDefinitionIsNoChange() {
    assertThat(pooled.isSameAs(new Wanted(RecordSets.of(a(2)), pooled.definition()))).isTrue();
    assertThat(pooled.isSameAs(new Wanted(RecordSets.of(a(1), TEXT), pooled.definition())))
        .isFalse();
  }

  @Test
  void aWriteEndsTheDefinitionOnlyOfTheTypeThatItChanges() {
    assertThat(pooled.overwrittenBy(RecordSets.of(a(1), TEXT)).definition())
        .isEqualTo(pooled.definition());
    assertThat(pooled.overwrittenBy(RecordSets.of(a(2))).definition()).isEqualTo(Definition.NONE);
  }

  @Test
  void aDefinitionStandsBesideNeitherACnameNorAnotherOneOfItsType() {
    RecordSets cname = RecordSets.of(RecordSet.of(RecordType.CNAME, 60, Rdata.of(new byte[1])));

    assertThat(new Wanted(cname, alias()).isValid()).isFalse();
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> new Definition(pooled.definition().pooled(), alias().aliases()));
  }

  /// The size decides whether a plan fits, so members of all releases must agree on it.
  @Test
  void eachPartAddsToTheSizeOfAPlan() {
    int oneAddress = 8 + 8 + 4;
    int pool = "main".length() + oneAddress;
    int plain = oneAddress + "www/up".length() + pool;

    assertThat(pooled.definition().octets()).isEqualTo(plain);
    assertThat(regional().octets()).isEqualTo(plain + pool + 2 * 24);
    assertThat(new Intent(alias(), List.of(RecordType.TXT, RecordType.NS), false).octets())
        .isEqualTo(8 + 12 + 2 * 2);
  }

  @Test
  void anEarlierPlannerGetsThePoolsAndOwnValuesOfEachVariant() {
    Pools pools = Pools.of(regional());

    assertThat(pools.of(RecordType.A, 0))
        .extracting(Pools.Pool::values)
        .containsExactly(a(1).rdata(), a(2).rdata());
    assertThat(pools.of(RecordType.A, 1))
        .extracting(Pools.Pool::values)
        .containsExactly(a(3).rdata(), a(2).rdata());
    assertThat(pools.of(RecordType.AAAA, 0)).isEmpty();
    assertThat(pools.octets()).isEqualTo(4 * (8 + 8 + 4));
  }

  @Test
  void theFailOverOfAnEarlierPlannerMayDeleteOnlyAPooledType() {
    Pools pools = Pools.of(pooled.definition());

    assertThat(pools.allows(RecordSets.of(a(1), TEXT), RecordSets.of(TEXT))).isTrue();
    assertThat(pools.allows(RecordSets.of(a(1), TEXT), RecordSets.of(a(1)))).isFalse();
  }

  @Test
  void refusesPoolsThatWouldGiveAnInvalidAnswer() {
    List<Pool> wrong = pools(TEXT);
    PooledSet.Rule valid = rule(pools(a(3)));

    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> definition(FailurePolicy.STANDARD, wrong, List.of()));
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> definition(FailurePolicy.STANDARD, pools(a(1)), List.of(rule(wrong))));
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(
            () -> definition(FailurePolicy.STANDARD, pools(a(1)), Collections.nCopies(101, valid)));
  }

  @Test
  void aPoolOfAnEarlierPlannerHasEachValueOnceAndInOrder() {
    Rdata one = a(1).rdata().getFirst();
    Rdata two = a(2).rdata().getFirst();

    assertThat(new Pools.Pool(RecordType.A, 60, List.of(two, one), 0).values())
        .containsExactly(one, two);
    assertThat(new Pools.Pool(RecordType.A, 60, List.of(one, one), 0).values())
        .containsExactly(one);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Pools.Pool(RecordType.TXT, 60, List.of(one), 0));
  }

  @Test
  void theOrderOfTypesInADefinitionDoesNotMatter() {
    Alias four = new Alias(RecordType.A, 0, DomainName.of("lb.example."));
    Alias six = new Alias(RecordType.AAAA, 0, four.target());

    assertThat(new Definition(List.of(), List.of(six, four)))
        .isEqualTo(new Definition(List.of(), List.of(four, six)));
  }

  private static Definition alias() {
    return new Definition(
        List.of(), List.of(new Alias(RecordType.A, 60, DomainName.of("lb.example."))));
  }

  private static Definition regional() {
    return definition(FailurePolicy.STANDARD, pools(a(1)), List.of(rule(pools(a(3)))));
  }

  private static PooledSet.Rule rule(List<Pool> pools) {
    return new PooledSet.Rule(
        new Clients(List.of(Network.of("10.0.0.0/8")), List.of(new GeoLocation("EU"))), pools);
  }

  private static Wanted pooled(FailurePolicy.Action action) {
    return new Wanted(
        RecordSets.of(a(1)), definition(new FailurePolicy(50, action), pools(a(1)), List.of()));
  }

  private static Definition definition(
      FailurePolicy policy, List<Pool> pools, List<PooledSet.Rule> rules) {
    var check = new HealthCheck.Options(HealthCheck.Protocol.HTTP, 80, "www", "/up");
    return new Definition(List.of(new PooledSet(a(2), pools, policy, rules, check)), List.of());
  }

  private static List<Pool> pools(RecordSet member) {
    return List.of(
        new Pool(
            "main",
            List.of(
                new Pool.Member(
                    member.rdata().getFirst(), RecordSet.MAX_WEIGHT, Pool.Status.OBEY))));
  }

  private static RecordSet a(int last) {
    return RecordSet.of(RecordType.A, 60, Rdata.of(new byte[] {10, 0, 0, (byte) last}));
  }
}
