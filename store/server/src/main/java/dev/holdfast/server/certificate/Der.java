package dev.holdfast.server.certificate;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;

/// Writes the values that certificates consist of, in the Distinguished Encoding Rules of ASN.1
/// (X.690).
///
/// Bouncy Castle's `bcpkix` could replace this class and [CertificateContent], but loading it
/// doubles the CPU time of a program that issues a certificate. Its jars are signed, so the JVM
/// verifies them at each start and leaves their classes out of its AOT cache.
final class Der {

  private static final int CONTEXT = 0x80;
  private static final int CONSTRUCTED = 0x20;
  private static final int LAST_YEAR_WITH_TWO_DIGITS = 2049;

  private Der() {}

  static byte[] sequence(byte[]... parts) {
    return value(0x30, parts);
  }

  static byte[] set(byte[]... parts) {
    return value(0x31, parts);
  }

  static byte[] bool(boolean content) {
    return value(0x01, new byte[] {(byte) (content ? 0xff : 0)});
  }

  static byte[] integer(BigInteger content) {
    return value(0x02, content.toByteArray());
  }

  /// @param unused how many bits at the end of `content` are padding
  static byte[] bits(int unused, byte[] content) {
    return value(0x03, new byte[] {(byte) unused}, content);
  }

  static byte[] octets(byte[] content) {
    return value(0x04, content);
  }

  static byte[] utf8(String content) {
    return value(0x0c, content.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] nullValue() {
    return value(0x05);
  }

  /// An object identifier, written as numbers with dots.
  static byte[] identifier(String dotted) {
    long[] numbers = Arrays.stream(dotted.split("\\.")).mapToLong(Long::parseLong).toArray();
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.write((int) (numbers[0] * 40 + numbers[1]));
    for (int i = 2; i < numbers.length; i++) {
      int groups = Math.max(1, (64 - Long.numberOfLeadingZeros(numbers[i]) + 6) / 7);
      for (int group = groups - 1; group >= 0; group--) {
        content.write((int) (numbers[i] >> 7 * group & 0x7f | (group > 0 ? 0x80 : 0)));
      }
    }
    return value(0x06, content.toByteArray());
  }

  /// A time in whole seconds. RFC 5280 requires a year of two digits until 2049, and of four digits
  /// after that.
  static byte[] time(Instant content) {
    ZonedDateTime utc = content.atZone(ZoneOffset.UTC);
    boolean isShort = utc.getYear() <= LAST_YEAR_WITH_TWO_DIGITS;
    String text =
        utc.format(DateTimeFormatter.ofPattern(isShort ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'"));
    return value(isShort ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
  }

  /// A value with the context-specific tag `number` in place of that of its type.
  static byte[] implicit(int number, byte[] content) {
    return value(CONTEXT | number, content);
  }

  /// A value inside one with the context-specific tag `number`.
  static byte[] explicit(int number, byte[] content) {
    return value(CONTEXT | CONSTRUCTED | number, content);
  }

  private static byte[] value(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(tag);
    if (length < 0x80) {
      all.write(length);
    } else {
      byte[] size = BigInteger.valueOf(length).toByteArray();
      int start = size[0] == 0 ? 1 : 0;
      all.write(0x80 | size.length - start);
      all.write(size, start, size.length - start);
    }
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }
}
