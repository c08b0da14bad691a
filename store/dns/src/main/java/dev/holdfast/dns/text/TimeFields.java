package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;

/// Fields that hold a duration, or a point in time as in signatures.
final class TimeFields {

  private static final long MAX = 0xffff_ffffL;
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss").withResolverStyle(ResolverStyle.STRICT);

  private TimeFields() {}

  /// Seconds, or a time with units as in [TtlText].
  record Period(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text(name);
      out.number(
          word.matches("[0-9]+") ? NumberField.parse(name, word, MAX) : TtlText.parse(word), 4);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(in.number(4));
    }
  }

  /// A moment as `20301231235959`, or as seconds since 1970 (RFC 4034, section 3.2).
  record Moment(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text(name);
      out.number(word.matches("[0-9]{14}") ? seconds(word) : NumberField.parse(name, word, MAX), 4);
    }

    private long seconds(String word) {
      try {
        long seconds = LocalDateTime.parse(word, MOMENT).toEpochSecond(ZoneOffset.UTC);
        if (seconds >= 0 && seconds <= MAX) {
          return seconds;
        }
      } catch (DateTimeException noSuchTime) {
        // An invalid date gets the same message as a year that is out of range.
      }
      throw new InvalidRecordException(
          "%s '%s' is not a time between 1970 and 2106".formatted(name, Excerpt.of(word)));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ')
          .append(MOMENT.format(Instant.ofEpochSecond(in.number(4)).atOffset(ZoneOffset.UTC)));
    }
  }
}
