package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import java.math.BigDecimal;

/// The position in a LOC record (RFC 1876): `52 22 23 N 4 53 32 E -2m 1m 10000m 10m`. Minutes,
/// seconds, size and precisions may be left out.
record LocationField() implements RdataField {

  private static final long EQUATOR = 1L << 31;
  private static final long DEGREE = 3_600_000;
  private static final long MINUTE = 60_000;
  private static final long SEA_LEVEL = 10_000_000;
  private static final long MAX_SIZE = 9_000_000_099L;

  @Override
  public void parse(ValueWords words, WireWriter out) {
    long latitude = angle("latitude", 90, "N", "S", words);
    long longitude = angle("longitude", 180, "E", "W", words);
    long altitude = metres("altitude", words.text("altitude"), -SEA_LEVEL, 4_284_967_295L);
    out.number(0, 1);
    size("size", 100, words, out);
    size("horizontal precision", 1_000_000, words, out);
    size("vertical precision", 1_000, words, out);
    out.number(latitude, 4);
    out.number(longitude, 4);
    out.number(altitude + SEA_LEVEL, 4);
  }

  private static long angle(
      String name, int maxDegrees, String positive, String negative, ValueWords words) {
    long angle = DEGREE * NumberField.parse(name, words.text(name), maxDegrees);
    String word = words.text(name);
    if (isNumber(word)) {
      angle += MINUTE * NumberField.parse("minute of " + name, word, 59);
      word = words.text(name);
    }
    if (isNumber(word)) {
      angle += decimal("second of " + name, word, 3, 0, 59_999);
      word = words.text(name);
    }
    if (!word.equalsIgnoreCase(positive) && !word.equalsIgnoreCase(negative)) {
      throw new InvalidRecordException(
          "%s ends in '%s'; write %s or %s there"
              .formatted(name, Excerpt.of(word), positive, negative));
    }
    if (angle > maxDegrees * DEGREE) {
      throw new InvalidRecordException("%s is more than %d degrees".formatted(name, maxDegrees));
    }
    return EQUATOR + (word.equalsIgnoreCase(positive) ? angle : -angle);
  }

  private static boolean isNumber(String word) {
    return !word.isEmpty() && "0123456789.-".indexOf(word.charAt(0)) >= 0;
  }

  /// Parses metres, with or without the `m`, and returns centimetres.
  private static long metres(String name, String word, long min, long max) {
    boolean unit = word.endsWith("m") || word.endsWith("M");
    return decimal(name, unit ? word.substring(0, word.length() - 1) : word, 2, min, max);
  }

  /// The number `word` with its point moved by `digits` places to the right.
  private static long decimal(String name, String word, int digits, long min, long max) {
    if (word.matches("-?(?:[0-9]{1,10}(?:[.][0-9]{0,10})?|[.][0-9]{1,10})")) {
      BigDecimal moved = new BigDecimal(word).movePointRight(digits).stripTrailingZeros();
      if (moved.scale() <= 0 && moved.longValueExact() >= min && moved.longValueExact() <= max) {
        return moved.longValueExact();
      }
    }
    throw new InvalidRecordException(
        "%s '%s' is not a number in %s..%s with up to %d decimals"
            .formatted(
                name,
                Excerpt.of(word),
                BigDecimal.valueOf(min, digits).toPlainString(),
                BigDecimal.valueOf(max, digits).toPlainString(),
                digits));
  }

  /// Writes a length in centimetres as one digit and a power of ten.
  private static void size(String name, long absent, ValueWords words, WireWriter out) {
    long digit = words.hasNext() ? metres(name, words.text(name), 0, MAX_SIZE) : absent;
    int power = 0;
    while (digit > 9) {
      digit /= 10;
      power++;
    }
    out.number(digit << 4 | power, 1);
  }

  @Override
  public void print(WireReader in, StringBuilder text) {
    if (in.number(1) != 0) {
      throw new InvalidRecordException("the version of the location is unknown");
    }
    long[] sizes = {size(in), size(in), size(in)};
    printAngle(in.number(4) - EQUATOR, 90, 'N', 'S', text);
    printAngle(in.number(4) - EQUATOR, 180, 'E', 'W', text);
    printMetres(in.number(4) - SEA_LEVEL, text);
    for (long size : sizes) {
      printMetres(size, text);
    }
  }

  private static long size(WireReader in) {
    int octet = (int) in.number(1);
    long size = octet >> 4;
    int power = octet & 0xf;
    if (size > 9 || power > 9) {
      throw new InvalidRecordException("a size of the location has no digit and power of ten");
    }
    for (; power > 0; power--) {
      size *= 10;
    }
    return size;
  }

  private static void printAngle(
      long angle, int maxDegrees, char positive, char negative, StringBuilder text) {
    long size = Math.abs(angle);
    if (size > maxDegrees * DEGREE) {
      throw new InvalidRecordException("the location is not on the globe");
    }
    text.append(' ').append(size / DEGREE).append(' ').append(size % DEGREE / MINUTE).append(' ');
    printDecimal(size % MINUTE, 3, text);
    text.append(' ').append(angle < 0 ? negative : positive);
  }

  private static void printMetres(long centimetres, StringBuilder text) {
    text.append(' ');
    printDecimal(centimetres, 2, text);
    text.append('m');
  }

  /// Prints `number` divided by 10 to the power of `digits`, without a fraction if that is zero.
  private static void printDecimal(long number, int digits, StringBuilder text) {
    BigDecimal decimal = BigDecimal.valueOf(number, digits);
    text.append(
        decimal.stripTrailingZeros().scale() <= 0
            ? decimal.toBigInteger().toString()
            : decimal.toPlainString());
  }
}
