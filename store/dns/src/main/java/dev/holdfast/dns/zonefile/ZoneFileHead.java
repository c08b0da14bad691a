package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Whether a file is a zone file, and of which zone. Only the entries up to the SOA are read, so
/// the cost does not grow with the zone.
///
/// @param zone the owner of the SOA, or else the first `$ORIGIN`. It is empty if the file leaves
///   the zone's name to the server's configuration, as `@ SOA` without `$ORIGIN` does
public record ZoneFileHead(Kind kind, Optional<DomainName> zone) {

  public enum Kind {
    /// Valid entries lead to an SOA record.
    SOA,

    /// Valid records without an SOA, as in a file for `$INCLUDE`.
    RECORDS,

    /// The file may be a zone file that is damaged or half written: it is empty, cannot be read, or
    /// has both errors and traces of a zone file.
    BROKEN,

    /// The file begins with `#!`.
    SCRIPT,

    /// A document, or other contents without any trace of a zone file.
    OTHER
  }

  private static final int MAX_BYTES = 256 << 10;
  private static final int MAX_ENTRIES = 100;

  /// Matches what remains of a zone file that is cut off early: nothing, a comment, a directive, or
  /// the first words of one line. A crash may leave zero bytes instead.
  private static final Pattern BEGINNING =
      Pattern.compile("[\\s\\x00\\ufeff]*+(?:[;$@]|[\\w./\\- \\t\\x00]*+\\z)");

  private static final Pattern ZONE_LINE =
      Pattern.compile(
          "(?m)^\\$(?:ORIGIN|TTL|INCLUDE|GENERATE)\\s|\\s(?i:SOA)\\s++\\S++\\s++\\S++\\s++[(\\d]"
              + "|\\sIN\\s++(?:A|AAAA|CNAME|MX|NS|PTR|SOA|SRV|TXT)\\s|\\sA\\s++\\d++\\.\\d++\\.");

  /// Markdown may quote whole zone files.
  private static final Pattern QUOTING = Pattern.compile("(?m)^```");

  public static ZoneFileHead of(Path file) {
    try {
      return Files.isRegularFile(file) ? new Scan().read(file) : unknown(Kind.BROKEN);
    } catch (IOException _) {
      return unknown(Kind.BROKEN);
    } catch (InvalidRecordException _) {
      // The file is an archive, or in another binary format.
      return unknown(Kind.OTHER);
    }
  }

  private static ZoneFileHead unknown(Kind kind) {
    return new ZoneFileHead(kind, Optional.empty());
  }

  /// @throws InvalidRecordException if the file is not text
  private static String firstText(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        Reader characters = new FileText(new ByteArrayInputStream(in.readNBytes(MAX_BYTES)))) {
      StringWriter text = new StringWriter();
      characters.transferTo(text);
      return text.toString();
    }
  }

  /// One pass over the first entries of a file, and of the files that they include.
  private static final class Scan {
    private Optional<DomainName> firstOrigin = Optional.empty();
    private Optional<DomainName> origin = Optional.empty();
    private String owner = "@";
    private boolean hasRecords;
    private boolean hasSoa;
    private int entries;

    ZoneFileHead read(Path file) throws IOException {
      String text = firstText(file);
      if (text.startsWith("#!")) {
        return unknown(Kind.SCRIPT);
      }
      try {
        scan(text, Includes.beside(file));
        if (hasSoa) {
          return new ZoneFileHead(Kind.SOA, resolve(owner));
        }
        return new ZoneFileHead(hasRecords ? Kind.RECORDS : Kind.BROKEN, firstOrigin);
      } catch (InvalidRecordException _) {
        boolean hasTraces =
            hasRecords
                || BEGINNING.matcher(text).lookingAt()
                || (ZONE_LINE.matcher(text).find() && !QUOTING.matcher(text).find());
        return new ZoneFileHead(hasTraces ? Kind.BROKEN : Kind.OTHER, firstOrigin);
      }
    }

    /// @throws InvalidRecordException at the first bad entry
    private void scan(String text, Includes includes) throws IOException {
      EntryReader reader = new EntryReader(new StringReader(text));
      while (!hasSoa && entries++ < MAX_ENTRIES) {
        Optional<Entry> entry = reader.next();
        if (entry.isEmpty()) {
          return;
        }
        switch (entry.get()) {
          case Entry.Broken broken -> throw new InvalidRecordException(broken.reason());
          case Entry.Whole whole when !whole.indented() && whole.text().startsWith("$") ->
              directive(new Words(whole.text()), includes);
          case Entry.Whole whole -> record(new Words(whole.text()), whole.indented());
        }
      }
    }

    private void directive(Words words, Includes includes) throws IOException {
      switch (words.take("the directive").toUpperCase(Locale.ROOT)) {
        case "$ORIGIN" -> {
          origin = resolve(words.take("the name"));
          firstOrigin = firstOrigin.or(() -> origin);
        }
        case "$INCLUDE" -> {
          Includes.Included included = includes.resolve(words.take("the file").replace("\"", ""));
          scan(firstText(included.path()), included.inside());
        }
        case "$GENERATE" -> hasRecords = true;
        default -> {
          // The other directives do not affect the name of the zone.
        }
      }
    }

    private void record(Words words, boolean isIndented) {
      if (!isIndented) {
        owner = words.take("the owner");
      }
      try {
        RecordLine line = RecordLine.parse(words);
        hasSoa = line.type().equals(RecordType.SOA);
        if (!hasSoa && !line.type().equals(RecordType.TXT)) {
          // Without this check, prose such as "Add A records here" would count as a record.
          var _ = new Origin.Known(DomainName.ROOT).rdata(line.type(), line.rdata());
        }
        hasRecords = true;
      } catch (SkippedRecordException _) {
        hasRecords = true;
      }
    }

    /// As in a full reading, the zone's own name may lack its final dot.
    private Optional<DomainName> resolve(String name) {
      if (name.equals("@")) {
        return origin;
      }
      Origin.Known base = new Origin.Known(origin.orElse(DomainName.ROOT));
      return base.wholeName(name).or(() -> Optional.of(base.resolve(name)));
    }
  }
}
