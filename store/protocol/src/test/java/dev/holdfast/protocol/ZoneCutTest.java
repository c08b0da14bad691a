package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// At and below a zone cut, the outer zone has endpoints of its own, whichever zone came first.
class ZoneCutTest {

  private static final RecordSet DS =
      RecordSet.of(RecordType.DS, 60, Rdata.of(new byte[] {0, 1, 13, 2, 5}));
  private static final RecordSet OTHER_SERVERS =
      RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.other."));

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void createdZoneIsDelegatedByTheZoneAroundIt() {
    store.zone("sub.example.");

    assertThat(store.contents("sub.example.@example."))
        .isEqualTo(store.contents("sub.example."))
        .isNotEmpty();
    assertThat(store.serial("example.")).isEqualTo(new Serial(2));
  }

  @Test
  void createdZoneDelegatesTheZonesWithinIt() {
    store.zone("a.b.example.");
    store.zone("b.example.");

    assertThat(store.contents("a.b.example.@b.example.")).isNotEmpty();
  }

  @Test
  void deletedZoneTakesAlongTheDelegationThatItsCreationBrought() {
    store.zone("sub.example.");
    delete("sub.example.");

    assertThat(store.contents("sub.example.")).isEmpty();
    assertThat(store.refusals(store.put("www.sub.example.", a(1)))).isEmpty();
  }

  @Test
  void deletedZoneLeavesADelegationThatWasChanged() {
    store.zone("sub.example.");
    store.apply(store.put("sub.example.@example.", OTHER_SERVERS));
    delete("sub.example.");

    assertThat(store.contents("sub.example.")).isEqualTo(RecordSets.of(OTHER_SERVERS));
  }

  @Test
  void frozenOrSignedZoneIsNotChangedByTheCreationOfAnother() {
    store.apply(store.put("example.", RecordSet.of(RecordType.RRSIG, 60, Rdata.of(new byte[20]))));
    store.zone("one.example.");
    store.apply(new Command.Freeze(new Command.Held.WholeZone(DomainName.of("example."))));
    store.zone("two.example.");

    assertThat(store.contents("one.example.@example.")).isEmpty();
    assertThat(store.contents("two.example.@example.")).isEmpty();
  }

  @Test
  void dsThatFormatThreeStoredAtTheInnerApexIsDeletedAfterThatOfTheOuterZone() {
    Command delete =
        new Command.DeleteRecordSets(
            List.of(
                new Command.Deletion(DomainName.of("sub.example."), Optional.of(RecordType.DS))),
            List.of(),
            List.of());
    store.format(3);
    store.zone("sub.example.");
    store.apply(store.put("sub.example.", DS));
    store.format(5);
    assertThat(store.apply(delete)).isEqualTo(new Outcome.RecordSetsDeleted(0, 0));

    store.format(6);
    store.apply(store.put("sub.example.@example.", OTHER_SERVERS));
    store.apply(store.put("sub.example.", DS));
    store.apply(delete);
    assertThat(store.contents("sub.example.@example.").has(RecordType.DS)).isFalse();
    assertThat(store.contents("sub.example.").has(RecordType.DS)).isTrue();

    store.apply(delete);
    assertThat(store.contents("sub.example.").has(RecordType.DS)).isFalse();
  }

  @Test
  void dsBelongsToTheZoneAboveTheCut() {
    store.zone("sub.example.");
    store.apply(store.put("sub.example.", DS));

    assertThat(store.contents("sub.example.").has(RecordType.DS)).isFalse();
    assertThat(store.contents("sub.example.@example.").find(RecordType.DS)).contains(DS);
    store.apply(
        new Command.DeleteRecordSets(
            List.of(
                new Command.Deletion(DomainName.of("sub.example."), Optional.of(RecordType.DS))),
            List.of(),
            List.of()));
    assertThat(store.contents("sub.example.@example.").has(RecordType.DS)).isFalse();
  }

  @Test
  void importWritesTheSideOfItsOwnZone() {
    store.zone("sub.example.");
    store.apply(store.put("sub.example.", a(7)));
    store.apply(store.put("ns.sub.example.", a(8)));
    RecordSets inner = store.contents("sub.example.");
    long plan =
        store.plan(
            "sub.example.",
            RecordSets.of(List.of(OTHER_SERVERS, DS)),
            "ns.sub.example.",
            only(a(9)));

    assertThat(store.refusals(importZone("example.", plan))).isEmpty();

    assertThat(store.contents("sub.example.")).isEqualTo(inner);
    assertThat(store.contents("ns.sub.example.")).isEqualTo(only(a(8)));
    assertThat(store.contents("sub.example.@example."))
        .isEqualTo(RecordSets.of(List.of(OTHER_SERVERS, DS)));
    assertThat(store.contents("ns.sub.example.@example.")).isEqualTo(only(a(9)));
  }

  @Test
  void planMayNameBothSides() {
    store.zone("sub.example.");
    RecordSets apex = store.contents("sub.example.").with(a(1));
    long plan = store.plan("sub.example.", apex, "sub.example.@example.", only(OTHER_SERVERS));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();

    assertThat(store.contents("sub.example.")).isEqualTo(apex);
    assertThat(store.contents("sub.example.@example.")).isEqualTo(only(OTHER_SERVERS));
    assertThat(store.live("sub.example.@example.")).isEqualTo(plan);
  }

  @Test
  void eachSideHasItsOwnFence() {
    store.zone("sub.example.");
    long older = store.plan("sub.example.@example.", only(OTHER_SERVERS));
    store.apply(store.put("sub.example.", a(1)));

    assertThat(store.refusals(store.enact(older, Command.Mode.ATOMIC))).isEmpty();
    store.apply(store.put("sub.example.@example.", DS));
    assertThat(store.refusals(store.enact(older, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation sub.example.@example.");
  }

  @Test
  void beforeFormatFourAnImportLeavesOtherZonesAlone() {
    store.format(3);
    store.zone("sub.example.");
    long plan = store.plan("sub.example.", only(OTHER_SERVERS));

    assertThat(store.refusals(importZone("example.", plan)))
        .containsExactly("outside-zone sub.example.");
  }

  private static Command importZone(String zone, long plan) {
    return new Command.ImportZone(
        DomainName.of(zone), StoreFixture.SOA, new Serial(9), plan, List.of());
  }

  private void delete(String zone) {
    long override = store.grant(1, "zone-not-empty", zone);
    store.apply(new Command.DeleteZone(DomainName.of(zone), List.of(override)));
  }
}
