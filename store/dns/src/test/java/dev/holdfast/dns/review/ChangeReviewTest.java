package dev.holdfast.dns.review;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zones;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The limits of a review: what is no mistake, what the caller may not learn, and what it costs.
class ChangeReviewTest {

  private static final String ZONE =
      """
      $ORIGIN example.
      $TTL 60
      @ SOA ns.example.net. admin.example.net. 1 3600 600 604800 60
      @ NS ns.example.net.
      web A 192.0.2.80
      mail A 192.0.2.25
      www CNAME web
      a MX 10 mail
      b MX 10 mail
      c MX 10 web
      none MX 0 .
      *.apps A 192.0.2.81
      dev NS ns.sub.other
      sub.other NS ns.example.net.
      corp NS ns.example.net.
      """;

  private static final Zones ZONES = Zones.of(TestZones.of(ZONE).byName());

  /// Replaces all records of `name` by one of `type`, or deletes them if `type` is null.
  private static List<Warning> review(
      Zones zones, String name, String type, String value, Predicate<DomainName> isReadable) {
    Wanted next = Wanted.NONE;
    if (type != null) {
      RecordType known = TypeText.parse(type);
      next = Wanted.of(RecordSets.of(RecordSet.of(known, 60, RdataText.parse(known, value))));
    }
    var changed = SortedTable.<DomainName, Wanted>empty().plus(DomainName.of(name), next);
    List<Warning> warnings = new ArrayList<>();
    new ChangeReview(
            zones, changed, changed::get, isReadable, DomainName.of("corp.example.")::equals)
        .run(warnings::add);
    return warnings;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          new.example.             | CNAME | shop.example.net.
          new.example.             | CNAME | shop.apps.example.
          new.example.             | CNAME | shop.dev.example.
          _acme-challenge.example. | CNAME | later.example.
          new.example.             | MX    | 0 .
          new.example.             | TXT   | "v=DKIM1; p=QUJD" "REVG"
          new.example.             | TXT   | "{\\"a\\": \\"\\", \\"b\\": \\"c\\"}"
          new.example.             | TXT   | "Ada’s “old” server"
          new.example.             | TXT   | "first" " second"
          ns.sub.other.example.    | A     | 192.0.2.53
          shop.corp.example.       | A     | 192.0.2.1
          a.example.               |       |
          none.example.            |       |
          www.example.             |       |
          """)
  void soundChangesGetNoWarning(String name, String type, String value) {
    assertThat(review(ZONES, name, type, value, _ -> true)).isEmpty();
  }

  @Test
  void theLastMxBelowTheApexCountsIfTheApexHasNone() {
    assertThat(review(ZONES, "c.example.", null, null, _ -> true))
        .extracting(Warning::check)
        .containsExactly(Check.LAST_MX_REMOVED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web.example.     |       |                 | 2
          new.example.     | CNAME | gone.example.   | 1
          new.example.     | MX    | 10 www.example. | 1
          web.example.     | CNAME | www.example.    | 2
          app.dev.example. | A     | 192.0.2.1       | 1
          dev.example.     | NS    | gone.example.   | 1
          """)
  void aCallerLearnsNothingAboutNamesThatItMayNotRead(
      String name, String type, String value, int warningsOfAReader) {
    assertThat(review(ZONES, name, type, value, _ -> true)).hasSize(warningsOfAReader);
    assertThat(review(ZONES, name, type, value, DomainName.of(name)::equals)).isEmpty();
  }

  @Test
  void aReviewOfALargeZoneAllocatesNoMoreThanThatOfASmallOne() {
    Zones large = withAliases(5_000, "apps");

    assertThat(allocatedBytes(large)).isLessThan(2 * allocatedBytes(ZONES));
  }

  @Test
  void theDeletionOfAPopularTargetFollowsALimitedNumberOfReferences() {
    assertThat(review(withAliases(10_100, "mail"), "mail.example.", null, null, _ -> true))
        .hasSize(10_000);
  }

  /// The review asks whether a target is readable whenever it looks one up.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          example.     | NS    | ns2.example.net.
          www.example. | CNAME | mail.example.
          """)
  void aChangeThatCannotBreakReferencesFollowsNone(String name, String type, String value) {
    AtomicInteger lookups = new AtomicInteger();

    var _ = review(withAliases(500, "www"), name, type, value, _ -> lookups.incrementAndGet() > 0);

    assertThat(lookups).hasValueLessThan(50);
  }

  @Test
  void aChangeOfTheApexDoesNotHideADeletedTargetInALargeZone() {
    Zones zones = withAliases(10_100, "web");
    DomainName apex = DomainName.of("example.");
    RecordSet servers =
        RecordSet.of(RecordType.NS, 300, RdataText.parse(RecordType.NS, "ns.example.net."));
    var changed =
        SortedTable.<DomainName, Wanted>empty()
            .plus(apex, Wanted.of(RecordSets.of(servers)))
            .plus(DomainName.of("mail.example."), Wanted.NONE);
    List<Warning> warnings = new ArrayList<>();

    new ChangeReview(zones, changed, changed::get, _ -> true, _ -> false).run(warnings::add);

    assertThat(warnings)
        .extracting(it -> it.owner().toString())
        .containsExactly("a.example.", "b.example.");
  }

  @Test
  void manyAliasesDoNotHideTheMxOfATargetThatBecomesACname() {
    Zones zones = withAliases(10_100, "web");

    assertThat(review(zones, "web.example.", "CNAME", "cdn.example.net.", _ -> true))
        .extracting(Warning::check)
        .containsExactly(Check.TARGET_IS_CNAME);
  }

  private static Zones withAliases(int count, String target) {
    String aliases =
        IntStream.range(0, count)
            .mapToObj(i -> "h" + i + " CNAME " + target + "\n")
            .collect(joining());
    return Zones.of(TestZones.of(ZONE + aliases).byName());
  }

  /// The least of a few rounds, because the first one loads classes.
  private static long allocatedBytes(Zones zones) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 3; round++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      assertThat(review(zones, "new.example.", "MX", "10 gone.example.", _ -> true)).hasSize(1);
      assertThat(review(zones, "web.example.", null, null, _ -> true)).hasSize(2);
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return least;
  }
}
