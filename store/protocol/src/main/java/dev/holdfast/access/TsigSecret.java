package dev.holdfast.access;

import dev.holdfast.record.Digest;
import java.util.Base64;
import java.util.Optional;

/// The secret of a TSIG key, without encryption. No text of this class contains it.
public record TsigSecret(String base64) {

  public static final int MAX_BYTES = 1024;

  /// @throws IllegalArgumentException if `base64` is no secret
  public TsigSecret {
    int length;
    try {
      length = Base64.getDecoder().decode(base64).length;
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("the secret is not in base64");
    }
    if (length < 1 || length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "the secret has %d bytes; it must have 1 to %d".formatted(length, MAX_BYTES));
    }
  }

  public static TsigSecret of(byte[] bytes) {
    return new TsigSecret(Base64.getEncoder().encodeToString(bytes));
  }

  /// The secret of a key that is not encrypted, from [Token#hash] and [Token#secret].
  public static byte[] bytesOf(Digest hash, Optional<TsigSecret> secret) {
    return secret.map(TsigSecret::toBytes).orElseGet(hash::toBytes);
  }

  public byte[] toBytes() {
    return Base64.getDecoder().decode(base64);
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
