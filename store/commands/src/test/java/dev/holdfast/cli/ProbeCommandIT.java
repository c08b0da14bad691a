package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.Node;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the exit code of `holdfast probe` tells a ready node from one that is not ready, and from
/// one that does not answer.
class ProbeCommandIT {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path directory;

  @Test
  void aReadyNodePassesWithItsOwnCaAndWithoutAClientCertificate() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("test", DAY);
    authority.write(directory);
    authority.node("test", "n1", List.of("127.0.0.1"), DAY).write(directory, "n1");
    Path other = Files.createDirectory(directory.resolve("other"));
    CertificateAuthority.create("test", DAY).write(other);
    Path ca = directory.resolve("ca.crt");
    TestNodeFile file =
        TestNodeFile.single()
            .withTls(TlsFiles.of(ca, directory.resolve("n1.crt"), directory.resolve("n1.key")));

    try (TestCluster cluster = TestCluster.start(file)) {
      String address = cluster.leader().config().self().http().toString();
      Cli ready =
          await()
              .atMost(TestTimeouts.WAIT)
              .until(() -> Cli.run("probe", address, "--ca=" + ca), run -> run.exitCode() == 0);

      assertThat(ready.out()).contains(address + " is ready");
      assertThat(Cli.run("probe", address, "--dns", "--ca=" + ca).exitCode()).isZero();
      assertThat(Cli.run("probe", address, "--ca=" + other.resolve("ca.crt")).exitCode())
          .isEqualTo(3);
    }
  }

  @Test
  void aNodeWithoutALeaderIsNotReady() {
    var config = TestNodeFile.cluster(3).getFirst().load(directory);
    String address = config.self().http().toString();

    try (Node _ = Node.start(config)) {
      Cli probe = Cli.run("probe", address, "--timeout=1m");

      assertThat(probe.err()).contains(address + " is not ready", "holdfast status");
      assertThat(probe.exitCode()).isOne();
    }
  }

  @Test
  void aClosedPortIsNoNode() {
    String address = "127.0.0.1:" + FreePorts.next();

    Cli probe = Cli.run("probe", address);

    assertThat(probe.err()).contains("No node answers at " + address);
    assertThat(probe.exitCode()).isEqualTo(3);
  }
}
