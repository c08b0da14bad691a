package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.DeletedZones;
import dev.holdfast.zone.Serial;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Serials never go back, or secondaries keep old records for good.
class SerialsTest {

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void createdZoneBeginsAfterADeletedOneOfItsName() {
    store.apply(store.put("www.example.", a(1)));
    Serial last = store.serial("example.");
    delete("example.");
    store.zone("example.");

    assertThat(store.serial("example.").isAfter(last)).isTrue();
  }

  @Test
  void importedZoneBeginsAfterADeletedOneOfItsName() {
    load(2025101900);
    delete("us.example.");
    load(2025101900);

    assertThat(store.serial("us.example.")).isEqualTo(new Serial(2025101901));
    delete("us.example.");
    load(2025102000);
    assertThat(store.serial("us.example.")).isEqualTo(new Serial(2025102000));
  }

  @Test
  void createdZoneBeginsAfterOneWhoseDeletionIsForgotten() {
    for (int i = 1; i < 9; i++) {
      store.apply(store.put("www.example.", a(i)));
    }
    Serial last = store.serial("example.");
    delete("example.");
    for (int i = 0; i < DeletedZones.KEPT; i++) {
      store.zone("z%d.".formatted(i));
      delete("z%d.".formatted(i));
    }
    assertThat(store.state().zones().deleted().serialAt(DomainName.of("example."))).isEmpty();
    store.zone("example.");

    assertThat(store.serial("example.").isAfter(last)).isTrue();
  }

  @Test
  void createdZoneBeginsAfterOneThatARestoreLost() {
    State saved = store.state();
    store.zone("late.");
    store.apply(store.put("www.late.", a(1)));
    Serial lost = store.serial("late.");
    store.restore(Restoration.of(saved, Restoration.USUAL_LEAP, "operator", "backup"));
    store.zone("late.");

    assertThat(store.serial("late.").isAfter(lost)).isTrue();
  }

  @Test
  void restoreMovesTheSerialsOfDeletedZonesAhead() {
    Serial last = store.serial("example.");
    delete("example.");
    store.restore(Restoration.of(store.state(), 10, "operator", "backup"));
    store.zone("example.");

    assertThat(store.serial("example.").isAfter(last.ahead(10))).isTrue();
  }

  @Test
  void aSerialIsUnsigned() {
    assertThat(Serial.of(0xffff_ffffL).value()).isEqualTo(0xffff_ffffL);
    assertThat(Serial.of(0xffff_ffffL)).isGreaterThan(Serial.FIRST);
  }

  private void load(int serial) {
    RecordSets apex = store.contents("example.");
    long plan = store.plan("us.example.", apex);
    store.apply(
        new Command.ImportZone(
            DomainName.of("us.example."), StoreFixture.SOA, new Serial(serial), plan, List.of()));
  }

  private void delete(String zone) {
    long override = store.grant(1, "zone-not-empty", zone);
    store.apply(new Command.DeleteZone(DomainName.of(zone), List.of(override)));
  }
}
