package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// The names that Holdfast reserves at an external provider. For `api.eu.example.` in the zone
/// `example.`, it is `api.eu._holdfast.example.`. Earlier releases keep the marker of each endpoint
/// there. [Markers] and probes have their names in the same subtree.
final class EndpointMarker {

  private static final byte[] LABEL = "\11_holdfast".getBytes(StandardCharsets.US_ASCII);

  private EndpointMarker() {}

  /// The marker's owner; empty if it would be longer than a name may be.
  static Optional<DomainName> of(DomainName owner, DomainName zone) {
    byte[] full = owner.toWire();
    int relative = full.length - zone.wireLength();
    byte[] wire = Arrays.copyOf(full, full.length + LABEL.length);
    System.arraycopy(LABEL, 0, wire, relative, LABEL.length);
    System.arraycopy(full, relative, wire, relative + LABEL.length, full.length - relative);
    try {
      return Optional.of(DomainName.fromWire(wire));
    } catch (InvalidRecordException tooLong) {
      return Optional.empty();
    }
  }

  /// The marker of the zone's apex. All markers of the zone are at or below it.
  static DomainName root(DomainName zone) {
    return of(zone, zone).orElseThrow();
  }

  /// The endpoint that the marker `name` belongs to.
  static DomainName endpoint(DomainName name, DomainName zone) {
    byte[] wire = name.toWire();
    int relative = wire.length - zone.wireLength() - LABEL.length;
    byte[] owner = Arrays.copyOf(wire, wire.length - LABEL.length);
    System.arraycopy(zone.toWire(), 0, owner, relative, zone.wireLength());
    return DomainName.fromWire(owner);
  }
}
