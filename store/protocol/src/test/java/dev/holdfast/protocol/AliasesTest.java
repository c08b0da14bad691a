package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.write.AffectedAliases;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: guards follow CNAMEs, because an alias answers with the records of its target.
class AliasesTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void anAliasReachesTheAddressesOfItsTarget() {
    store.apply(store.put("lb.example.", a(1, 2)));
    store.apply(store.put("api.example.", cname("lb.example.")));

    assertThat(reached("api.example.")).isEqualTo(2);
    assertThat(leadingTo("lb.example.")).containsExactly("api.example.");
  }

  @Test
  void aliasesAreListedNearestFirst() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("b.example.", cname("lb.example.")));
    store.apply(store.put("c.example.", cname("b.example.")));

    assertThat(leadingTo("lb.example.")).containsExactly("b.example.", "c.example.");
    assertThat(reached("c.example.")).isEqualTo(1);
  }

  @Test
  void aChangedAliasIsRemovedFromItsOldTarget() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("other.example.", a(2)));
    store.apply(store.put("api.example.", cname("lb.example.")));
    store.apply(store.put("www.example.", cname("lb.example.")));
    store.apply(store.put("api.example.", cname("other.example.")));

    assertThat(leadingTo("lb.example.")).containsExactly("www.example.");
    assertThat(leadingTo("other.example.")).containsExactly("api.example.");

    store.apply(store.delete("www.example.", store.grant(1, "never-empty", "www.example.")));
    assertThat(store.state().zones().aliases().byTarget()).hasSize(1);
  }

  @Test
  void rebuildsTheAliasesOfLoadedZones() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("api.example.", cname("lb.example.")));
    store.zone("example.net.");
    store.apply(store.put("www.example.net.", cname("lb.example.")));

    Zones zones = store.state().zones();
    assertThat(Zones.of(zones.byName())).isEqualTo(zones);
    assertThat(leadingTo("lb.example.")).containsExactly("api.example.", "www.example.net.");
  }

  @Test
  void deletingAZoneRemovesItsAliases() {
    store.apply(store.put("lb.example.", a(1)));
    store.zone("example.net.");
    store.apply(store.put("www.example.net.", cname("lb.example.")));
    long override = store.grant(1, "zone-not-empty", "example.net.");
    store.apply(new Command.DeleteZone(DomainName.of("example.net."), List.of(override)));

    assertThat(store.state().zones().aliases().byTarget()).isEmpty();
  }

  @Test
  void aCnameChangesItsIndexWhenAZoneAboveItIsCreatedOrDeleted() {
    DomainName inner = DomainName.of("corp.example.");
    DomainName target = DomainName.of("lb.example.");
    store.zone("corp.example.");
    var empty = store.state().zones().find(inner).orElseThrow();
    store.apply(new Command.DeleteZone(inner, List.of()));
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("www.corp.example.", cname("lb.example.")));

    Zones split = store.state().zones().with(empty);
    assertThat(split.aliases().leadingTo(target)).isEmpty();
    assertThat(split.parentAliases().leadingTo(target))
        .containsExactly(DomainName.ofEndpoint("www.corp.example.@example."));
    assertThat(Zones.of(split.byName()).parentAliases()).isEqualTo(split.parentAliases());
    assertThat(split.without(inner, 9).parentAliases().byTarget()).isEmpty();
    assertThat(split.without(DomainName.of("example."), 9).parentAliases().byTarget()).isEmpty();
  }

  @Test
  void aCircleOfAliasesReachesNoAddresses() {
    store.apply(store.put("a.example.", cname("b.example.")));
    store.apply(store.put("b.example.", cname("a.example.")));

    assertThat(reached("a.example.")).isZero();
    assertThat(leadingTo("a.example.")).containsExactly("b.example.", "a.example.");
  }

  @Test
  void followsAtMostEightAliases() {
    store.apply(store.put("n0.example.", a(1)));
    for (int i = 1; i <= 10; i++) {
      store.apply(store.put("n" + i + ".example.", cname("n" + (i - 1) + ".example.")));
    }

    assertThat(reached("n8.example.")).isEqualTo(1);
    assertThat(reached("n9.example.")).isZero();
    assertThat(leadingTo("n0.example.")).hasSize(8);
  }

  @Test
  void targetsAtDelegationsAndBelowDnamesAreOutsideTheStore() {
    store.apply(
        store.put(
            "cut.example.",
            RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.elsewhere.invalid."))));
    store.apply(
        store.put(
            "moved.example.",
            RecordSet.of(RecordType.DNAME, 60, StoreFixture.name("elsewhere.invalid."))));

    assertThat(outside("there.invalid.")).isTrue();
    assertThat(outside("x.cut.example.")).isTrue();
    assertThat(outside("cut.example.")).isTrue();
    assertThat(outside("x.moved.example.")).isTrue();
    assertThat(outside("moved.example.")).isFalse();
    assertThat(outside("nothing.example.")).isFalse();
    assertThat(outside("example.")).isFalse();
  }

  @Test
  void targetsBelowADnameAtTheApexAreOutsideTheStore() {
    store.apply(
        store.put(
            "example.", RecordSet.of(RecordType.DNAME, 60, StoreFixture.name("there.invalid."))));

    assertThat(outside("x.example.")).isTrue();
    assertThat(outside("example.")).isFalse();
  }

  @Test
  void aWildcardAnswersForMissingNames() {
    store.apply(store.put("*.example.", a(1, 2, 3)));
    store.apply(
        store.put("there.example.", RecordSet.of(RecordType.CAA, 60, StoreFixture.name("x."))));
    store.apply(store.put("deep.below.example.", a(4)));

    assertThat(size("any.example.")).isEqualTo(3);
    assertThat(size("much.deeper.example.")).isEqualTo(3);
    assertThat(size("there.example.")).isZero();
    assertThat(size("below.example.")).as("an empty name between others is there").isZero();
    assertThat(size("other.below.example.")).isZero();
  }

  @Test
  void removingTheLastAddressNeedsOverridesForItsAliases() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("api.example.", cname("lb.example.")));
    long ofTarget = store.grant(9, "never-empty", "lb.example.");
    long ofAlias = store.grant(9, "never-empty", "api.example.");

    assertThat(store.refusals(store.delete("lb.example.")))
        .containsExactly("never-empty lb.example.", "never-empty api.example.");
    assertThat(store.refusals(store.delete("lb.example.", ofTarget)))
        .containsExactly("never-empty api.example.");
    assertThat(store.refusals(store.delete("lb.example.", ofTarget, ofAlias))).isEmpty();
    assertThat(store.state().overrides().get(ofTarget).usesLeft()).isEqualTo(8);
    assertThat(store.state().overrides().get(ofAlias).usesLeft()).isEqualTo(8);
  }

  @Test
  void refusesANewNameThatHidesAWildcardFromAliases() {
    store.apply(store.put("*.lb.example.", a(1)));
    store.apply(store.put("www.example.", cname("a.lb.example.")));
    store.apply(store.put("api.example.", cname("y.a.lb.example.")));
    store.apply(store.put("shop.example.", cname("www.example.")));
    store.apply(store.put("other.example.", cname("b.lb.example.")));

    assertThat(store.refusals(store.put("x.a.lb.example.", a(9))))
        .containsExactlyInAnyOrder(
            "never-empty www.example.", "never-empty api.example.", "never-empty shop.example.");
    long override = store.grant(1, "never-empty", "www.example.", "api.example.", "shop.example.");
    assertThat(store.refusals(store.put("x.a.lb.example.", a(9), override))).isEmpty();
    assertThat(reached("other.example.")).isEqualTo(1);
  }

  @Test
  void anAliasHiddenBySeveralNewNamesIsRefusedOnce() {
    store.apply(store.put("*.example.", a(1)));
    store.apply(store.put("www.example.", cname("new.example.")));
    long plan = store.plan("a.new.example.", only(a(2)), "b.new.example.", only(a(3)));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC)))
        .containsExactly("never-empty www.example.");
  }

  @Test
  void protectsAliasesThatOnlyAWildcardAnswers() {
    store.apply(store.put("*.lb.example.", a(1)));
    store.apply(store.put("there.lb.example.", a(2)));
    store.apply(store.put("www.example.", cname("a.lb.example.")));
    store.apply(store.put("api.example.", cname("there.lb.example.")));
    long ofWildcard = store.grant(9, "never-empty", "*.lb.example.");

    assertThat(store.refusals(store.delete("*.lb.example.", ofWildcard)))
        .containsExactly("never-empty www.example.");
    assertThat(
            store.refusals(
                store.delete(
                    "*.lb.example.", ofWildcard, store.grant(1, "never-empty", "www.example."))))
        .isEmpty();
  }

  @Test
  void protectsAliasesThatLeadThroughAWildcardAlias() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("*.apps.example.", cname("lb.example.")));
    store.apply(store.put("www.example.", cname("shop.apps.example.")));

    assertThat(store.refusals(store.delete("lb.example.")))
        .containsExactly(
            "never-empty lb.example.", "never-empty *.apps.example.", "never-empty www.example.");
  }

  @Test
  void ignoresGuardsOfAliasesWhoseAddressesDoNotChange() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("www.example.", cname("lb.example.")));
    store.apply(
        new Command.SetGuards(
            DomainName.of("example."), Optional.of(DomainName.of("www.example.")), bothFamilies()));

    assertThat(store.refusals(store.put("lb.example.", text()))).isEmpty();
    assertThat(store.refusals(store.put("lb.example.", a(1, 2))))
        .containsExactly("families www.example.");
  }

  @Test
  void judgesAnAtomicChangeAsAWhole() {
    store.apply(store.put("lb.example.", a(1)));
    store.apply(store.put("api.example.", cname("lb.example.")));
    long plan = store.plan("api.example.", only(a(9)), "lb.example.", only(cname("api.example.")));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();
    assertThat(reached("lb.example.")).isEqualTo(1);
  }

  @Test
  void judgesIndependentChangesOneAfterAnother() {
    store.apply(store.put("api.example.", a(1)));
    long plan = store.plan("api.example.", only(cname("new.example.")), "new.example.", only(a(9)));

    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("never-empty api.example.");
    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT))).isEmpty();
    assertThat(store.live("api.example.")).isEqualTo(plan);
  }

  private List<String> leadingTo(String target) {
    Zones zones = store.state().zones();
    DomainName owner = DomainName.of(target);
    Live again = new Live(1_000, zones.contents(owner), new Change("", "", Instant.EPOCH, 1));
    return new AffectedAliases(zones, zones)
        .to(List.of(zones.at(owner).enact(again))).stream().map(DomainName::toString).toList();
  }

  private int reached(String owner) {
    Zones zones = store.state().zones();
    return AliasResolver.of(zones, zones.contents(DomainName.of(owner))).size();
  }

  private boolean outside(String target) {
    return AliasResolver.of(store.state().zones(), aliasOf(target)).outside();
  }

  private int size(String target) {
    return AliasResolver.of(store.state().zones(), aliasOf(target)).size();
  }

  private static RecordSet text() {
    return RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
  }

  private static GuardSettings bothFamilies() {
    GuardSettings none = GuardSettings.NONE;
    return new GuardSettings(
        none.minAddresses(),
        none.maxRemovalPercent(),
        none.velocity(),
        none.maxEndpointsChangedPercent(),
        none.ttlRange(),
        Optional.of(true),
        none.allowedNetworks());
  }

  private static RecordSets aliasOf(String target) {
    return only(cname(target));
  }
}
