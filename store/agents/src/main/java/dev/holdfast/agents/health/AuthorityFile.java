package dev.holdfast.agents.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the file of `--check-ca`, so that a CA can be rotated without a restart.
///
/// It compares the contents, because a renamed file or a replaced link can have any modification
/// time. A file that cannot be used changes nothing: losing a CA would take all its backends down.
final class AuthorityFile {

  private static final Logger log = LoggerFactory.getLogger(AuthorityFile.class);

  private final Path file;

  /// A pipe can be read only once.
  private final boolean isRegular;

  // Only the thread that polls uses these two.
  private byte[] inForce;
  private byte[] lastSeen;

  private volatile TrustedAuthorities authorities;
  private volatile Optional<String> trouble = Optional.empty();

  /// @throws IOException if the file cannot be read or has no certificates
  AuthorityFile(Path file) throws IOException {
    this.file = file;
    this.isRegular = Files.isRegularFile(file);
    this.inForce = Files.readAllBytes(file);
    this.lastSeen = inForce;
    this.authorities = TrustedAuthorities.of(TrustedAuthorities.managers(file, inForce));
  }

  TrustedAuthorities authorities() {
    return authorities;
  }

  Optional<String> trouble() {
    return trouble;
  }

  /// Takes new contents when it reads them for the second time in a row. A file that is being
  /// written may be valid and still lack a certificate.
  void poll() {
    if (!isRegular) {
      return;
    }
    byte[] before = lastSeen;
    try {
      lastSeen = Files.readAllBytes(file);
    } catch (IOException _) {
      keep("%s is missing or cannot be read. Restore it.".formatted(file));
      return;
    }
    if (Arrays.equals(lastSeen, inForce)) {
      trouble = Optional.empty();
    } else if (Arrays.equals(lastSeen, before)) {
      take(lastSeen);
    }
  }

  private void take(byte[] pem) {
    try {
      authorities = TrustedAuthorities.of(TrustedAuthorities.managers(file, pem));
      inForce = pem;
      trouble = Optional.empty();
      log.info("Health checks trust the changed certificate authorities of {}", file);
    } catch (IOException invalid) {
      keep(invalid.getMessage());
    }
  }

  private void keep(String cause) {
    Optional<String> text =
        Optional.of("The planner keeps the earlier certificates of --check-ca, because " + cause);
    if (!text.equals(trouble)) {
      log.warn("{}", text.get());
    }
    trouble = text;
  }
}
