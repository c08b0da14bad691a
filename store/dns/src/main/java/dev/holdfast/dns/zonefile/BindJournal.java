package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Finds out whether a zone file lacks dynamic updates. BIND appends them to a journal at once, and
/// rewrites the file up to 15 minutes later.
///
/// Only the journal's header is read. It has the name of the format in 16 bytes, and then the
/// serial and the file offset of the first and of the last version, in 4 bytes each.
public final class BindJournal {

  private static final String EXTENSION = ".jnl";
  private static final String FORMAT = ";BIND LOG V9";
  private static final int FIRST_OFFSET_AT = 20;
  private static final int LAST_SERIAL_AT = 24;
  private static final int LAST_OFFSET_AT = 28;
  private static final int HEADER_BYTES = 32;

  private BindJournal() {}

  public static boolean isNamedAsOne(Path file) {
    return file.toString().endsWith(EXTENSION);
  }

  /// Where BIND keeps the journal of a zone file, unless its configuration names another place.
  public static Path of(Path zoneFile) {
    return zoneFile.resolveSibling(zoneFile.getFileName() + EXTENSION);
  }

  /// `zone` with a remark if the journal has, or may have, a newer version of it.
  static ZoneFile remarked(ZoneFile zone, Path file, Path journal) {
    Optional<String> problem = problem(journal, zone.serial());
    if (problem.isEmpty()) {
      return zone;
    }
    Warning warning =
        Warning.of(
            Check.OUTDATED_FILE,
            zone.apex(),
            RecordType.SOA,
            journal.toString(),
            "%s; run 'rndc sync' at BIND, and read the file again",
            problem.get());
    return zone.with(
        new Problem(new FilePosition(file.toString(), 1), warning.text(), Optional.of(warning)));
  }

  /// The serials are compared on a circle (RFC 1982). Unlike that of the store, a file's may be 0.
  private static Optional<String> problem(Path journal, long ofFile) {
    if (!Files.isRegularFile(journal)) {
      return Optional.empty();
    }
    Optional<String> unknown =
        Optional.of(
            "the file may lack dynamic updates, because BIND's journal %s cannot be read"
                .formatted(journal));
    byte[] bytes;
    try (InputStream in = Files.newInputStream(journal)) {
      bytes = in.readNBytes(HEADER_BYTES);
    } catch (IOException _) {
      return unknown;
    }
    if (bytes.length < HEADER_BYTES
        || !new String(bytes, StandardCharsets.ISO_8859_1).startsWith(FORMAT)) {
      return unknown.filter(_ -> bytes.length > 0);
    }
    ByteBuffer header = ByteBuffer.wrap(bytes);
    int last = header.getInt(LAST_SERIAL_AT);
    boolean isEmpty = header.getInt(FIRST_OFFSET_AT) == header.getInt(LAST_OFFSET_AT);
    return isEmpty || last - (int) ofFile <= 0
        ? Optional.empty()
        : Optional.of(
            "the file lacks dynamic updates: it has serial %s, and BIND's journal %s has serial %s"
                .formatted(ofFile, journal, Integer.toUnsignedString(last)));
  }
}
