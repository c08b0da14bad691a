package dev.holdfast.dns.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: outsiders get those addresses of an ALIAS that come from public zones and no others, also
/// while the ALIAS lags behind its targets. The private zone has global addresses, so that nothing
/// but its name tells them from the public ones.
class AliasOriginsTest {
  private static final DomainName FLAT = DomainName.of("flat.example.");
  private static final String PUBLIC = "192.0.2.1";
  private static final String SECRET = "198.51.100.1";
  private static final String INSIDE = "10.0.0.0/8 -> ";
  private static final PrivateZones PRIVATE =
      new PrivateZones(Map.of(DomainName.of("corp."), List.of(Network.of("10.0.0.0/8"))));

  private Zones zones =
      Zones.NONE
          .with(zone("example.", "lb A %s\neu A 192.0.2.2\nbare TXT none\n".formatted(PUBLIC)))
          .with(zone("corp.", "lb A %s\nback CNAME eu.example.\n".formatted(SECRET)));
  private final ZoneView view =
      new ZoneViews(() -> zones, PRIVATE, Optional.empty(), () -> ParentRecords.PUBLISH)
          .all()
          .getFirst();

  @Test
  void onlyTheVariantThatLeadsIntoThePrivateZoneIsHidden() {
    cname("www.example.", "lb.example.", INSIDE + "lb.corp.", "EU -> eu.example.");
    alias("www.example.", PUBLIC, INSIDE + SECRET, "EU -> 192.0.2.2");

    assertThat(visible()).isEqualTo(addresses(PUBLIC, "EU -> 192.0.2.2"));
    assertThat(view.hiddenAliases()).isEmpty();
  }

  @Test
  void theRuleMayLieBehindAliasesCnamesAndWildcards() {
    cname("*.wild.example.", "lb.example.", INSIDE + "lb.corp.");
    cname("link.example.", "x.wild.example.");
    write("inner.example.", addresses(PUBLIC, INSIDE + SECRET), aliasOf("link.example."));
    alias("inner.example.", PUBLIC, INSIDE + SECRET);

    assertThat(visible()).isEqualTo(addresses(PUBLIC));
  }

  @Test
  void aPathThatLeavesThePrivateZoneAgainStaysHidden() {
    cname("www.example.", "lb.example.", INSIDE + "back.corp.");
    alias("www.example.", PUBLIC, INSIDE + "192.0.2.2");

    assertThat(visible()).isEqualTo(addresses(PUBLIC));
  }

  @Test
  void weightedTargetsLeaveTheAddressesOfThePublicOnesAndAWarning() {
    cname("www.example.", "lb.example.=1 lb.corp.=1");
    alias("www.example.", PUBLIC + " " + SECRET);
    assertThat(visible()).isEqualTo(addresses(PUBLIC));
    assertThat(view.hiddenAliases()).containsExactly(FLAT);

    write("lb.corp.", addresses("198.51.100.2"), Definition.NONE);
    assertThat(visible()).isEqualTo(addresses(PUBLIC));
  }

  @Test
  void anAddressThatTheDefaultRuleHasBorrowedFromThePrivateZoneIsHidden() {
    cname("www.example.", "bare.example.", INSIDE + "lb.corp.");
    alias("www.example.", SECRET);
    assertThat(visible()).isEqualTo(RecordSets.NONE);

    write("lb.corp.", addresses("198.51.100.2"), Definition.NONE);
    assertThat(visible()).isEqualTo(RecordSets.NONE);
  }

  @Test
  void noVariantTakesThePlaceOfAHiddenDefaultRule() {
    cname("www.example.", "lb.corp.", INSIDE + "lb.example.");
    alias("www.example.", SECRET, INSIDE + PUBLIC);

    assertThat(visible()).isEqualTo(RecordSets.NONE);
    assertThat(view.hiddenAliases()).containsExactly(FLAT);
  }

  @Test
  void aFrozenCopyKeepsItsFormerPublicAddressAndHidesItsFormerPrivateOne() {
    cname("www.example.", "lb.example.", INSIDE + "lb.corp.");
    alias("www.example.", PUBLIC, INSIDE + SECRET);

    write("lb.example.", addresses("192.0.2.9"), Definition.NONE);
    write("lb.corp.", addresses("198.51.100.2"), Definition.NONE);

    assertThat(visible()).isEqualTo(addresses(PUBLIC));
  }

