package dev.holdfast.protocol.state;

import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/// Request ids that contain their time: those that begin with a UUID of version 7 (RFC 9562), whose
/// first 48 bits are milliseconds since 1970.
public final class DatedId {

  /// An `x` is a hexadecimal digit, and the `v` is the variant. Every node checks this for every
  /// write, which a regular expression would slow down.
  private static final String BEGINNING = "xxxxxxxx-xxxx-7xxx-vxxx-";

  private DatedId() {}

  /// The time in `id`, if it has one.
  public static Optional<Instant> madeAt(String id) {
    for (int i = 0; i < BEGINNING.length(); i++) {
      if (i == id.length() || !fits(id.charAt(i), BEGINNING.charAt(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(
        Instant.ofEpochMilli(
            HexFormat.fromHexDigitsToLong(id, 0, 8) << 16
                | HexFormat.fromHexDigitsToLong(id, 9, 13)));
  }

  private static boolean fits(char found, char wanted) {
    return switch (wanted) {
      case 'x' -> HexFormat.isHexDigit(found);
      case 'v' -> "89abAB".indexOf(found) >= 0;
      default -> found == wanted;
    };
  }
}
