package dev.holdfast.server.certificate;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The fields of a certificate (RFC 5280), before an authority signs them.
final class CertificateContent {

  private static final String COMMON_NAME = "2.5.4.3";
  private static final String ORGANISATION = "2.5.4.10";

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int SERIAL_BITS = 127;
  private static final BigInteger VERSION_3 = BigInteger.TWO;

  private final byte[] subject;
  private final PublicKey key;
  private final Instant from;
  private final Instant until;
  private final List<byte[]> extensions = new ArrayList<>();

  CertificateContent(byte[] subject, PublicKey key, Instant from, Instant until) {
    this.subject = subject;
    this.key = key;
    this.from = from;
    this.until = until;
  }

  /// A distinguished name.
  static byte[] name(String organisation, String commonName) {
    return Der.sequence(attribute(ORGANISATION, organisation), attribute(COMMON_NAME, commonName));
  }

  static byte[] name(String commonName) {
    return Der.sequence(attribute(COMMON_NAME, commonName));
  }

  private static byte[] attribute(String type, String value) {
    return Der.set(Der.sequence(Der.identifier(type), Der.utf8(value)));
  }

  /// A name for the subject's alternative names.
  static byte[] uri(String uri) {
    return Der.implicit(6, uri.getBytes(StandardCharsets.US_ASCII));
  }

  /// An IP address or a DNS name.
  static byte[] host(String host) {
    return host.indexOf(':') >= 0 || host.matches("[0-9.]+")
        ? Der.implicit(7, InetAddress.ofLiteral(host).getAddress())
        : Der.implicit(2, host.getBytes(StandardCharsets.US_ASCII));
  }

  CertificateContent with(String extension, boolean critical, byte[] value) {
    byte[] identifier = Der.identifier(extension);
    extensions.add(
        critical
            ? Der.sequence(identifier, Der.bool(true), Der.octets(value))
            : Der.sequence(identifier, Der.octets(value)));
    return this;
  }

  X509Certificate sign(byte[] issuer, PrivateKey signer) throws GeneralSecurityException {
    boolean rsa = signer.getAlgorithm().equals("RSA");
    byte[] algorithm =
        rsa
            ? Der.sequence(Der.identifier("1.2.840.113549.1.1.11"), Der.nullValue())
            : Der.sequence(Der.identifier("1.2.840.10045.4.3.2"));
    byte[] content =
        Der.sequence(
            Der.explicit(0, Der.integer(VERSION_3)),
            Der.integer(new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS - 1)),
            algorithm,
            issuer,
            Der.sequence(Der.time(from), Der.time(until)),
            subject,
            key.getEncoded(),
            Der.explicit(3, Der.sequence(extensions.toArray(byte[][]::new))));
    Signature signature = Signature.getInstance(rsa ? "SHA256withRSA" : "SHA256withECDSA");
    signature.initSign(signer);
    signature.update(content);
    byte[] signed = Der.sequence(content, algorithm, Der.bits(0, signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }
}
