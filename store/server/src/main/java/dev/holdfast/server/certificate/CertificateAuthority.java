package dev.holdfast.server.certificate;

import dev.holdfast.tls.PeerNames;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Issues the certificates for the nodes and the callers of one cluster.
public final class CertificateAuthority {

  /// The base name of the authority's files.
  public static final String NAME = "ca";

  private static final String COMMON_NAME = "Holdfast authority";

  private static final String SUBJECT_KEY = "2.5.29.14";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String AUTHORITY_KEY = "2.5.29.35";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
  private static final String SERVER = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

  private static final byte[] SIGNS_DATA = {(byte) 0x80};
  private static final byte[] SIGNS_CERTIFICATES_AND_LISTS = {0x06};

  /// The limit on the length of a chain: no other authority may stand below this one.
  private static final BigInteger NO_OTHERS = BigInteger.ZERO;

  private static final int KEY_IDENTIFIER_OCTETS = 20;

  /// A certificate is valid from this long before it is issued, in case the clock of another
  /// machine is behind.
  private static final Duration SKEW = Duration.ofMinutes(10);

  private final IssuedCertificate own;
  private final KeySource keys;

  /// Where the keys of new certificates come from.
  private interface KeySource {
    KeyPair next() throws GeneralSecurityException;
  }

  private CertificateAuthority(IssuedCertificate own, KeySource keys) {
    this.own = own;
    this.keys = keys;
  }

  private CertificateAuthority(IssuedCertificate own) {
    this(own, NewKeyPair::create);
  }

  /// The same authority, but it issues certificates for the key of `old` instead of creating new
  /// keys.
  public CertificateAuthority renewing(IssuedCertificate old) {
    KeyPair pair = new KeyPair(old.certificate().getPublicKey(), old.key());
    return new CertificateAuthority(own, () -> pair);
  }

  /// Creates an authority with a new key and a self-signed certificate.
  public static CertificateAuthority create(String cluster, Duration validity) {
    return create(cluster, Instant.now().minus(SKEW), validity.plus(SKEW));
  }

  /// Creates an authority whose certificate is valid from `from`.
  public static CertificateAuthority create(String cluster, Instant from, Duration validity) {
    byte[] name = CertificateContent.name(cluster, COMMON_NAME);
    try {
      KeyPair pair = NewKeyPair.create();
      CertificateContent content =
          new CertificateContent(name, pair.getPublic(), from, from.plus(validity))
              .with(BASIC_CONSTRAINTS, true, Der.sequence(Der.bool(true), Der.integer(NO_OTHERS)))
              .with(KEY_USAGE, true, Der.bits(1, SIGNS_CERTIFICATES_AND_LISTS))
              .with(SUBJECT_KEY, false, Der.octets(keyIdentifier(pair.getPublic())));
      return new CertificateAuthority(
          new IssuedCertificate(content.sign(name, pair.getPrivate()), pair.getPrivate()));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("a certificate could not be made", impossible);
    }
  }

  /// Reads the authority's files in `directory`.
  ///
  /// @throws dev.holdfast.tls.UnusableTlsException if there are none
  public static CertificateAuthority load(Path directory) {
    return new CertificateAuthority(IssuedCertificate.read(directory, NAME));
  }

  /// Whether this authority has signed `certificate`.
  public boolean hasSigned(X509Certificate certificate) {
    try {
      certificate.verify(certificate().getPublicKey());
      return true;
    } catch (GeneralSecurityException another) {
      return false;
    }
  }

  /// Writes `ca.crt` and `ca.key`.
  public void write(Path directory) throws IOException {
    own.write(directory, NAME);
  }

  public X509Certificate certificate() {
    return own.certificate();
  }

  /// The cluster that the authority's certificate names, or an empty string if it names none.
  public String cluster() {
    return PeerNames.organisationOf(certificate()).orElse("");
  }

  /// Issues a certificate for a node.
  ///
  /// @param hosts the names and addresses by which others reach the node
  public IssuedCertificate node(
      String cluster, String id, Collection<String> hosts, Duration validity) {
    return node(cluster, id, hosts, Instant.now().minus(SKEW), validity);
  }

  /// Issues a certificate for a node that is valid from `from`.
  public IssuedCertificate node(
      String cluster, String id, Collection<String> hosts, Instant from, Duration validity) {
    List<byte[]> names = new ArrayList<>();
    names.add(CertificateContent.uri(PeerNames.nodeUri(cluster, id)));
    names.add(CertificateContent.host(PeerNames.clusterName(cluster)));
    hosts.forEach(host -> names.add(CertificateContent.host(host)));
    return issue(id, names, List.of(SERVER, CLIENT), from, validity);
  }

  /// Issues a certificate for a caller.
  public IssuedCertificate caller(String name, Duration validity) {
    return caller(name, Instant.now().minus(SKEW), validity);
  }

  /// Issues a certificate for a caller that is valid from `from`.
  public IssuedCertificate caller(String name, Instant from, Duration validity) {
    return issue(name, List.of(), List.of(CLIENT), from, validity);
  }

  private IssuedCertificate issue(
      String commonName,
      List<byte[]> names,
      List<String> purposes,
      Instant from,
      Duration validity) {
    try {
      KeyPair pair = keys.next();
      byte[] subject = CertificateContent.name(commonName);
      CertificateContent content =
          new CertificateContent(subject, pair.getPublic(), from, from.plus(validity))
              .with(BASIC_CONSTRAINTS, true, Der.sequence())
              .with(KEY_USAGE, true, Der.bits(7, SIGNS_DATA))
              .with(EXTENDED_KEY_USAGE, false, sequence(purposes.stream().map(Der::identifier)))
              .with(AUTHORITY_KEY, false, Der.sequence(Der.implicit(0, ownKeyIdentifier())));
      if (!names.isEmpty()) {
        content.with(ALTERNATIVE_NAMES, false, sequence(names.stream()));
      }
      byte[] issuer = certificate().getSubjectX500Principal().getEncoded();
      return new IssuedCertificate(content.sign(issuer, own.key()), pair.getPrivate());
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("a certificate could not be made", impossible);
    }
  }

  private static byte[] sequence(Stream<byte[]> parts) {
    return Der.sequence(parts.toArray(byte[][]::new));
  }

  private static byte[] keyIdentifier(PublicKey key) throws GeneralSecurityException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    return Arrays.copyOf(hash, KEY_IDENTIFIER_OCTETS);
  }

  /// The key identifier in the authority's certificate, or a computed one if the certificate has
  /// none. The extension wraps it in two octet strings, whose headers take four octets.
  private byte[] ownKeyIdentifier() throws GeneralSecurityException {
    byte[] extension = certificate().getExtensionValue(SUBJECT_KEY);
    return extension == null
        ? keyIdentifier(certificate().getPublicKey())
        : Arrays.copyOfRange(extension, 4, extension.length);
  }
}
