package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// The marker of a single endpoint, in the format of earlier releases. For `api.eu.example.` in the
/// zone `example.`, it is `api.eu._holdfast.example. TXT "generation=17 check=1f5c2a90"`. This
/// release only reads such markers, and moves their generations to [Markers].
final class EndpointMarker {

  private static final byte[] LABEL = "\11_holdfast".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern TEXT = Pattern.compile("generation=([1-9][0-9]{0,17}) check=.*");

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

  static String text(DomainName owner, long generation) {
    CRC32 check = new CRC32();
    check.update((owner + " " + generation).getBytes(StandardCharsets.US_ASCII));
    return "generation=%d check=%08x".formatted(generation, check.getValue());
  }

  static RecordSet recordSet(DomainName owner, long generation) {
    return MarkerText.recordSet(text(owner, generation));
  }

  /// The generation in a marker, or 0 if the marker is not exactly as Holdfast writes it.
  static long generation(DomainName owner, RecordSet marker) {
    return Optional.of(TEXT.matcher(MarkerText.text(marker)))
        .filter(Matcher::matches)
        .map(found -> Long.parseLong(found.group(1)))
        .filter(generation -> recordSet(owner, generation).rdata().equals(marker.rdata()))
        .orElse(0L);
  }
}
