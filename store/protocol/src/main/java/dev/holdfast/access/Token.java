package dev.holdfast.access;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.Digest;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.Stored;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A bearer token or a TSIG key: a caller that presents its secret, or signs DNS messages with it,
/// acts as its principal.
///
/// Of a bearer token only the SHA-256 of the secret is stored. The secret is 256 random bits, so it
/// cannot be guessed from its digest; salt and slow hashes protect only passwords that people
/// choose. A TSIG key is stored itself, because verifying a signature needs it.
///
/// @param hash of the secret; of a TSIG key without `key` and `secret`, the 32 octets of the key
/// @param tsig how the key signs; absent for a bearer token
/// @param expiresAt absent if it does not expire
/// @param by who added it, when, and why
/// @param key the TSIG key, where the cluster has a secret
/// @param secret a TSIG key that is not encrypted, if it does not fit into `hash`
public record Token(
    String id,
    Principal principal,
    Digest hash,
    @Stored(6) @Since(Feature.TSIG_KEYS) Optional<TsigAlgorithm> tsig,
    @Stored(4) Optional<Instant> expiresAt,
    @Stored(5) Change by,
    @Since(Feature.ENCRYPTED_TSIG_KEYS) Optional<Encrypted> key,
    @Since(Feature.IMPORTED_KEYS) Optional<TsigSecret> secret,
    @Since(Feature.LIMITED_KEYS) Optional<KeyLimit> limit) {

  private static final Pattern ALLOWED = Pattern.compile("[a-z0-9][a-z0-9_-]{0,62}");

  private static final Pattern KEY_NAME =
      Pattern.compile("(?=.{1,253}$)[a-z0-9_+/-]{1,63}(\\.[a-z0-9_+/-]{1,63})*");

  public Token {
    checkId(id, tsig.isPresent());
  }

  /// The id of the TSIG key with this name. DNS ignores the case and the final dot of a name.
  ///
  /// @throws IllegalArgumentException if no key can have the name
  public static String idOfKey(String name) {
    String id = name.toLowerCase(Locale.ROOT).replaceFirst("\\.\\z", "");
    if (!KEY_NAME.matcher(id).matches()) {
      throw noKeyName(name);
    }
    return id;
  }

  /// Whether a bearer token can have this id.
  public static boolean isPlainId(String id) {
    return ALLOWED.matcher(id).matches();
  }

  /// @param mayBeKey whether the id may be the name of a TSIG key
  /// @throws IllegalArgumentException if `id` is none
  public static void checkId(String id, boolean mayBeKey) {
    if (mayBeKey && !KEY_NAME.matcher(id).matches()) {
      throw noKeyName(id);
    }
    if (!mayBeKey && !isPlainId(id)) {
      throw new IllegalArgumentException(
          ("'%s' is no token's id; it has 1 to 63 of a-z, 0-9, '_', '-', the first of them a letter"
                  + " or a digit")
              .formatted(id));
    }
  }

  private static IllegalArgumentException noKeyName(String name) {
    return new IllegalArgumentException(
        ("'%s' is no token's id; a TSIG key has a DNS name whose labels have 1 to 63 of"
                + " a-z, 0-9, '_', '-', '+', '/'")
            .formatted(Excerpt.of(name)));
  }

  public boolean isExpired(Instant now) {
    return expiresAt.filter(end -> !now.isBefore(end)).isPresent();
  }

  /// Whether this is the bearer token with a secret of this hash. Compares in constant time.
  public boolean isOf(Digest shown) {
    return tsig.isEmpty() && MessageDigest.isEqual(hash.toBytes(), shown.toBytes());
  }

  /// The SHA-256 of a TSIG key, whether it is stored encrypted or not.
  public Digest keyHash() {
    return key.isPresent() ? hash : Digest.ofContent(keyBytes());
  }

  /// The secret of a TSIG key that is not encrypted.
  public byte[] keyBytes() {
    return TsigSecret.bytesOf(hash, secret);
  }

  /// This TSIG key, stored as `encrypted`.
  public Token with(Encrypted encrypted) {
    return new Token(
        id,
        principal,
        keyHash(),
        tsig,
        expiresAt,
        by,
        Optional.of(encrypted),
        Optional.empty(),
        limit);
  }

  /// This TSIG key with its octets in place of the encrypted ones.
  public Token decrypted(byte[] octets) {
    boolean fitsIntoHash = octets.length == Digest.OCTETS;
    return new Token(
        id,
        principal,
        fitsIntoHash ? Digest.of(octets) : keyHash(),
        tsig,
        expiresAt,
        by,
        Optional.empty(),
        fitsIntoHash ? Optional.empty() : Optional.of(TsigSecret.of(octets)),
        limit);
  }

  /// Leaves out `hash`, which may be a key.
  @Override
  public String toString() {
    return "token %s for %s".formatted(id, principal);
  }
}
