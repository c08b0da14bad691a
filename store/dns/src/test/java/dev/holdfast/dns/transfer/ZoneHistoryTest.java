package dev.holdfast.dns.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Earlier versions of a zone, from which incremental transfers are made.
class ZoneHistoryTest {

  private static final DomainName APEX = DomainName.of("example.");
  private static final DomainName JOB = DomainName.of("job.example.");
  private static final RecordSets ADDRESS =
      RecordSets.of(RecordSet.of(RecordType.A, 60, Rdata.of(new byte[] {10, 0, 0, 1})));

  private static Live live(long generation, RecordSets contents) {
    return new Live(generation, contents, new Change("", "", Instant.EPOCH, generation));
  }

  @Test
  void anEarlierVersionStillHasANameThatTheStoreHasForgotten() {
    Zone first =
        Zone.create(APEX, new Soa(60, APEX, APEX, 1, 1, 1, 1), 0)
            .enact(APEX, live(1, ADDRESS))
            .enact(JOB, live(1, ADDRESS));
    Zone deleted = first.enact(JOB, live(2, RecordSets.NONE)).nextVersion();
    Zone forgotten = deleted.forgetting(List.of(JOB));
    ZoneHistory history = new ZoneHistory(100, _ -> true);
    List.of(first, deleted, forgotten)
        .forEach(zone -> history.add(ZonesDelta.between(Zones.NONE, Zones.NONE.with(zone))));

    Zone earlier = history.find(forgotten, first.serial()).orElseThrow().zone(forgotten);

    assertThat(earlier.contents(JOB)).isEqualTo(ADDRESS);
  }

  @Test
  void restoresEachVersionThatItHasSeenAlthoughItMissesSteps() {
    Random random = new Random(1);
    ZoneHistory history = new ZoneHistory(1_000, _ -> true);
    List<DomainName> names = List.of(JOB, DomainName.of("a.example."), DomainName.of("b.example."));
    List<Zone> versions = new ArrayList<>();
    Zones zones = Zones.NONE;
    Zone zone = newZone();
    int restored = 0;
    for (int generation = 2; generation < 300; generation++) {
      Zones before = zones;
      if (random.nextInt(15) == 0) {
        // The next zone of this name repeats the serials with other contents.
        history.add(ZonesDelta.between(before, Zones.NONE));
        before = Zones.NONE;
        versions.clear();
        zone = newZone();
      }
      RecordSets contents = random.nextBoolean() ? ADDRESS : RecordSets.NONE;
      zone = zone.enact(names.get(random.nextInt(3)), live(generation, contents)).nextVersion();
      zones = before.with(zone);
      if (versions.isEmpty() || random.nextInt(5) > 0) {
        history.add(ZonesDelta.between(before, zones));
        for (Zone version : versions) {
          Zone earlier = history.find(zone, version.serial()).orElseThrow().zone(zone);
          assertThat(names.stream().map(earlier::contents))
              .containsExactlyElementsOf(names.stream().map(version::contents).toList());
          restored++;
        }
        versions.add(zone);
      }
    }
    assertThat(restored).isGreaterThan(500);
  }

  /// The history drops a change that is larger than its zone, so the zone has names that stay.
  private static Zone newZone() {
    Zone zone = Zone.create(APEX, new Soa(60, APEX, APEX, 1, 1, 1, 1), 0);
    for (String name : List.of("example.", "x.example.", "y.example.")) {
      zone = zone.enact(DomainName.of(name), live(1, ADDRESS));
    }
    return zone;
  }
}
