package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// The DS of a signed zone whose parent is in this store. It follows the zone's CDS, and no plan,
/// import or rollback of the parent changes it.
public final class ParentDs {

  private ParentDs() {}

  /// The parent of the zone at `apex`, unless it is elsewhere or has delegated a name between them.
  public static Optional<Zone> parent(Zones zones, DomainName apex) {
    return zones
        .zoneAbove(apex)
        .filter(outer -> {
          for (int labels = outer.name().labelCount() + 1; labels < apex.labelCount(); labels++) {
            if (outer.contents(apex.ancestor(labels)).has(RecordType.NS)) {
              return false;
            }
          }
          return true;
        });
  }

  /// The timing rules for a zone that the nodes sign. The store has seen every DS of a parent that
  /// it holds itself, and formats before 6 take an unknown TTL as short.
  public static KeySteps steps(State state, DomainName apex, Signing signing) {
    boolean isHere =
        parent(state.zones(), apex).isPresent() && signing.policy().parentServers().isEmpty();
    return new KeySteps(
        apex,
        signing,
        state.has(Feature.DS_CHECKS) && !isHere ? SigningPolicy.UNKNOWN_DS_TTL : Duration.ZERO,
        state.has(Feature.SIGNING_OUTLASTS_TRUST));
  }

  /// The longest TTL that the DS of the zone at `apex` has or had in a parent of this store.
  public static int longestTtlSeconds(Zones zones, DomainName apex) {
    return parent(zones, apex).flatMap(outer -> outer.endpoint(apex)).stream()
        .flatMap(cut -> Stream.concat(Stream.of(cut.live()), cut.history().stream()))
        .flatMap(live -> live.contents().find(RecordType.DS).stream())
        .mapToInt(RecordSet::ttlSeconds)
        .max()
        .orElse(0);
  }

  /// Whether the zone at `apex` is a copy of a primary that still answers for it.
  public static boolean isFollowed(State state, DomainName apex) {
    ZoneFreeze freeze = state.freezes().zones().get(apex);
    return freeze != null && freeze.purpose().equals(Optional.of(ZoneFreeze.Purpose.FOLLOWING));
  }

  /// The freeze that keeps the DS of the zone at `apex` from changing in a parent of this store.
  public static Optional<Freeze> freeze(State state, DomainName apex) {
    return parent(state.zones(), apex)
        .flatMap(outer -> state.freezes().holding(outer.name(), apex.in(outer.name())));
  }

  /// `contents` with the DS that the zone below the cut asks for, if `found` is such a cut.
  public static RecordSets kept(Zones zones, NameState found, RecordSets contents) {
    if (!contents.has(RecordType.NS) || !follows(zones, found)) {
      return contents;
    }
    DomainName apex = found.owner().plain();
    Signing signing = zones.find(apex).flatMap(Zone::signing).orElseThrow();
    return switch (signing.stage().kind()) {
      case SIGNED -> contents.with(ds(apex, signing));
      case ENDING, STARTING, SHARED -> contents.without(RecordType.DS);
    };
  }

  /// Whether the DS at `found` follows the signing of a zone below it.
  public static boolean follows(Zones zones, NameState found) {
    DomainName apex = found.owner().plain();
    Optional<Signing> signing = zones.find(apex).flatMap(Zone::signing);
    if (signing.isEmpty()
        || parent(zones, apex)
            .map(Zone::name)
            .filter(name -> found.zone().map(Zone::name).equals(Optional.of(name)))
            .isEmpty()) {
      return false;
    }
    return switch (signing.get().stage().kind()) {
      case SIGNED, ENDING -> true;
      case STARTING, SHARED -> false;
    };
  }

  private static RecordSet ds(DomainName apex, Signing signing) {
    return RecordSet.of(
        RecordType.DS, signing.policy().keyTtlSeconds(), signing.ksk().active().dnskey().ds(apex));
  }
}
