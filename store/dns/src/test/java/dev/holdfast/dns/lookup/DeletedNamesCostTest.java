package dev.holdfast.dns.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import org.junit.jupiter.api.Test;

/// Goal: the deleted names that a zone remembers do not slow down its answers.
class DeletedNamesCostTest {
  /// The fastest of many lookups, which other work on the machine does not affect.
  private static long nanos(Zone zone, String text) {
    DomainName name = DomainName.of(text);
    long fastest = Long.MAX_VALUE;
    for (int i = 0; i < 200; i++) {
      long start = System.nanoTime();
      NameSearch.find(zone, name, RecordType.A);
      fastest = Math.min(fastest, System.nanoTime() - start);
    }
    return fastest;
  }

  @Test
  void aNameBesideManyDeletedOnesCostsAsMuchAsAnother() {
    Zone zone =
        TestZones.zone(
            """
            $ORIGIN example.
            $TTL 60
            @ SOA ns.test. host 1 7200 900 1209600 300
            @ NS ns.test.
            live.jobs A 192.0.2.1
            live.hosts A 192.0.2.1
            """);
    for (int i = 0; i < 50_000; i++) {
      zone = TestZones.retire(zone, i + ".jobs.example.");
    }

    long usual = nanos(zone, "live.hosts.example.");

    assertThat(nanos(zone, "live.jobs.example.")).isLessThan(10 * usual);
    assertThat(nanos(zone, "7.jobs.example.")).as("a deleted name").isLessThan(50 * usual);
  }
}
