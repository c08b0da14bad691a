package dev.holdfast.cli.certs;

import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import java.io.IOException;
import picocli.CommandLine.Option;

/// Whether a certificate takes the place of an earlier one. The key stays, so that one file changes
/// and no program ever finds a pair that does not match.
final class RenewOption {

  @Option(
      names = "--renew",
      description =
          "Replace an existing certificate with one that is valid from today. The private"
              + " key stays the same.")
  private boolean renew;

  boolean isSet() {
    return renew;
  }

  CertificateAuthority authority(CertOptions options, String name) {
    CertificateAuthority authority = options.authority();
    return renew ? authority.renewing(options.existing(name)) : authority;
  }

  void write(CertOptions options, IssuedCertificate issued, String name) throws IOException {
    options.write(directory -> {
      if (renew) {
        issued.replace(directory, name);
      } else {
        issued.write(directory, name);
      }
    });
  }
}
