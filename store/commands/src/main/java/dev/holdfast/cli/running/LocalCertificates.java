package dev.holdfast.cli.running;

import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import dev.holdfast.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/// The certificates in the data directory of `up`: those of its nodes and programs, and one for the
/// user.
public record LocalCertificates(Path directory) {

  /// Name of the user's certificate files.
  public static final String OPERATOR = "operator";

  public boolean exist() {
    return Files.exists(ca());
  }

  public Path ca() {
    return directory.resolve(CertificateAuthority.NAME + IssuedCertificate.CERTIFICATE);
  }

  public TlsFiles operator() {
    return of(OPERATOR);
  }

  public TlsFiles of(String name) {
    return TlsFiles.of(
        ca(),
        directory.resolve(name + IssuedCertificate.CERTIFICATE),
        directory.resolve(name + IssuedCertificate.KEY));
  }
}
