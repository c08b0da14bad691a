package dev.holdfast.dns.signer;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.util.BigIntegers;

/// RSA/SHA-256 (RFC 5702). Its signatures are deterministic, so the JDK can make them.
final class RsaKeys {

  private static final int NEW_BITS = 2048;
  private static final int MIN_BITS = 1024;
  private static final int MAX_BITS = 4096;
  private static final int MAX_EXPONENT_BITS = 64;

  private RsaKeys() {}

  /// A new key in PKCS #8.
  static byte[] random() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(NEW_BITS);
      return generator.generateKeyPair().getPrivate().getEncoded();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every JDK has RSA", impossible);
    }
  }

  static RSAPrivateCrtKey decode(byte[] pkcs8) {
    return of(new PKCS8EncodedKeySpec(pkcs8));
  }

  /// Signs once, because the JDK finds out only then that the numbers of a key do not fit together.
  ///
  /// @throws IllegalArgumentException if the key is damaged, or has a size that resolvers refuse
  static RSAPrivateCrtKey of(KeySpec spec) {
    try {
      if (KeyFactory.getInstance("RSA").generatePrivate(spec) instanceof RSAPrivateCrtKey key) {
        int bits = key.getModulus().bitLength();
        if (bits < MIN_BITS
            || bits > MAX_BITS
            || key.getPublicExponent().bitLength() > MAX_EXPONENT_BITS) {
          throw new IllegalArgumentException(
              "an RSA key must have %d to %d bits, and an exponent of at most %d bits"
                  .formatted(MIN_BITS, MAX_BITS, MAX_EXPONENT_BITS));
        }
        signature(key, new byte[0]);
        return key;
      }
    } catch (GeneralSecurityException | ArithmeticException damaged) {
      throw new IllegalArgumentException("the RSA key is damaged", damaged);
    }
    throw new IllegalArgumentException("the RSA key lacks its prime factors");
  }

  /// The public key in the format of a DNSKEY record (RFC 3110, section 2).
  static byte[] publicKey(RSAPrivateCrtKey key) {
    byte[] exponent = unsigned(key.getPublicExponent());
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    octets.write(exponent.length);
    octets.writeBytes(exponent);
    octets.writeBytes(unsigned(key.getModulus()));
    return octets.toByteArray();
  }

  static byte[] unsigned(BigInteger number) {
    return BigIntegers.asUnsignedByteArray(number);
  }

  static byte[] sign(RSAPrivateCrtKey key, byte[] data) {
    try {
      return signature(key, data);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the key has signed before", impossible);
    }
  }

  private static byte[] signature(RSAPrivateCrtKey key, byte[] data)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(key);
    signature.update(data);
    return signature.sign();
  }
}
