package dev.holdfast.agents.outside;

import dev.holdfast.format.Legacy;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// The marker of a single endpoint, as earlier releases write it: `generation=17 check=1f5c2a90`.
/// This release only reads such markers, and moves their generations to `Markers`.
@Legacy
final class OldMarkerText {

  private static final Pattern TEXT = Pattern.compile("generation=([1-9][0-9]{0,17}) check=.*");

  private OldMarkerText() {}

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
