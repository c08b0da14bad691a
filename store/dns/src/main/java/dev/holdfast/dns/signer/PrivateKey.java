package dev.holdfast.dns.signer;

import dev.holdfast.record.Digest;
import dev.holdfast.signing.Dnskey;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.BigIntegers;

/// A private key for DNSSEC. Safe for use by several threads.
public final class PrivateKey {

  static final int OCTETS = 32;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final Algorithm algorithm;
  private final byte[] octets;
  private final byte[] publicKey;
  private final Optional<RSAPrivateCrtKey> rsa;
  private volatile Optional<NativeEcdsa> nativeKey = Optional.empty();

  /// A holder class, so that the curve is loaded only when an ECDSA key is used.
  private static final class P256 {
    static final ECDomainParameters CURVE =
        new ECDomainParameters(CustomNamedCurves.getByName("P-256"));
  }

  /// @param octets 32 bytes, or for RSA the key in PKCS #8
  /// @throws IllegalArgumentException if `octets` are not a key of that algorithm
  public PrivateKey(Algorithm algorithm, byte[] octets) {
    this.rsa =
        Optional.of(octets).filter(_ -> algorithm == Algorithm.RSASHA256).map(RsaKeys::decode);
    if (rsa.isEmpty() && !isKey(algorithm, octets)) {
      throw new IllegalArgumentException("the bytes are not a private key for " + algorithm);
    }
    this.algorithm = algorithm;
    this.octets = octets.clone();
    this.publicKey = rsa.map(RsaKeys::publicKey).orElseGet(this::publicKey);
  }

  public static PrivateKey random(Algorithm algorithm) {
    if (algorithm == Algorithm.RSASHA256) {
      return new PrivateKey(algorithm, RsaKeys.random());
    }
    byte[] octets = new byte[OCTETS];
    do {
      RANDOM.nextBytes(octets);
    } while (!isKey(algorithm, octets));
    return new PrivateKey(algorithm, octets);
  }

  private static boolean isKey(Algorithm algorithm, byte[] octets) {
    BigInteger number = new BigInteger(1, octets);
    return octets.length == OCTETS
        && (algorithm == Algorithm.ED25519
            || (number.signum() > 0 && number.compareTo(P256.CURVE.getN()) < 0));
  }

  /// The order of the curve P-256, by which [KeyFile] recognizes that curve.
  static BigInteger order() {
    return P256.CURVE.getN();
  }

  /// The public key in the format of a DNSKEY record (RFC 6605, RFC 8080).
  private byte[] publicKey() {
    if (algorithm == Algorithm.ED25519) {
      byte[] point = new byte[OCTETS];
      Ed25519.generatePublicKey(octets, 0, point, 0);
      return point;
    }
    byte[] point =
        new FixedPointCombMultiplier()
            .multiply(P256.CURVE.getG(), new BigInteger(1, octets))
            .getEncoded(false);
    return Arrays.copyOfRange(point, 1, point.length);
  }

  public Algorithm algorithm() {
    return algorithm;
  }

  public byte[] toBytes() {
    return octets.clone();
  }

  /// @param flags [Dnskey#KSK] or [Dnskey#ZSK]
  public Dnskey dnskey(int flags) {
    return Dnskey.of(flags, algorithm.number(), publicKey);
  }

  /// Present for the algorithm RSA/SHA-256.
  Optional<RSAPrivateCrtKey> rsa() {
    return rsa;
  }

  /// Like [#sign], but the signature may differ each time. It must not get into a zone transfer: an
  /// incremental transfer deletes a signature by its value, which any node must be able to compute.
  byte[] signFast(byte[] data) {
    if (algorithm == Algorithm.ECDSAP256SHA256 && nativeKey.isEmpty()) {
      nativeKey = NativeEcdsa.of(octets);
    }
    return nativeKey.map(key -> key.sign(data)).orElseGet(() -> sign(data));
  }

  /// Always gives the same signature for the same data, so that all nodes send equal signatures.
  /// The JDK's ECDSA is randomized, so Bouncy Castle signs instead (RFC 6979).
  byte[] sign(byte[] data) {
    if (rsa.isPresent()) {
      return RsaKeys.sign(rsa.get(), data);
    }
    byte[] signature = new byte[2 * OCTETS];
    if (algorithm == Algorithm.ED25519) {
      Ed25519.sign(octets, 0, publicKey, 0, data, 0, data.length, signature, 0);
      return signature;
    }
    ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
    signer.init(true, new ECPrivateKeyParameters(new BigInteger(1, octets), P256.CURVE));
    BigInteger[] halves = signer.generateSignature(Digest.sha256().digest(data));
    BigIntegers.asUnsignedByteArray(halves[0], signature, 0, OCTETS);
    BigIntegers.asUnsignedByteArray(halves[1], signature, OCTETS, OCTETS);
    return signature;
  }
}