  @Test
  void theAddressOfAPrivateBackupStaysHiddenAfterTheFailback() {
    RecordSet both = Varied.set(RecordType.CNAME, "lb.example.=1 lb.corp.=1").asList().getFirst();
    List<Pool> pools =
        both.rdata().stream()
            .map(it -> new Pool("p" + it.length(), List.of(new Pool.Member(it, 1, Pool.Status.UP))))
            .toList();
    Definition pooled =
        new Definition(
            List.of(
                new PooledSet(
                    both,
                    pools,
                    FailurePolicy.STANDARD,
                    List.of(),
                    HealthCheck.Options.OF_LOOKUPS)),
            List.of());
    write("www.example.", Varied.set(RecordType.CNAME, "lb.corp."), pooled);
    alias("www.example.", SECRET);
    assertThat(visible()).isEqualTo(RecordSets.NONE);

    write("www.example.", Varied.set(RecordType.CNAME, "lb.example."), pooled);
    assertThat(visible()).isEqualTo(RecordSets.NONE);

    alias("www.example.", PUBLIC);
    assertThat(visible()).isEqualTo(addresses(PUBLIC));
  }

  @Test
  void aTargetOutsideTheStoreAnswersUnlessThePlannerHasResolvedItAsAnInsider() {
    cname("www.example.", "cdn.test.", INSIDE + "lb.corp.");
    alias("www.example.", "203.0.113.1");
    assertThat(visible()).isEqualTo(addresses("203.0.113.1"));

    for (String ofInsider : List.of(SECRET, "10.0.0.1")) {
      alias("www.example.", ofInsider);
      assertThat(visible()).isEqualTo(RecordSets.NONE);
    }

    cname("lb.corp.", "internal.test.");
    alias("www.example.", "203.0.113.1");
    assertThat(visible()).isEqualTo(RecordSets.NONE);
  }

  @Test
  void aChangeOfATargetAloneChangesWhatIsVisible() {
    cname("www.example.", "lb.example.=1 lb.corp.=1");
    alias("www.example.", PUBLIC + " " + SECRET);
    assertThat(visible()).isEqualTo(addresses(PUBLIC));

    write("lb.example.", addresses(PUBLIC + " " + SECRET), Definition.NONE);

    assertThat(visible()).isEqualTo(addresses(PUBLIC + " " + SECRET));
  }

  /// What outsiders get of the ALIAS. A view that has followed the changes must agree with a new
  /// one.
  private RecordSets visible() {
    RecordSets followed = view.zones().get().contents(FLAT);
    Rdata outsider = Network.of("203.0.113.9/32").base();
    assertThat(PRIVATE.visibleTo(outsider, zones, ParentRecords.PUBLISH).contents(FLAT))
        .isEqualTo(followed);
    return followed;
  }

  private static Zone zone(String apex, String records) {
    return TestZones.zone(
        "$ORIGIN %s\n$TTL 60\n@ SOA ns.test. host 1 1 1 1 1\n@ NS ns.test.\n%s"
            .formatted(apex, records));
  }

  private static RecordSets addresses(String byDefault, String... rules) {
    return Varied.set(RecordType.A, byDefault, rules);
  }

  private static Definition aliasOf(String target) {
    return new Definition(List.of(), List.of(new Alias(RecordType.A, 600, DomainName.of(target))));
  }

  private void cname(String name, String byDefault, String... rules) {
    write(name, Varied.set(RecordType.CNAME, byDefault, rules), Definition.NONE);
  }

  /// Gives the ALIAS a copy of its target's addresses.
  private void alias(String target, String byDefault, String... rules) {
    write(FLAT.toString(), addresses(byDefault, rules), aliasOf(target));
  }

  /// The index of aliases stays the same object while no target changes, as it does in the store.
  private void write(String owner, RecordSets contents, Definition definition) {
    DomainName name = DomainName.of(owner);
    Zone zone = zones.enclosing(name).orElseThrow();
    Live live =
        new Live(
            zone.generationAt(name) + 1,
            contents,
            new Change("test", "", Instant.EPOCH, 2),
            new Basis(definition, 0, List.of()));
    Zones next = zones.with(zone.enact(name, live));
    Zones indexed = Zones.of(next.byName());
    zones =
        indexed.aliases().equals(zones.aliases())
            ? next
            : new Zones(
                next.byName(),
                next.apexes(),
                indexed.aliases(),
                next.parentAliases(),
                next.hosts(),
                next.deleted());
  }
}
