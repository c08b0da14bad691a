package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.review.TextChecks;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Turns the entries of one file into records of the zone. Origin, TTL and owner carry over to
/// later entries that leave them out.
///
/// An included file gets its own interpreter, which starts with the current values; of its changes,
/// only the TTLs apply after the inclusion.
final class EntryInterpreter {

  /// Matches the part of an SOA record after its owner.
  private static final Pattern SOA =
      Pattern.compile("(?:(?:IN|[0-9][0-9a-z]*) +)*(?:SOA|TYPE6) .*", Pattern.CASE_INSENSITIVE);

  private final String file;
  private final Includes includes;
  private final ReadingContext reading;
  private final Remarks remarks;

  private Origin origin;
  private Optional<DomainName> owner;
  private boolean ownerIsBad;
  private boolean originIsStated;
  private boolean apexIsDotless;

  /// @param owner the owner of the previous record, if there is one
  EntryInterpreter(
      String file,
      Origin origin,
      Optional<DomainName> owner,
      Includes includes,
      ReadingContext reading) {
    this.file = file;
    this.origin = origin;
    this.owner = owner;
    this.includes = includes;
    this.reading = reading;
    this.remarks = reading.remarks();
  }

  void readAll(Reader in) throws IOException {
    EntryReader entries = new EntryReader(in);
    for (Optional<Entry> entry = entries.next(); entry.isPresent(); entry = entries.next()) {
      FilePosition position = new FilePosition(file, entry.get().line());
      switch (entry.get()) {
        case Entry.Broken broken -> reading.problems().add(position, broken.reason());
        case Entry.Whole whole -> read(position, whole);
      }
    }
  }

  private void read(FilePosition position, Entry.Whole entry) {
    for (AmbiguousSpelling ambiguity : entry.ambiguities()) {
      remarks.addOnce(position, ambiguity.remark());
    }
    try {
      Words words = new Words(entry.text());
      if (!entry.indented() && entry.text().startsWith("$")) {
        readDirective(position, words);
      } else if (!entry.indented()) {
        readOwner(position, words);
        readRecord(position, words);
      } else if (!ownerIsBad) {
        readRecord(position, words);
      }
    } catch (SkippedRecordException leftOut) {
      remarks.add(position, "%s", leftOut.getMessage());
    } catch (InvalidRecordException problem) {
      reading.problems().add(position, problem.getMessage());
    }
  }

  private void readDirective(FilePosition position, Words words) {
    String directive = words.take("the directive");
    switch (directive.toUpperCase(Locale.ROOT)) {
      case "$ORIGIN" -> {
        String text = words.take("the name of $ORIGIN");
        origin = new Origin.Known(zoneName(position, text).orElseGet(() -> origin.resolve(text)));
        originIsStated = true;
        words.end();
      }
      case "$TTL" -> {
        String text = words.take("the time of $TTL");
        reading.ttls().setDefault(Ttls.parse(text));
        remarkOnTtl(position, Ttls.isNegative(text));
        words.end();
      }
      case "$INCLUDE" -> include(words);
      case "$GENERATE" -> generate(position, words);
      case "$DATE" -> {
        // The time at which a server wrote the file does not affect the zone.
      }
      default ->
          throw new InvalidRecordException(
              "no directive '%s'; there are $ORIGIN, $TTL, $INCLUDE and $GENERATE"
                  .formatted(Excerpt.of(directive)));
    }
  }

  /// Returns the zone's name, with a remark, if `text` is that name without its final dot.
  private Optional<DomainName> zoneName(FilePosition position, String text) {
    Optional<DomainName> name = origin.wholeName(text);
    name.ifPresent(whole ->
        remarks.add(
            position, "'%s' has no final dot and is taken for '%s'", Excerpt.of(text), whole));
    return name;
  }

  private void readOwner(FilePosition position, Words words) {
    owner = Optional.empty();
    ownerIsBad = true;
    String text = words.take("the owner");
    if (text.startsWith("[") && text.endsWith(".]")) {
      // Knot puts the zone's name before each record that it prints.
      text = words.take("the owner");
    }
    owner = Optional.of(owner(position, unquoted(text), words));
    ownerIsBad = false;
  }

  private DomainName owner(FilePosition position, String text, Words words) {
    if (!reading.zone().hasSoa() && SOA.matcher(words.rest()).matches()) {
      Optional<DomainName> apex = zoneName(position, text);
      if (apex.isPresent()) {
        apexIsDotless = true;
        return apex.get();
      }
    }
    if (text.endsWith(".@") && !text.endsWith("\\.@")) {
      remarks.add(position, "the '@' at the end of '%s' is taken for the origin", Excerpt.of(text));
      return origin.resolve(text.substring(0, text.length() - 2));
    }
    return origin.resolve(text);
  }

