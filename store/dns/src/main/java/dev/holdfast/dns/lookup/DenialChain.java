package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The names with NSEC records of a zone or, with NSEC3, the hashes of its names (RFC 5155).
///
/// In canonical order each record covers what lies between its owner and the next one. Hashes are
/// in that order too, since base 32 keeps it.
final class DenialChain {

  /// Before the salt.
  private static final int PARAMETER_OCTETS = 5;

  private final Zone zone;
  private final RecordType type;
  private final Optional<Rdata> parameters;
  private final List<DomainName> owners;

  private DenialChain(Zone zone, RecordType type, Optional<Rdata> parameters) {
    this.zone = zone;
    this.type = type;
    this.parameters = parameters;
    this.owners =
        zone.endpoints().entrySet().stream()
            .filter(endpoint -> endpoint.getValue().live().contents().has(type))
            .map(Map.Entry::getKey)
            .toList();
  }

  /// Empty if the zone has neither NSEC nor NSEC3 records.
  static Optional<DenialChain> of(Zone zone) {
    Optional<Rdata> parameters =
        zone.contents(zone.name())
            .find(RecordType.NSEC3PARAM)
            .map(set -> set.rdata().getFirst())
            .filter(how -> how.length() >= PARAMETER_OCTETS);
    DenialChain chain =
        new DenialChain(
            zone, parameters.isPresent() ? RecordType.NSEC3 : RecordType.NSEC, parameters);
    return chain.owners.isEmpty() ? Optional.empty() : Optional.of(chain);
  }

  boolean isHashed() {
    return parameters.isPresent();
  }

  /// The record that belongs to `name`.
  Optional<OwnedSet> matching(DomainName name) {
    DomainName place = place(name);
    return zone.contents(place).find(type).map(set -> new OwnedSet(place, set));
  }

  /// The record whose owner is the last one before `name`.
  OwnedSet covering(DomainName name) {
    int found = Collections.binarySearch(owners, place(name));
    int before = found >= 0 ? found : -found - 2;
    DomainName owner = before >= 0 ? owners.get(before) : owners.getLast();
    RecordSet set = zone.contents(owner).find(type).orElseThrow();
    return new OwnedSet(owner, set);
  }

  private DomainName place(DomainName name) {
    return parameters.map(how -> hashed(name, how.toBytes())).orElse(name);
  }

  /// @param how hash algorithm, flags, two octets of iterations, the salt's length, the salt
  private DomainName hashed(DomainName name, byte[] how) {
    byte[] salt = Arrays.copyOfRange(how, PARAMETER_OCTETS, how.length);
    return Nsec.hashed(name, zone.name(), salt, (how[2] & 0xff) << 8 | how[3] & 0xff);
  }
}
