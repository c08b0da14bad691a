package dev.holdfast.cli.certs;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import picocli.CommandLine.Option;

/// The directory of an authority, and access to its files.
final class CertOptions {

  private static final String FORM = "[A-Za-z0-9][A-Za-z0-9_.@-]{0,62}";

  @Option(
      names = {"--directory", "--dir", "--folder"},
      paramLabel = "DIR",
      defaultValue = "certs",
      description =
          "The directory that contains the files of the certificate authority, and receives"
              + " new certificates. Default: ${DEFAULT-VALUE}.")
  private Path directory;

  Path directory() {
    return directory;
  }

  private boolean hasAuthority() {
    return Files.exists(directory.resolve(CertificateAuthority.NAME + IssuedCertificate.KEY));
  }

  void refuseSecondAuthority() {
    if (hasAuthority()) {
      throw CommandException.refused(
          "%s already has a certificate authority (CA). Create certificates with 'holdfast certs node' and 'holdfast certs client': nodes do not trust a new CA before its ca.crt is on each of them."
              .formatted(directory));
    }
  }

  CertificateAuthority authority() {
    if (!hasAuthority()) {
      throw CommandException.refused(
          "There is no certificate authority (CA) in %s. Create one with 'holdfast certs init', or name its directory with --directory."
              .formatted(directory));
    }
    CertificateAuthority authority = CertificateAuthority.load(directory);
    if (authority.certificate().getNotAfter().toInstant().isBefore(Instant.now())) {
      throw CommandException.refused(
          "The certificate authority in %s expired on %s, so certificates that it signs are not accepted. Create a new one in another --directory with 'holdfast certs init', and copy its ca.crt to all nodes and clients."
              .formatted(directory, end(authority.certificate())));
    }
    return authority;
  }

  /// The certificate and key of this name, to be renewed.
  IssuedCertificate existing(String name) {
    if (!Files.exists(directory.resolve(name + IssuedCertificate.CERTIFICATE))) {
      throw CommandException.refused(
          "There is no certificate %s.crt in %s to renew. Leave out --renew to create it."
              .formatted(name, directory));
    }
    return IssuedCertificate.read(directory, name);
  }

  /// How what is made is written: whole, and never over what is there.
  interface Writing {
    void into(Path directory) throws IOException;
  }

  void write(Writing writing) throws IOException {
    Files.createDirectories(directory);
    try {
      writing.into(directory);
    } catch (FileAlreadyExistsException there) {
      throw CommandException.refused(
          "%s exists already, and keys are not overwritten. Renew a certificate with --renew, or choose another --directory."
              .formatted(there.getMessage()));
    }
  }

  /// Names end up in file names and in the record.
  static String checked(String name) {
    if (!name.matches(FORM) || name.equals(CertificateAuthority.NAME)) {
      throw CommandException.usage(
          "'%s' is not a valid name. Use 1 to 63 letters, digits and _ . @ -, starting with a letter or digit, but not '%s'."
              .formatted(name, CertificateAuthority.NAME));
    }
    return name;
  }

  static Duration validity(int days) {
    if (days < 1 || days > 36_500) {
      throw CommandException.usage(
          "A certificate is valid for 1 to 36500 days, not %d.".formatted(days));
    }
    return Duration.ofDays(days);
  }

  /// The day on which it ends, as ISO writes it.
  static String end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant().atZone(ZoneOffset.UTC).toLocalDate() + " (UTC)";
  }
}
