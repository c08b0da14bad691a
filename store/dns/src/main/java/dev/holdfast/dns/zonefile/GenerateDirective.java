package dev.holdfast.dns.zonefile;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The directive `$GENERATE`, which makes a series of records as in BIND: `$GENERATE 1-10/2 host$ A
/// 192.0.2.$`.
///
/// @param range first, last and step
/// @param owner pattern of the owner
/// @param rdata pattern of the rdata
record GenerateDirective(
    Range range, GeneratePattern owner, RecordLine line, GeneratePattern rdata) {

  /// How many records the directives of one zone may make together. Without a limit, a few lines
  /// could fill any heap.
  static final long MAX_RECORDS = 1_000_000;

  private static final Pattern RANGE =
      Pattern.compile("([0-9]{1,10})-([0-9]{1,10})(?:/([0-9]{1,10}))?");

  record Range(long first, long last, long step) {

    long size() {
      return (last - first) / step + 1;
    }

    static Range parse(String text) {
      Matcher parts = RANGE.matcher(text);
      if (!parts.matches()) {
        throw new InvalidRecordException(
            "'%s' is not a range; write first-last or first-last/step".formatted(text));
      }
      long first = Long.parseLong(parts.group(1));
      long last = Long.parseLong(parts.group(2));
      long step = parts.group(3) == null ? 1 : Long.parseLong(parts.group(3));
      if (first > last || step == 0) {
        throw new InvalidRecordException("the range '%s' holds no numbers".formatted(text));
      }
      if ((last - first) / step >= MAX_RECORDS) {
        throw new InvalidRecordException(
            "the range '%s' makes more than %d records".formatted(text, MAX_RECORDS));
      }
      if (last > Integer.MAX_VALUE) {
        throw new InvalidRecordException(
            "the range '%s' goes beyond %d".formatted(text, Integer.MAX_VALUE));
      }
      return new Range(first, last, step);
    }
  }

  static GenerateDirective parse(Words words) {
    Range range = Range.parse(words.take("the range of $GENERATE"));
    GeneratePattern owner = GeneratePattern.parse(words.take("the owner pattern of $GENERATE"));
    RecordLine line = RecordLine.parse(words);
    if (line.type().equals(RecordType.SOA)) {
      throw new InvalidRecordException("$GENERATE cannot make an SOA, because a zone has only one");
    }
    if (line.rdata().isEmpty()) {
      throw new InvalidRecordException("the rdata pattern of $GENERATE is missing");
    }
    return new GenerateDirective(range, owner, line, GeneratePattern.parse(content(line.rdata())));
  }

  /// Removes the quotes around a pattern of several words, and the backslashes before quotes in it.
  private static String content(String rdata) {
    Words words = new Words(rdata);
    boolean whole = rdata.startsWith("\"") && words.take("").length() == rdata.length();
    return whole ? rdata.substring(1, rdata.length() - 1).replace("\\\"", "\"") : rdata;
  }

  /// Passes the owner and the data of each generated record to `sink`, as text.
  void expand(BiConsumer<String, String> sink) {
    for (long number = range.first(); number <= range.last(); number += range.step()) {
      sink.accept(owner.with((int) number), rdata.with((int) number));
    }
  }

  /// Text with placeholders for a number: `$`, `${offset}`, `${offset,width}` or
  /// `${offset,width,form}`. The form is `d` for decimal, `o` for octal, and `x` or `X` for
  /// hexadecimal. The forms `n` and `N` give hexadecimal digits in reverse order with dots between
  /// them, as in names below `ip6.arpa`. `$$` and `\$` stand for a dollar sign.
  ///
  /// As in BIND, an offset also applies to every later `$` that has none of its own.
  record GeneratePattern(List<Part> parts) {

    private static final Pattern MODIFIER =
        Pattern.compile("\\{([-+]?[0-9]{1,9})(?:,([0-9]{1,3})(?:,([doxXnN]))?)?\\}");

    private static final int MAX_WIDTH = 127;

    private sealed interface Part {

      void append(StringBuilder text, int number);
    }

    private record Literal(String literal) implements Part {

      @Override
      public void append(StringBuilder text, int number) {
        text.append(literal);
      }
    }

    private record Placeholder(int offset, int width, char form) implements Part {

      @Override
      public void append(StringBuilder text, int number) {
        long sum = (long) number + offset;
        if (sum > Integer.MAX_VALUE) {
          throw new InvalidRecordException(
              "$GENERATE: %d and %d make more than %d"
                  .formatted(number, offset, Integer.MAX_VALUE));
        }
        int value = (int) sum;
        switch (form) {
          case 'o' -> pad(text, "", Integer.toOctalString(value));
          case 'x' -> pad(text, "", Integer.toHexString(value));
          case 'X' -> pad(text, "", Integer.toHexString(value).toUpperCase(Locale.ROOT));
          case 'n' -> nibbles(text, Integer.toHexString(value));
          case 'N' -> nibbles(text, Integer.toHexString(value).toUpperCase(Locale.ROOT));
          default -> pad(text, value < 0 ? "-" : "", Long.toString(Math.abs((long) value)));
        }
      }

      private void pad(StringBuilder text, String sign, String digits) {
        text.append(sign).repeat('0', Math.max(0, width - sign.length() - digits.length()));
        text.append(digits);
      }

      /// The width includes the dots, so the result may end in a dot.
      private void nibbles(StringBuilder text, String digits) {
        int left = width;
        for (int i = digits.length() - 1; i >= 0 || left > 0; i--) {
          text.append(i >= 0 ? digits.charAt(i) : '0');
          left--;
          if (i > 0 || left > 0) {
            text.append('.');
            left--;
          }
        }
      }
    }

    /// @throws InvalidRecordException if a placeholder is malformed
    static GeneratePattern parse(String text) {
      List<Part> parts = new ArrayList<>();
      StringBuilder literal = new StringBuilder();
      Matcher modifier = MODIFIER.matcher(text);
      int offset = 0;
      int at = 0;
      while (at < text.length()) {
        char c = text.charAt(at++);
        if (c == '\\' && at < text.length()) {
          literal.append(c).append(text.charAt(at++));
        } else if (c != '$') {
          literal.append(c);
        } else if (text.startsWith("$", at)) {
          literal.append(text.charAt(at++));
        } else {
          parts.add(new Literal(literal.toString()));
          literal.setLength(0);
          if (!text.startsWith("{", at)) {
            parts.add(new Placeholder(offset, 0, 'd'));
          } else if (modifier.region(at, text.length()).lookingAt()) {
            offset = Integer.parseInt(modifier.group(1));
            parts.add(placeholder(modifier, offset));
            at = modifier.end();
          } else {
            throw new InvalidRecordException(
                "$GENERATE: '%s' has no modifier such as ${offset,width,form} with d, o, x, X, n or N"
                    .formatted(Excerpt.of(text.substring(at - 1))));
          }
        }
      }
      parts.add(new Literal(literal.toString()));
      return new GeneratePattern(List.copyOf(parts));
    }

    private static Placeholder placeholder(Matcher modifier, int offset) {
      int width = modifier.group(2) == null ? 0 : Integer.parseInt(modifier.group(2));
      if (width > MAX_WIDTH) {
        throw new InvalidRecordException(
            "$GENERATE: the width %d is greater than %d".formatted(width, MAX_WIDTH));
      }
      char form = modifier.group(3) == null ? 'd' : modifier.group(3).charAt(0);
      return new Placeholder(offset, width, form);
    }

    /// The text with `number` in all placeholders.
    String with(int number) {
      StringBuilder text = new StringBuilder();
      for (Part part : parts) {
        part.append(text, number);
      }
      return text.toString();
    }
  }
}
