package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.TtlText;
import dev.holdfast.record.InvalidRecordException;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// Finds the TTL for records that have none, as BIND does. It is that of `$TTL` (RFC 2308, section
/// 4), or else the last TTL that was stated (RFC 1035, section 5.1). If an SOA comes before either,
/// its minimum becomes the default.
///
/// A file and all its included files share one instance, so a TTL in an included file still applies
/// after the `$INCLUDE`.
final class Ttls {

  private static final Pattern SECONDS = Pattern.compile("[0-9]{10}");
  private static final long BEYOND = 1L << 32;

  private OptionalInt byDefault = OptionalInt.empty();
  private OptionalInt last = OptionalInt.empty();

  /// Parses a TTL. A value with the highest of its 32 bits set counts as 0 (RFC 2181, section 8).
  ///
  /// @throws InvalidRecordException if it is not a duration, or does not fit into 32 bits
  static int parse(String text) {
    return isNegative(text) ? 0 : TtlText.parse(text);
  }

  /// Whether `text` is a number of seconds that means 0 because its top bit is set.
  static boolean isNegative(String text) {
    if (text.length() != 10 || !SECONDS.matcher(text).matches()) {
      return false;
    }
    long seconds = Long.parseLong(text);
    return seconds > Integer.MAX_VALUE && seconds < BEYOND;
  }

  void setDefault(int ttlSeconds) {
    byDefault = OptionalInt.of(ttlSeconds);
  }

  /// The TTL of an SOA.
  int ofSoa(OptionalInt own, int minimumSeconds) {
    if (own.isEmpty() && byDefault.isEmpty() && last.isEmpty()) {
      setDefault(minimumSeconds);
    }
    return of(own);
  }

  /// The TTL of any other record.
  ///
  /// @throws InvalidRecordException if neither it nor the file has one
  int of(OptionalInt own) {
    if (own.isPresent()) {
      last = own;
      return own.getAsInt();
    }
    if (byDefault.isPresent()) {
      return byDefault.getAsInt();
    }
    if (last.isEmpty()) {
      setDefault(0);
      throw new InvalidRecordException(
          "neither this record nor the file has a TTL; write a $TTL line above");
    }
    return last.getAsInt();
  }

  /// Notes that the record just read got the TTL of its set, which then counts as the last one
  /// stated.
  void adopt(int ttlSeconds) {
    last = OptionalInt.of(ttlSeconds);
  }
}
