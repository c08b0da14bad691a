package dev.holdfast.dns.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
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
    List.of(first, deleted, forgotten).forEach(zone -> history.add(Zones.NONE.with(zone)));

    Zone earlier = history.find(forgotten, first.serial()).orElseThrow().zone(forgotten);

    assertThat(earlier.contents(JOB)).isEqualTo(ADDRESS);
  }
}
