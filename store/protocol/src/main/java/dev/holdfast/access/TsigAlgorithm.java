package dev.holdfast.access;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.util.List;
import java.util.Locale;

/// The algorithms with which a key signs DNS messages (RFC 8945).
public enum TsigAlgorithm {
  HMAC_SHA256,
  HMAC_SHA384,
  HMAC_SHA512,
  @Since(Feature.IMPORTED_KEYS)
  HMAC_SHA224,
  @Since(Feature.IMPORTED_KEYS)
  HMAC_SHA1,
  @Since(Feature.IMPORTED_KEYS)
  HMAC_MD5;

  /// The other algorithms exist for keys that clients already have.
  public static final List<TsigAlgorithm> FOR_NEW_KEYS =
      List.of(HMAC_SHA256, HMAC_SHA384, HMAC_SHA512);

  /// Whether RFC 8945, section 6, advises against its use.
  public boolean isWeak() {
    return this == HMAC_SHA1 || this == HMAC_MD5;
  }

  /// As in key files: `hmac-sha256`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
