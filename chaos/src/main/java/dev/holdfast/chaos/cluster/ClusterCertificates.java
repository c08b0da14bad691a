package dev.holdfast.chaos.cluster;

import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// The certificates of a cluster's nodes and clients, each made when it is first needed.
///
/// @param cluster its name
record ClusterCertificates(String cluster, Path directory) {

  /// It outlasts the longest soak run.
  private static final Duration VALIDITY = Duration.ofDays(90);

  /// A certificate must be valid at a node whose clock a fault has set back.
  private static Instant yesterday() {
    return Instant.now().minus(Duration.ofDays(1));
  }

  static ClusterCertificates create(String cluster, Path directory) throws IOException {
    Files.createDirectories(directory);
    CertificateAuthority.create(cluster, yesterday(), VALIDITY).write(directory);
    return new ClusterCertificates(cluster, directory);
  }

  Path authority() {
    return certificate(CertificateAuthority.NAME);
  }

  /// @param host the node's address
  TlsFiles.Own node(String id, String host) {
    return make(
        "node-" + id,
        authority -> authority.node(cluster, id, List.of(host), yesterday(), VALIDITY));
  }

  TlsFiles caller(String name) {
    TlsFiles.Own own = make(name, authority -> authority.caller(name, yesterday(), VALIDITY));
    return TlsFiles.of(authority(), own.certificate(), own.key());
  }

  private interface Signing {
    IssuedCertificate by(CertificateAuthority authority);
  }

  private synchronized TlsFiles.Own make(String name, Signing signing) {
    try {
      if (!Files.exists(certificate(name))) {
        signing.by(CertificateAuthority.load(directory)).write(directory, name);
      }
      return new TlsFiles.Own(certificate(name), directory.resolve(name + IssuedCertificate.KEY));
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot write a certificate", problem);
    }
  }

  private Path certificate(String name) {
    return directory.resolve(name + IssuedCertificate.CERTIFICATE);
  }

  /// For HTTP calls in the name of this client.
  SSLContext context(String caller) {
    try (ReloadingTls own = ReloadingTls.open(caller(caller))) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {own.keyManager()}, new TrustManager[] {own.trustManager()}, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java platform has no TLS", impossible);
    }
  }
}