  private void readRecord(FilePosition position, Words words) {
    DomainName name =
        owner.orElseThrow(() ->
            new InvalidRecordException(
                "an indented record takes the owner of the previous record, but there is none"));
    RecordLine line = RecordLine.parse(words);
    remarkOnTtl(position, line.ttlIsBeyond());
    if (line.type().equals(RecordType.SOA)) {
      readSoa(position, name, line);
      return;
    }
    Rdata rdata = rdata(line);
    TextChecks.droppedBackslash(name, line.type(), line.rdata())
        .ifPresent(it -> remarks.add(position, it));
    int ttlSeconds = reading.ttls().of(line.ttlSeconds());
    int taken = reading.zone().add(position, name, line.type(), ttlSeconds, rdata);
    if (taken != ttlSeconds) {
      reading.ttls().adopt(taken);
    }
  }

  private void readSoa(FilePosition position, DomainName name, RecordLine line) {
    reading.zone().attemptSoa();
    origin = origin.atSoa(name);
    if (apexIsDotless && !originIsStated && Origin.isDotless(new Words(line.rdata()).peek())) {
      origin = new Origin.Dotless(new Origin.Known(name));
      remarks.add(
          position,
          "the file has no final dots, so names with several labels are read as absolute");
    }
    SoaText soa =
        SoaText.parse(line.rdata(), origin, remark -> remarks.add(position, "%s", remark));
    int ttlSeconds = reading.ttls().ofSoa(line.ttlSeconds(), soa.minimumSeconds());
    reading.zone().addSoa(position, name, soa, ttlSeconds);
  }

  private Rdata rdata(RecordLine line) {
    String text = line.rdata();
    return origin.rdata(
        line.type(), line.type().equals(RecordType.TXT) ? AsciiText.of(text) : text);
  }

  private void remarkOnTtl(FilePosition position, boolean isBeyond) {
    if (isBeyond) {
      remarks.add(position, "a TTL above %d seconds counts as 0", Integer.MAX_VALUE);
    }
  }

  private void include(Words words) {
    Includes.Included included = includes.resolve(unquoted(words.take("the file of $INCLUDE")));
    Origin inside = words.isEmpty() ? origin : new Origin.Known(origin.resolve(words.take("")));
    words.end();
    String name = included.file().toString();
    reading.zone().endOwner();
    try (InputStream in = Files.newInputStream(included.path())) {
      new EntryInterpreter(name, inside, owner, included.inside(), reading)
          .readAll(ZoneFileReader.characters(in));
    } catch (IOException problem) {
      throw new InvalidRecordException(
          "$INCLUDE of %s: %s".formatted(included.file(), problem.getMessage()));
    }
    reading.zone().endOwner();
  }

  private static String unquoted(String word) {
    boolean quoted = word.length() > 1 && word.startsWith("\"") && word.endsWith("\"");
    return quoted ? word.substring(1, word.length() - 1) : word;
  }

  private void generate(FilePosition position, Words words) {
    GenerateDirective directive = GenerateDirective.parse(words);
    RecordLine line = directive.line();
    remarkOnTtl(position, line.ttlIsBeyond());
    int ttlSeconds = reading.ttls().of(line.ttlSeconds());
    reading.zone().attemptGenerated(directive.range().size());
    directive.expand((name, rdata) -> {
      reading.zone().countGenerated(name.length() + rdata.length());
      Rdata data = origin.rdata(line.type(), rdata);
      reading.zone().addGenerated(position, origin.resolve(name), line.type(), ttlSeconds, data);
    });
  }

  /// Escapes characters beyond ASCII as `\DDD` for each of their UTF-8 octets, so that a TXT record
  /// may contain them even without quotes.
  private static final class AsciiText {

    private AsciiText() {}

    static String of(String text) {
      for (int i = 0; i < text.length(); i++) {
        if (text.charAt(i) >= 0x80) {
          return escape(text);
        }
      }
      return text;
    }

    private static String escape(String text) {
      StringBuilder ascii = new StringBuilder(text.length() + 16);
      for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
        if (octet >= 0) {
          ascii.append((char) octet);
        } else {
          ascii.append('\\').append(octet & 0xff);
        }
      }
      return ascii.toString();
    }
  }
}
