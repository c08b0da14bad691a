package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Remembers which versions of zones have valid signatures. Safe for use by several threads.
public final class SignedZones {

  private record Checked(Zone zone, Optional<SignedZone> signed) {}

  private final Map<DomainName, Checked> checked = new ConcurrentHashMap<>();
  private final UnaryOperator<Zones> store;

  /// @param store returns all zones, given those of one client. Clients with different private
  ///   zones would otherwise evict each other's results
  public SignedZones(UnaryOperator<Zones> store) {
    this.store = store;
  }

  /// Whether the zone holds signatures, valid or not.
  public static boolean hasSignatures(Zone zone) {
    return zone.contents(zone.name()).has(RecordType.RRSIG);
  }

  /// Whether the zone's signatures fit this version of it.
  public static boolean hasValidSignatures(Zone zone) {
    return SoaSignature.isValid(zone);
  }

  /// @param zone one of `zones`
  Optional<SignedZone> find(Zones zones, Zone zone) {
    if (!hasSignatures(zone)) {
      return Optional.empty();
    }
    Checked last = checked.get(zone.name());
    if (last != null && last.zone() == zone) {
      return last.signed();
    }
    Optional<SignedZone> signed = SignedZone.of(zone);
    checked.put(zone.name(), new Checked(zone, signed));
    Zones all = store.apply(zones);
    checked.values().removeIf(old -> all.find(old.zone().name()).orElse(null) != old.zone());
    return signed;
  }
}
