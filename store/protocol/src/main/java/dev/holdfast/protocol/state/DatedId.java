package dev.holdfast.protocol.state;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Request ids that contain their time: those that begin with a UUID of version 7 (RFC 9562), whose
/// first 48 bits are milliseconds since 1970.
public final class DatedId {

  private static final Pattern BEGINNING =
      Pattern.compile(
          "(\\p{XDigit}{8})-(\\p{XDigit}{4})-7\\p{XDigit}{3}-[89abAB]\\p{XDigit}{3}-.*");

  private DatedId() {}

  /// The time in `id`, if it has one.
  public static Optional<Instant> madeAt(String id) {
    Matcher parts = BEGINNING.matcher(id);
    return parts.matches()
        ? Optional.of(Instant.ofEpochMilli(Long.parseLong(parts.group(1) + parts.group(2), 16)))
        : Optional.empty();
  }
}
