package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.name;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.wanted.Pools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The guards protect the clients of every variant, and no writer drops variants unnoticed.
class VariantsTest {
  private static final String WWW = "www.example.";
  private static final Clients EU = new Clients(List.of(), List.of(new GeoLocation("EU")));
  private static final Clients OFFICE = new Clients(List.of(Network.of("10.0.0.0/8")), List.of());

  private final StoreFixture store = StoreFixture.withZone();

  private static RecordSet varied(RecordSet catchAll, RecordSet inEurope) {
    return RecordSet.joined(List.of(catchAll, inEurope), List.of(EU));
  }

  private static RecordSet weighted(String first, String second) {
    return new RecordSet(RecordType.CNAME, 60, List.of(name(first), name(second)), List.of(1, 2));
  }

  private List<String> put(String owner, RecordSet set, Long... overrides) {
    return store.refusals(store.put(owner, set, overrides));
  }

  private void guards(OptionalInt least, OptionalInt maxRemoval, Optional<List<Network>> allowed) {
    store.guards(
        "example.",
        new GuardSettings(
            least,
            maxRemoval,
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            allowed));
  }

  private List<String> enact(PlanOrigin.Source source, RecordSet set, Pools pools) {
    long plan =
        store.plan(source, List.of(new Command.Desired(DomainName.of(WWW), only(set), pools)));
    return store.refusals(store.enact(plan, Command.Mode.INDEPENDENT));
  }

  private static Pools.Pool pool(int variant, RecordSet values) {
    return new Pools.Pool(RecordType.A, values.ttlSeconds(), values.rdata(), variant);
  }

  @Test
  void noVariantIsEmpty() {
    List<Variant> empty = List.of(new Variant(EU, List.of(), List.of()));

    assertThatThrownBy(() -> new RecordSet(RecordType.A, 60, a(1).rdata(), List.of(), empty))
        .hasMessageContaining("has no values");
  }

  @Test
  void digestCoversConditionsValuesAndTheirOrder() {
    assertThat(
            Stream.of(
                    a(1),
                    varied(a(1), a(2)),
                    varied(a(1), a(3)),
                    RecordSet.joined(List.of(a(1), a(2)), List.of(OFFICE)),
                    RecordSet.joined(List.of(a(1), a(2), a(2)), List.of(OFFICE, EU)),
                    RecordSet.joined(List.of(a(1), a(2), a(2)), List.of(EU, OFFICE)))
                .map(set -> PlanDigest.extend(PlanDigest.EMPTY, DomainName.of(WWW), only(set))))
        .doesNotHaveDuplicates();
  }

  @Test
  void variantsWeightedCnamesAndTheirOverrideNeedFormatSix() {
    DomainName www = DomainName.of(WWW);
    Command.Branch branch =
        new Command.Branch(List.of(new Command.Put(www, varied(a(1), a(2)))), List.of());

    assertThat(
            Stream.of(
                    store.put(WWW, varied(a(1), a(2))),
                    store.put(WWW, weighted("a.test.", "b.test.")),
                    new Command.Transact(
                        List.of(), new Command.Branch(List.of(), List.of()), branch, List.of()),
                    new Command.StageRecordSets(
                        1, 0, List.of(new Command.Desired(www, only(varied(a(1), a(2)))))),
                    new Command.GrantOverride(
                        List.of("keep-variants"), List.of(www), Duration.ofHours(1), 1))
                .map(Formats::of))
        .containsOnly(6);
    assertThat(Formats.of(store.put(WWW, a(1)))).isEqualTo(1);
  }

  @Test
  void droppingVariantsNeedsAnOverride() {
    put(WWW, varied(a(1), a(2)));

    assertThat(put(WWW, a(1))).containsExactly("keep-variants " + WWW);
    assertThat(enact(PlanOrigin.Source.OTHER, cname("a.test."), Pools.NONE))
        .containsExactly("keep-variants " + WWW);
    assertThat(put(WWW, a(1), store.grant(1, "keep-variants", WWW))).isEmpty();
  }

  @Test
  void aPlannerThatReadsRulesMayDropVariants() {
    put(WWW, varied(a(1), a(2)));

    assertThat(enact(PlanOrigin.Source.FILES, a(1), Pools.NONE)).isEmpty();
  }

