package dev.holdfast.cli.local;

import dev.holdfast.cli.console.UserName;
import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import dev.holdfast.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Creates the certificates of a local cluster: an authority, and one each for every node, every
/// program and the user. Existing ones are kept until they are about to expire.
final class CertificateSetup {

  static final String CLUSTER = "local";
  static final String PLANNER = "planner";

  private static final List<String> HOSTS = List.of("127.0.0.1", "::1", "localhost");
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final Duration MIN_REMAINING = Duration.ofDays(30);

  private final LocalCertificates certificates;

  CertificateSetup(LocalCertificates certificates) {
    this.certificates = certificates;
  }

  /// The names of the enactors.
  static List<String> enactors() {
    return IntStream.rangeClosed(1, LocalCluster.ENACTORS)
        .mapToObj("enactor-%d"::formatted)
        .toList();
  }

  /// The user's caller name. It differs from those of the cluster's programs.
  static String operator() {
    List<String> taken = new ArrayList<>(enactors());
    taken.add(PLANNER);
    String name = UserName.ofThisProcess();
    return taken.contains(name) ? LocalCertificates.OPERATOR : name;
  }

  /// Makes what is missing, and anew what ends soon.
  void prepare() throws IOException {
    Files.createDirectories(certificates.directory());
    Path key = certificates.directory().resolve(CertificateAuthority.NAME + IssuedCertificate.KEY);
    if (!certificates.exist() || !Files.exists(key)) {
      Files.deleteIfExists(certificates.ca());
      Files.deleteIfExists(key);
      CertificateAuthority.create(CLUSTER, AUTHORITY_VALIDITY).write(certificates.directory());
    }
    CertificateAuthority authority = CertificateAuthority.load(certificates.directory());
    for (int node = 1; node <= Ports.NODES; node++) {
      String id = "node-" + node;
      keep(authority, id, () -> authority.node(CLUSTER, id, HOSTS, VALIDITY));
    }
    keep(authority, LocalCertificates.OPERATOR, () -> authority.caller(operator(), VALIDITY));
    keep(authority, PLANNER, () -> authority.caller(PLANNER, VALIDITY));
    for (String enactor : enactors()) {
      keep(authority, enactor, () -> authority.caller(enactor, VALIDITY));
    }
  }

  private void keep(CertificateAuthority authority, String name, Supplier<IssuedCertificate> made)
      throws IOException {
    Path certificate = certificates.directory().resolve(name + IssuedCertificate.CERTIFICATE);
    Path key = certificates.directory().resolve(name + IssuedCertificate.KEY);
    if (Files.exists(certificate) && Files.exists(key) && lasts(certificate, authority)) {
      return;
    }
    Files.deleteIfExists(certificate);
    Files.deleteIfExists(key);
    made.get().write(certificates.directory(), name);
  }

  /// A new authority, made because the old one's files were missing, did not sign old certificates.
  private static boolean lasts(Path file, CertificateAuthority authority) {
    X509Certificate certificate = Pem.certificates(file).getFirst();
    return certificate.getNotAfter().toInstant().isAfter(Instant.now().plus(MIN_REMAINING))
        && authority.hasSigned(certificate);
  }
}
