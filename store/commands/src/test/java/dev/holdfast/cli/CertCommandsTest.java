package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.tls.PeerNames;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes and clients accept the certificates that `certs` creates, and no file is overwritten.
class CertCommandsTest {

  @TempDir Path temporary;
  private Path directory;

  @BeforeEach
  void createAuthority() {
    directory = temporary.resolve("certs");
    assertThat(certs("init", "--cluster", "example").exitCode()).isZero();
  }

  private Cli certs(String... arguments) {
    String[] all = new String[arguments.length + 3];
    all[0] = "certs";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    all[arguments.length + 1] = "--folder";
    all[arguments.length + 2] = directory.toString();
    return Cli.run(all);
  }

  private TlsFiles files(String name) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(name + ".crt"),
        directory.resolve(name + ".key"));
  }

  @Test
  void certificatesCarryTheNameOfTheirNodeOrCaller() throws IOException {
    Cli node = certs("node", "n1", "--host", "ns1.example.net,192.0.2.1");
    Cli caller = certs("client", "alice", "--days", "30");

    assertThat(node.out()).contains("node n1 of cluster example", "certificate: n1.crt");
    assertThat(caller.out()).contains("certificate of alice", "--cert");
    try (ReloadingTls made = ReloadingTls.open(files("n1"));
        ReloadingTls alice = ReloadingTls.open(files("alice"))) {
      assertThat(PeerNames.nodeOf(made.certificate(), "example")).contains("n1");
      assertThat(PeerNames.callerOf(made.certificate())).isEmpty();
      assertThat(PeerNames.callerOf(alice.certificate())).contains("alice");
      assertThat(PeerNames.nodeOf(alice.certificate(), "example")).isEmpty();
    }
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(directory.resolve("ca.key"))))
        .isEqualTo("rw-------");
  }

  @Test
  void renewsACertificateForTheSameKeyNamesAndHosts() throws IOException {
    certs("node", "n1", "--host", "ns1.example.net,192.0.2.1", "--days", "1");
    certs("client", "alice", "--days", "1");
    String key = Files.readString(directory.resolve("n1.key"));

    assertThat(certs("node", "n1", "--renew", "--days", "9").exitCode()).isZero();
    assertThat(certs("client", "alice", "--renew", "--days", "9").exitCode()).isZero();
    Instant soon = Instant.now().plus(Duration.ofDays(8));
    try (ReloadingTls node = ReloadingTls.open(files("n1"));
        ReloadingTls alice = ReloadingTls.open(files("alice"))) {
      assertThat(PeerNames.hostsOf(node.certificate()))
          .containsExactly("ns1.example.net", "192.0.2.1");
      assertThat(PeerNames.nodeOf(node.certificate(), "example")).contains("n1");
      assertThat(node.certificate().getNotAfter()).isAfter(soon);
      assertThat(alice.certificate().getNotAfter()).isAfter(soon);
    }
    assertThat(directory.resolve("n1.key")).hasContent(key);

    assertThat(certs("node", "n1", "--renew", "--cluster", "other", "--host", "::1").exitCode())
        .isZero();
    try (ReloadingTls node = ReloadingTls.open(files("n1"))) {
      assertThat(PeerNames.nodeOf(node.certificate(), "other")).contains("n1");
      assertThat(PeerNames.hostsOf(node.certificate())).containsExactly("0:0:0:0:0:0:0:1");
    }
    assertThat(certs("client", "bob", "--renew").err()).contains("no certificate bob.crt");
    assertThat(certs("node", "n2").err()).contains("--host is missing");
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    String before = Files.readString(directory.resolve("ca.key"));
    assertThat(certs("init", "--cluster", "example"))
        .satisfies(refused -> assertThat(refused.exitCode()).isEqualTo(1))
        .satisfies(refused ->
            assertThat(refused.err()).contains("already has a certificate" + " authority"));
    certs("client", "alice");
    assertThat(certs("client", "alice").err()).contains("exists already", "--renew");
    assertThat(directory.resolve("ca.key")).hasContent(before);
  }

  @Test
  void refusesInvalidNamesHostsAndLifetimes() {
    assertThat(certs("client", "ca").err()).contains("'ca' is not a valid name");
    assertThat(certs("client", "../alice").err()).contains("is not a valid name");
    assertThat(List.of("192.0.2.1:7201", "300.1.1.1", "1.2", "1::2::3", "größe.example"))
        .map(host -> certs("node", "n1", "--host", host))
        .allSatisfy(refused -> {
          assertThat(refused.exitCode()).isEqualTo(2);
          assertThat(refused.err()).contains("without a port");
        });
    assertThat(certs("client", "bob", "--days", "0").err()).contains("1 to 36500 days");
    assertThat(Cli.run("certs", "client", "bob", "--folder", temporary.toString()).err())
        .contains("There is no certificate authority (CA) in", "holdfast certs init");
  }
}