  @Test
  void refusesVariantsBesideSignaturesFromElsewhere() {
    RecordSet signatures = RecordSet.of(RecordType.RRSIG, 60, Rdata.of(new byte[32]));
    long plan = store.plan(WWW, RecordSets.of(varied(a(1), a(2)), signatures));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC)))
        .containsExactly("bad-record-set " + WWW);
  }

  @Test
  void everyTargetOfACnameKeepsItsAddresses() {
    put("us.example.", a(1));
    put("eu.example.", a(2));
    put(WWW, varied(cname("us.example."), cname("eu.example.")));

    assertThat(put(WWW, varied(cname("us.example."), cname("typo.example."))))
        .containsExactly("never-empty " + WWW);
    assertThat(put(WWW, varied(weighted("us.example.", "typo.example."), cname("eu.example."))))
        .containsExactly("never-empty " + WWW);
    assertThat(
            store.refusals(
                store.delete("eu.example.", store.grant(1, "never-empty", "eu.example."))))
        .containsExactly("never-empty " + WWW);
  }

  @Test
  void aVariantThatAlreadyLeadsNowhereDoesNotHoldUpTheOthers() {
    put("us.example.", a(1));
    put(WWW, varied(cname("us.example."), cname("later.example.")));

    assertThat(put("us.example.", a(3))).isEmpty();
    assertThat(store.contents("us.example.")).isEqualTo(only(a(3)));
  }

  @Test
  void minAddressesAndAllowedNetworksJudgeEachVariant() {
    put(WWW, varied(a(1), a(3, 4)));
    put("alias.example.", cname(WWW));
    guards(OptionalInt.of(2), OptionalInt.empty(), Optional.of(List.of(Network.of("10.0.0.0/28"))));

    assertThat(put(WWW, varied(a(1, 2, 5), a(3))))
        .containsExactly("min-addresses " + WWW, "min-addresses alias.example.");
    assertThat(put(WWW, varied(a(1), a(3, 99)))).contains("allowed-networks " + WWW);
    assertThat(put(WWW, varied(a(2), a(3, 4, 5)))).as("the catch-all gets no worse").isEmpty();
  }

  @Test
  void maxRemovalJudgesAllVariantsTogether() {
    put(WWW, varied(a(1, 2, 3), a(4)));
    guards(OptionalInt.empty(), OptionalInt.of(25), Optional.empty());

    assertThat(put(WWW, varied(a(1, 2), a(1, 2)))).containsExactly("max-removal " + WWW);
    assertThat(put(WWW, varied(a(1, 2, 3), a(1, 2, 3)))).isEmpty();
  }

  @Test
  void aFailOverKeepsTheRulesAndEachVariantsPools() {
    Pools pools = new Pools(List.of(pool(0, a(1)), pool(1, a(2)), pool(1, a(1))));
    RecordSets live = only(varied(a(1), a(2)));

    assertThat(pools.allows(live, only(varied(a(1), a(1))))).isTrue();
    assertThat(pools.allows(live, only(varied(a(2), a(2))))).isFalse();
    assertThat(pools.allows(live, only(a(1)))).isFalse();
    assertThat(pools.allows(live, only(RecordSet.joined(List.of(a(1), a(2)), List.of(OFFICE)))))
        .isFalse();
  }

  @Test
  void onlyTheSparesOfAVariantGoWithoutCountingAsRemoved() {
    Pools pools = new Pools(List.of(pool(0, a(1)), pool(1, a(2, 3)), pool(1, a(4, 5))));
    enact(PlanOrigin.Source.FILES, varied(a(1), a(4, 5)), pools);
    guards(OptionalInt.empty(), OptionalInt.of(10), Optional.empty());

    assertThat(enact(PlanOrigin.Source.HEALTH, varied(a(1), a(2, 3)), Pools.NONE)).isEmpty();
    assertThat(enact(PlanOrigin.Source.HEALTH, varied(a(1), a(2)), Pools.NONE))
        .containsExactly("max-removal " + WWW);
  }

  @Test
  void aPlannerThatDoesNotStateItsNameIsTooOldToKnowVariants() {
    put(WWW, varied(a(1), a(2)));
    PlanOrigin origin = new PlanOrigin(PlanOrigin.Source.FILES, "", new FilesVersion(1, 1), false);
    long plan =
        ((Outcome.PlanOpened) store.apply(new Command.OpenPlan(Optional.of(origin)))).generation();
    store.seal(plan, List.of(new Command.Desired(DomainName.of(WWW), only(a(1)))));

    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("keep-variants " + WWW);
  }
}
