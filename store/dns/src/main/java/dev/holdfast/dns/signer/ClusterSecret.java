package dev.holdfast.dns.signer;

import dev.holdfast.record.Digest;
import dev.holdfast.record.Encrypted;
import dev.holdfast.signing.SigningKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts stored keys with AES-256-GCM. The secret is a file on each node, and never enters the
/// Raft log, a snapshot or a backup. While the secret is being replaced, a node has several: it
/// encrypts with the first one, and can decrypt with all of them.
public final class ClusterSecret {

  public static final int OCTETS = 32;

  public static final ClusterSecret NONE = new ClusterSecret(List.of());

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int ID_DIGITS = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SequencedMap<String, SecretKeySpec> byId = new LinkedHashMap<>();

  /// @param secrets each has [#OCTETS] bytes
  public ClusterSecret(List<byte[]> secrets) {
    for (byte[] secret : secrets) {
      String id = Digest.ofContent(secret).toString().substring(0, ID_DIGITS);
      byId.put(id, new SecretKeySpec(secret, "AES"));
    }
  }

  /// Generates a secret, and returns it as a line for the secret file.
  public static String randomLine() {
    byte[] secret = new byte[OCTETS];
    RANDOM.nextBytes(secret);
    return HexFormat.of().formatHex(secret) + "\n";
  }

  /// The ids of all secrets. The first one belongs to the secret that encrypts.
  public List<String> ids() {
    return List.copyOf(byId.keySet());
  }

  /// @param purpose says what the key is for; decryption succeeds only with the same text
  /// @throws java.util.NoSuchElementException if there is no secret
  public Encrypted encrypt(byte[] key, String purpose) {
    String id = ids().getFirst();
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    try {
      byte[] text = cipher(Cipher.ENCRYPT_MODE, byId.get(id), nonce, purpose).doFinal(key);
      byte[] nonceAndText =
          ByteBuffer.allocate(nonce.length + text.length).put(nonce).put(text).array();
      return new Encrypted(id, Base64.getEncoder().encodeToString(nonceAndText));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every JDK has AES-GCM", impossible);
    }
  }

  /// Returns empty if `key` was encrypted with an unknown secret, or for another purpose.
  public Optional<byte[]> decrypt(Encrypted key, String purpose) {
    SecretKeySpec secret = byId.get(key.secret());
    if (secret == null) {
      return Optional.empty();
    }
    byte[] nonceAndText = Base64.getDecoder().decode(key.base64());
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, secret, nonceAndText, purpose);
      return Optional.of(
          cipher.doFinal(nonceAndText, NONCE_BYTES, nonceAndText.length - NONCE_BYTES));
    } catch (AEADBadTagException _) {
      return Optional.empty();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every JDK has AES-GCM", impossible);
    }
  }

  private static Cipher cipher(int mode, SecretKeySpec secret, byte[] nonce, String purpose)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, secret, new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    cipher.updateAAD(purpose.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }

  /// Encrypts `key` for the store. Its public key serves as the purpose.
  public SigningKey encrypt(PrivateKey key, int flags) {
    return new SigningKey(
        key.dnskey(flags), encrypt(key.toBytes(), key.dnskey(flags).rdata().toString()));
  }

  /// Returns empty if `key` was encrypted with an unknown secret.
  public Optional<PrivateKey> decrypt(SigningKey key) {
    Algorithm algorithm = Algorithm.of(key.dnskey().algorithm()).orElseThrow();
    return decrypt(key.privateKey(), key.dnskey().rdata().toString())
        .map(octets -> new PrivateKey(algorithm, octets));
  }
}
