package dev.holdfast.server.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The catalog lists all zones, and its serial only increases.
class CatalogZoneTest {

  private static final DomainName NAME = DomainName.of("catalog.invalid.");
  private static final RecordType PTR = new RecordType(12);
  private static final DomainName SERVER = DomainName.of("ns1.test.");

  private final CatalogZone catalog = new CatalogZone(NAME);
  private State state = State.begunIn(Formats.NEWEST);

  private void apply(Command command) {
    state = Protocol.apply(state, Request.of("ada", command), Instant.EPOCH).state();
  }

  private void create(String zone) {
    apply(
        new Command.CreateZone(
            DomainName.of(zone),
            new Soa(60, SERVER, SERVER, 60, 60, 60, 60),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(SERVER.toWire())))));
  }

  private void putAddress(int last) {
    apply(
        new Command.PutRecordSets(
            List.of(
                new Command.Put(
                    DomainName.of("www.a.test."),
                    RecordSet.of(RecordType.A, 60, Rdata.of(new byte[] {10, 0, 0, (byte) last})))),
            List.of(),
            List.of()));
  }

  private static List<DomainName> members(Zones zones) {
    return zones.find(NAME).orElseThrow().endpoints().values().stream()
        .flatMap(endpoint -> endpoint.live().contents().find(PTR).stream())
        .map(set -> DomainName.fromWire(set.rdata().getFirst().toBytes()))
        .sorted()
        .toList();
  }

  private Serial serial() {
    return catalog.with(state).find(NAME).map(Zone::serial).orElseThrow();
  }

  @Test
  void anEmptyStoreHasAnEmptyCatalogThatTheFirstZoneReplaces() {
    assertThat(members(catalog.with(state))).isEmpty();
    Serial empty = serial();

    create("a.test.");

    assertThat(serial().isAfter(empty)).isTrue();
  }

  @Test
  void aRenewalRaisesTheSerialAtOnceAndAtTheNextChange() {
    create("a.test.");
    Serial created = serial();
    putAddress(1);
    assertThat(serial()).isEqualTo(created);

    catalog.renew(state);
    Serial renewed = serial();
    putAddress(2);
    Serial changed = serial();
    putAddress(3);

    assertThat(renewed.isAfter(created)).isTrue();
    assertThat(changed.isAfter(renewed)).isTrue();
    assertThat(serial()).isEqualTo(changed);
  }

  @Test
  void listsCreatedAndDeletedZones() {
    create("a.test.");
    create("b.test.");
    assertThat(members(catalog.with(state)))
        .containsExactly(DomainName.of("a.test."), DomainName.of("b.test."));
    Serial before = serial();

    apply(new Command.DeleteZone(DomainName.of("a.test."), List.of()));

    assertThat(members(catalog.with(state))).containsExactly(DomainName.of("b.test."));
    assertThat(serial().isAfter(before)).isTrue();
    assertThat(catalog.with(state).find(DomainName.of("b.test."))).isPresent();
  }

  @Test
  void changesInAZoneKeepTheSerial() {
    create("a.test.");
    Serial before = serial();

    putAddress(1);

    assertThat(serial()).isEqualTo(before);
  }

  /// A thread may still have an earlier state when another has seen a newer one.
  @Test
  void anEarlierStateDoesNotRestoreAnEarlierCatalog() {
    create("a.test.");
    State early = state;
    create("b.test.");
    Serial serial = serial();

    assertThat(catalog.with(early).find(NAME).map(Zone::serial)).isEqualTo(Optional.of(serial));
  }

  @Test
  void aNodeThatStartsLaterHasNoLowerSerial() {
    create("a.test.");
    Serial running = serial();
    create("b.test.");
    apply(new Command.DeleteZone(DomainName.of("b.test."), List.of()));

    Serial started = new CatalogZone(NAME).with(state).find(NAME).orElseThrow().serial();

    assertThat(started.isAfter(running)).isTrue();
    assertThat(serial()).isEqualTo(started);
  }
}
