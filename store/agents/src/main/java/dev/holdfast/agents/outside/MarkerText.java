package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/// The text of a marker: a checksum, then each generation with the names that have it, relative to
/// the zone, as in `check=1f5c2a90 17 @ api.eu www; 19 mail`. The checksum reveals manual changes.
public final class MarkerText {

  private static final int CHARACTERS_A_STRING = 255;

  private MarkerText() {}

  /// @param marker the marker's own name, which the checksum covers too
  static RecordSet recordSet(
      DomainName marker, DomainName zone, SortedMap<DomainName, Long> generations) {
    String list = list(zone, generations);
    CRC32 check = new CRC32();
    check.update((marker + " " + list).getBytes(StandardCharsets.US_ASCII));
    return recordSet("check=%08x %s".formatted(check.getValue(), list));
  }

  private static String list(DomainName zone, SortedMap<DomainName, Long> generations) {
    int zoneCharacters = zone.isRoot() ? 0 : zone.toString().length();
    SortedMap<Long, StringBuilder> names = new TreeMap<>();
    generations.forEach((owner, generation) -> {
      String full = owner.toString();
      String relative =
          owner.equals(zone) ? "@" : full.substring(0, full.length() - zoneCharacters - 1);
      names.computeIfAbsent(generation, _ -> new StringBuilder()).append(' ').append(relative);
    });
    return names.entrySet().stream()
        .map(one -> one.getKey() + one.getValue().toString())
        .collect(Collectors.joining("; "));
  }

  /// The generations in a marker. It has none if it is not exactly as Holdfast writes it.
  static SortedMap<DomainName, Long> generations(
      DomainName marker, DomainName zone, RecordSet held) {
    String[] text = text(held).split(" ", 2);
    try {
      SortedMap<DomainName, Long> generations = new TreeMap<>();
      for (String list : text[text.length - 1].split("; ")) {
        String[] words = list.split(" ");
        for (int i = 1; i < words.length; i++) {
          generations.put(owner(words[i], zone), Long.parseLong(words[0]));
        }
      }
      if (recordSet(marker, zone, generations).rdata().equals(held.rdata())) {
        return generations;
      }
    } catch (InvalidRecordException | NumberFormatException edited) {
      // It was written manually.
    }
    return Collections.emptySortedMap();
  }

  private static DomainName owner(String relative, DomainName zone) {
    return relative.equals("@")
        ? zone
        : DomainName.of(relative + "." + (zone.isRoot() ? "" : zone.toString()));
  }

  public static RecordSet recordSet(String text) {
    ByteArrayOutputStream rdata = new ByteArrayOutputStream();
    byte[] octets = text.getBytes(StandardCharsets.ISO_8859_1);
    for (int from = 0; from < octets.length; from += CHARACTERS_A_STRING) {
      int length = Math.min(CHARACTERS_A_STRING, octets.length - from);
      rdata.write(length);
      rdata.write(octets, from, length);
    }
    return RecordSet.of(RecordType.TXT, Markers.TTL, Rdata.of(rdata.toByteArray()));
  }

  /// The strings of the first record, one after the other.
  public static String text(RecordSet marker) {
    byte[] rdata = marker.rdata().getFirst().toBytes();
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < rdata.length; at += 1 + (rdata[at] & 0xff)) {
      text.append(new String(rdata, at + 1, rdata[at] & 0xff, StandardCharsets.ISO_8859_1));
    }
    return text.toString();
  }
}
