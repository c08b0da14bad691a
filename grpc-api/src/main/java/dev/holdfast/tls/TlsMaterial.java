package dev.holdfast.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Certificates and key as read from their files, and checked to belong together.
record TlsMaterial(List<X509Certificate> ca, Optional<Own> own) {

  private static final byte[] TEST_MESSAGE = {1, 2, 3};

  record Own(List<X509Certificate> chain, PrivateKey key) {

    Instant begin() {
      return chain.get(0).getNotBefore().toInstant();
    }

    /// The earliest expiry in the chain, including the intermediate certificates.
    Instant end() {
      return chain.stream()
          .map(one -> one.getNotAfter().toInstant())
          .min(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  /// @param expiredToo whether the own certificate may have expired
  /// @throws UnusableTlsException if a file cannot be used, or they do not fit together
  static TlsMaterial read(TlsFiles files, boolean expiredToo) {
    requireAll(files);
    List<X509Certificate> ca = Pem.certificates(files.ca());
    return new TlsMaterial(ca, files.own().map(own -> read(files, own, ca, expiredToo)));
  }

  /// Lists all missing files at once.
  private static void requireAll(TlsFiles files) {
    List<String> missing =
        files.all().stream().filter(Files::notExists).map(Path::toString).toList();
    if (!missing.isEmpty()) {
      throw new UnusableTlsException("there is no file " + String.join(", nor ", missing));
    }
  }

  private static Own read(
      TlsFiles files, TlsFiles.Own paths, List<X509Certificate> ca, boolean expiredToo) {
    Own own = new Own(Pem.certificates(paths.certificate()), Pem.privateKey(paths.key()));
    if (!belongTogether(own.chain().get(0).getPublicKey(), own.key())) {
      throw new UnusableTlsException(
          "the key in %s does not belong to the certificate in %s"
              .formatted(paths.key(), paths.certificate()));
    }
    Instant now = Instant.now();
    if (now.isAfter(own.end()) && !expiredToo) {
      throw new UnusableTlsException(
          "the certificate in %s expired at %s; renew it with 'holdfast certs', or as you made it"
              .formatted(paths.certificate(), own.end()));
    }
    try {
      validate(own.chain(), ca, now.isAfter(own.end()) ? own.end() : now);
    } catch (GeneralSecurityException invalid) {
      throw new UnusableTlsException(
          "the certificate in %s is not valid under %s: %s"
              .formatted(paths.certificate(), files.ca(), invalid.getMessage()),
          invalid);
    }
    return own;
  }

  private static boolean belongTogether(PublicKey publicKey, PrivateKey key) {
    if (!publicKey.getAlgorithm().equals(key.getAlgorithm())) {
      return false;
    }
    if (publicKey instanceof ECPublicKey elliptic && endsWith(key, elliptic)) {
      return true;
    }
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> key.getAlgorithm();
        };
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(key);
      signing.update(TEST_MESSAGE);
      byte[] signature = signing.sign();
      signing.initVerify(publicKey);
      signing.update(TEST_MESSAGE);
      return signing.verify(signature);
    } catch (GeneralSecurityException unusable) {
      return false;
    }
  }

  /// Whether the encoded private key ends with the public key, as it does in most files. That check
  /// is much quicker than a trial signature, which takes a tenth of a command's running time.
  private static boolean endsWith(PrivateKey key, ECPublicKey publicKey) {
    int coordinate = (publicKey.getParams().getCurve().getField().getFieldSize() + 7) / 8;
    int point = 1 + 2 * coordinate;
    byte[] whole = key.getEncoded();
    byte[] expected = publicKey.getEncoded();
    return whole.length > point
        && Arrays.equals(
            whole,
            whole.length - point,
            whole.length,
            expected,
            expected.length - point,
            expected.length);
  }

  /// @throws GeneralSecurityException if `chain` does not lead to one of `ca` now
  static void validate(List<X509Certificate> chain, List<X509Certificate> ca)
      throws GeneralSecurityException {
    validate(chain, ca, Instant.now());
  }

  private static void validate(
      List<X509Certificate> chain, List<X509Certificate> ca, Instant moment)
      throws GeneralSecurityException {
    PKIXParameters parameters =
        new PKIXParameters(
            ca.stream().map(anchor -> new TrustAnchor(anchor, null)).collect(Collectors.toSet()));
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(moment));
    // A chain may end in the authority itself, which is no part of the path to it.
    List<X509Certificate> path = new ArrayList<>(chain);
    path.removeIf(ca::contains);
    CertPathValidator.getInstance("PKIX")
        .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
  }

  X509Certificate[] anchors() {
    return ca.toArray(X509Certificate[]::new);
  }
}
