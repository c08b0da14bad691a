package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.NetworkLab;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the real PowerDNS, as an autosecondary, gets a new zone from the NOTIFY that follows its
/// REFUSED. It accepts that message only from the source address in `dns.notify`.
///
/// PowerDNS asks the sender of a NOTIFY at port 53. So the node and PowerDNS run in a network
/// namespace, from a JVM of their own.
@Tag("thorough")
class AutosecondaryIT {

  @Test
  void powerDnsGetsANewZoneWithoutAnyChange(@TempDir Path directory) throws Exception {
    try (NetworkLab lab = NetworkLab.open()) {
      lab.add(1);
      List<String> java =
          JavaCommand.of(
              List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"),
              Scenario.class,
              List.of(directory.toString()));
      Program.Result result = Program.of(lab.at(1, java)).run();
      assertThat(result.exitCode()).as(result.output()).isZero();
      assertThat(result.output()).contains(Scenario.PASSED);
    }
  }

  /// The steps within the namespace.
  static final class Scenario {

    static final String PASSED = "All steps have passed.";

    private static final String AUTOPRIMARY = "127.0.0.2";
    private static final int PORT = 5353;

    private Scenario() {}

    public static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      TestNodeFile file =
          TestNodeFile.single()
              .with("listen.dns", "127.0.0.1:53, %s:53".formatted(AUTOPRIMARY))
              .with("dns.transfer_to", "127.0.0.0/8")
              .with("dns.private_zones", "private.example.=10.0.0.0/8")
              .with(
                  "dns.notify",
                  "other.example.=127.0.0.1:%1$d, 127.0.0.1:%1$d source %2$s"
                      .formatted(PORT, AUTOPRIMARY));
      try (ZoneFileServer powerDns =
              ZoneFileServer.autosecondary(
                  directory.resolve("pdns"), PORT, AUTOPRIMARY, "ns2.example.net", List.of());
          TestCluster cluster = TestCluster.start(file)) {
        for (String zone : List.of("private.example.", "other.example.", "eu.example.")) {
          run(cluster, "zone", "import", write(directory, zone)).succeeded();
        }
        await()
            .atMost(TestTimeouts.WAIT)
            .untilAsserted(() ->
                assertThat(run(cluster, "zone", "secondaries", "eu.example.").out())
                    .as(powerDns.printed())
                    .containsPattern("127.0.0.1:5353 +2026120100 +2026120100 +current"));
        assertThat(address("www.eu.example.")).isEqualTo("192.0.2.1");
        assertThat(address("www.other.example.")).as("from the default source").isEmpty();
        assertThat(powerDns.printed()).contains("other.example").doesNotContain("private.example");
        notifyByHand(cluster, powerDns);
      }
      System.out.println(PASSED);
    }

    private static void notifyByHand(TestCluster cluster, ZoneFileServer powerDns) {
      assertThat(run(cluster, "zone", "notify", "eu.example").succeeded().out())
          .containsPattern("127.0.0.1:5353 +2026120100 +acknowledged");
      assertThat(run(cluster, "zone", "notify", "private.example.").err())
          .contains("has no secondary to notify");
      assertThat(run(cluster, "zone", "notify", "missing.example.").err())
          .contains("There is no zone missing.example.");
      powerDns.close();
      Cli unanswered = run(cluster, "zone", "notify", "eu.example.");
      assertThat(unanswered.exitCode()).isOne();
      assertThat(unanswered.out()).contains("failed: no response");
    }

    private static String write(Path directory, String zone) throws IOException {
      String text =
          """
          $TTL 60
          @ SOA ns1.example.net. noc.example.net. 2026120100 7200 3600 604800 60
          @ NS ns2.example.net.
          www A 192.0.2.1
          """;
      return Files.writeString(directory.resolve(zone + "zone"), text).toString();
    }

    private static String address(String name) throws IOException, InterruptedException {
      return Program.of("dig", "@127.0.0.1", "-p", "" + PORT, "+short", name).output().strip();
    }

    private static Cli run(TestCluster cluster, String... arguments) {
      return Cli.at(cluster.grpcAddresses(), arguments);
    }
  }
}
