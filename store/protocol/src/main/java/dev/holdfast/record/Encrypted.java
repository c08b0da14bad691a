package dev.holdfast.record;

/// A key that only nodes with the cluster's secret can read.
///
/// @param secret the id of that secret, which reveals nothing about it
/// @param base64 nonce, cipher text and authentication tag
public record Encrypted(String secret, String base64) {

  /// The bytes of the nonce and the tag together.
  private static final int OVERHEAD_BYTES = 28;

  /// The length of the key after decryption.
  public int keyLength() {
    return base64.replace("=", "").length() * 3 / 4 - OVERHEAD_BYTES;
  }
}
