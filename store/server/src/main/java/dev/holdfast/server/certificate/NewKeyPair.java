package dev.holdfast.server.certificate;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;

/// Creates keys on the curve P-256.
final class NewKeyPair {

  private static final String ELLIPTIC = "1.2.840.10045.2.1";
  private static final String P_256 = "1.2.840.10045.3.1.7";
  private static final int SCALAR_OCTETS = 32;
  private static final int POINT_OCTETS = 1 + 2 * SCALAR_OCTETS;

  private NewKeyPair() {}

  static KeyPair create() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair pair = generator.generateKeyPair();
    return new KeyPair(pair.getPublic(), withPublicKey(pair));
  }

  /// The private key in a form that ends with the public one (RFC 5915), as OpenSSL writes it. This
  /// allows comparing a key with its certificate without making a signature.
  private static PrivateKey withPublicKey(KeyPair pair) throws GeneralSecurityException {
    byte[] encoded = pair.getPublic().getEncoded();
    byte[] point = Arrays.copyOfRange(encoded, encoded.length - POINT_OCTETS, encoded.length);
    byte[] key =
        Der.sequence(
            Der.integer(BigInteger.ONE),
            Der.octets(scalar(((ECPrivateKey) pair.getPrivate()).getS())),
            Der.explicit(1, Der.bits(0, point)));
    byte[] all =
        Der.sequence(
            Der.integer(BigInteger.ZERO),
            Der.sequence(Der.identifier(ELLIPTIC), Der.identifier(P_256)),
            Der.octets(key));
    return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(all));
  }

  /// The private number in exactly 32 octets, as RFC 5915 requires.
  private static byte[] scalar(BigInteger value) {
    byte[] octets = value.toByteArray();
    byte[] scalar = new byte[SCALAR_OCTETS];
    int length = Math.min(octets.length, SCALAR_OCTETS);
    System.arraycopy(octets, octets.length - length, scalar, SCALAR_OCTETS - length, length);
    return scalar;
  }
}
