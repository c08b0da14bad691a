package dev.holdfast.server;

import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Certificates for tests, in a directory of their own.
record TestCertificates(Path directory) {

  private static final Duration VALID = Duration.ofDays(1);
  private static final List<String> HOSTS = List.of("127.0.0.1");

  /// A new authority.
  static TestCertificates create() {
    try {
      Path build = Path.of("target").toAbsolutePath();
      TestCertificates made = new TestCertificates(Files.createTempDirectory(build, "certs"));
      CertificateAuthority.create("test", VALID).write(made.directory());
      return made;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private CertificateAuthority authority() {
    return CertificateAuthority.load(directory);
  }

  private TlsFiles files(String name) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(name + ".crt"),
        directory.resolve(name + ".key"));
  }

  private interface Making {
    void run() throws IOException;
  }

  /// Creates files once, also if several nodes start together.
  private TlsFiles kept(String name, Making making) {
    try {
      synchronized (TestCertificates.class) {
        if (!Files.exists(directory.resolve(name + ".crt"))) {
          making.run();
        }
      }
      return files(name);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  TlsFiles node(String cluster, String id) {
    return kept(
        cluster + "-" + id,
        () -> authority().node(cluster, id, HOSTS, VALID).write(directory, cluster + "-" + id));
  }

  TlsFiles caller(String name) {
    return kept(name, () -> authority().caller(name, VALID).write(directory, name));
  }

  TlsFiles expired(String name) {
    return kept(
        name,
        () ->
            authority()
                .caller(name, Instant.now().minus(VALID), Duration.ofHours(1))
                .write(directory, name));
  }

  /// Replaces the certificate of a node by one that has expired.
  void expireNode(String cluster, String id) {
    try {
      authority().node(cluster, id, HOSTS, Duration.ofMillis(1)).write(directory, "old");
      replaceBy(this, cluster + "-" + id, "old");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /// Trusts this authority, without a certificate of its own.
  TlsFiles nobody() {
    return TlsFiles.trusting(directory.resolve("ca.crt"));
  }

  TestNodeFile protect(TestNodeFile file) {
    return file.withTls(node("test", file.id()));
  }

  /// Replaces the files by those of another authority, as a tool that renews certificates does.
  void replaceBy(TestCertificates other, String name, String othersName) {
    try {
      for (String ending : List.of(".crt", ".key")) {
        Files.copy(
            other.directory().resolve(othersName + ending),
            directory.resolve(name + ending + ".new"));
        Files.move(
            directory.resolve(name + ending + ".new"),
            directory.resolve(name + ending),
            java.nio.file.StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
