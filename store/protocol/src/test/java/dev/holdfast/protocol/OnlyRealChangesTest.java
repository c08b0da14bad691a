package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.DeletedZones;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a change that leaves the record sets of an endpoint as they are updates only its
/// generation.
class OnlyRealChangesTest {

  private static final DomainName API = DomainName.of("api.example.");
  private static final DomainName ZONE = DomainName.of("example.");

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void aPlanWithTheSameRecordSetsKeepsHistoryAndSerial() {
    store.apply(store.put("api.example.", a(1)));
    store.apply(store.put("api.example.", a(2)));
    Zone before = zone();
    long plan = store.plan("api.example.", only(a(2)));

    store.apply(store.enact(plan, Command.Mode.ATOMIC));

    Endpoint after = endpoint();
    assertThat(after.live().generation()).isEqualTo(plan);
    assertThat(after.live().change()).isEqualTo(before.endpoint(API).orElseThrow().live().change());
    assertThat(after.history()).isEqualTo(before.endpoint(API).orElseThrow().history());
    assertThat(zone().serial()).isEqualTo(before.serial());
    assertThat(store.refusals(store.enact(plan - 1, Command.Mode.ATOMIC))).isNotEmpty();
  }

  @Test
  void refusesAStalePlanEvenIfTheNewerOneChangedNothing() {
    store.apply(store.put("api.example.", a(1)));
    long late = store.plan("api.example.", only(a(9)));
    long newer = store.plan("api.example.", only(a(1)));
    store.apply(store.enact(newer, Command.Mode.ATOMIC));

    assertThat(store.refusals(store.enact(late, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation api.example.");
  }

  @Test
  void aRollBackSkipsPlansThatChangedNothing() {
    store.apply(store.put("api.example.", a(1)));
    store.apply(store.put("api.example.", a(99)));
    for (int i = 0; i < 12; i++) {
      store.apply(store.enact(store.plan("api.example.", only(a(99))), Command.Mode.ATOMIC));
    }

    store.apply(
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(API)),
            new Command.Destination.Previous(),
            List.of(),
            false));

    assertThat(endpoint().live().contents()).isEqualTo(only(a(1)));
  }

  @Test
  void acceptsAnImportAfterAnotherZoneWasDeleted() {
    store.zone("gone.test.");
    long plan = store.plan("new.test.", only(nameServer()));
    store.apply(new Command.DeleteZone(DomainName.of("gone.test."), List.of()));
    long back = store.plan("gone.test.", only(nameServer()));

    assertThat(store.refusals(load("new.test.", plan))).isEmpty();
    assertThat(store.refusals(load("gone.test.", back))).isEmpty();
  }

  @Test
  void refusesAPlanOlderThanTheDeletionOfItsZone() {
    store.zone("gone.test.");
    long old = store.plan("www.gone.test.", only(a(1)));
    store.apply(new Command.DeleteZone(DomainName.of("gone.test."), List.of()));
    store.zone("test.");

    assertThat(store.refusals(store.enact(old, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation www.gone.test.");
  }

  @Test
  void aPutChangesCapitalsButAPlanDoesNot() {
    RecordSet plain = StoreFixture.cname("a.");
    RecordSet capital = plain.withValues(it -> it.writtenAs(new byte[] {1, 'A', 0}));
    store.apply(store.put("link.example.", plain));

    store.apply(store.put("link.example.", capital));
    Serial serial = store.serial("example.");
    store.apply(store.put("link.example.", capital));
    store.apply(
        store.enact(store.plan("link.example.", RecordSets.of(plain)), Command.Mode.ATOMIC));
    assertThat(store.contents("link.example.").hasCapitals()).isTrue();
    assertThat(store.serial("example.")).isEqualTo(serial);

    store.apply(store.put("link.example.", plain));
    assertThat(store.contents("link.example.").hasCapitals()).isFalse();
  }

  @Test
  void limitsTheNumberOfFloorsOfDeletedZones() {
    for (int i = 0; i <= DeletedZones.KEPT; i++) {
      store.zone("z%d.test.".formatted(i));
      store.apply(new Command.DeleteZone(DomainName.of("z%d.test.".formatted(i)), List.of()));
    }

    assertThat(store.state().zones().deleted().byApex()).hasSize(DeletedZones.KEPT);
    assertThat(store.state().floor()).isBetween(1L, store.state().lastGeneration() - 1);
  }

  @Test
  void limitsTheSizeOfAnEndpoint() {
    Rdata text = Rdata.of(new byte[60_000]);
    int sets = 0;
    while (store
        .refusals(store.put("api.example.", RecordSet.of(RecordType.of(65_280 + sets), 60, text)))
        .isEmpty()) {
      sets++;
    }

    assertThat(sets).isEqualTo((1 << 20) / 60_000);
    assertThat(
            store.refusals(
                store.put("api.example.", RecordSet.of(RecordType.of(65_500), 60, text))))
        .containsExactly("endpoint-size api.example.");
    assertThat(
            store.refusals(store.put("api.example.", RecordSet.of(RecordType.of(65_280), 1, text))))
        .isEmpty();
  }

  private static Command load(String zone, long plan) {
    return new Command.ImportZone(
        DomainName.of(zone), StoreFixture.SOA, Serial.FIRST, plan, List.of());
  }

  private static RecordSet nameServer() {
    return RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid."));
  }

  private Zone zone() {
    return store.state().zones().find(ZONE).orElseThrow();
  }

  private Endpoint endpoint() {
    return zone().endpoint(API).orElseThrow();
  }
}
