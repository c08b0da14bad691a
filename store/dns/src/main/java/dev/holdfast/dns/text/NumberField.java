package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;

/// A whole number in 1, 2 or 4 octets.
///
/// @param mnemonics words in upper case that may stand for numbers; they are read, not written
record NumberField(String name, int size, Map<String, Integer> mnemonics) implements RdataField {

  private static final int MAX_DIGITS = 18;

  static NumberField u8(String name) {
    return new NumberField(name, 1, Map.of());
  }

  static NumberField u16(String name) {
    return new NumberField(name, 2, Map.of());
  }

  static NumberField u32(String name) {
    return new NumberField(name, 4, Map.of());
  }

  @Override
  public void parse(ValueWords words, WireWriter out) {
    String word = words.text(name);
    Integer number = mnemonics.isEmpty() ? null : mnemonics.get(word.toUpperCase(Locale.ROOT));
    out.number(number == null ? parse(name, word, (1L << 8 * size) - 1) : number, size);
  }

  /// The number written in `word`, 0 to `max`.
  static long parse(String name, String word, long max) {
    long number = digits(word);
    if (number < 0 || number > max) {
      throw new InvalidRecordException(
          "%s '%s' is not a number in 0..%d".formatted(name, Excerpt.of(word), max));
    }
    return number;
  }

  /// Parses up to 18 digits, and returns -1 if `word` is anything else.
  private static long digits(String word) {
    if (word.isEmpty() || word.length() > MAX_DIGITS) {
      return -1;
    }
    long number = 0;
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      number = 10 * number + c - '0';
    }
    return number;
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    text.append(' ').append(in.number(size));
  }

  /// A whole number in 8 octets.
  record Large(String name) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      String word = words.text(name);
      if (!word.matches("[0-9]{1,20}") || new BigInteger(word).bitLength() > Long.SIZE) {
        throw new InvalidRecordException(
            "%s '%s' is not a number in 0..%s"
                .formatted(name, Excerpt.of(word), Long.toUnsignedString(-1)));
      }
      out.number(new BigInteger(word).longValue(), Long.BYTES);
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(Long.toUnsignedString(in.number(Long.BYTES)));
    }
  }
}
