package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.SecondaryServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Goal: Knot and BIND that have kept a former primary's copy are reported as ahead, and the
/// printed command makes both transfer the zone, even if the zone is signed and has a rollout
/// policy.
@Tag("thorough")
class SecondaryAheadIT {

  private static final String ZONE = "eu.example.";
  private static final String FORMER_COPY =
      """
      $TTL 300
      @ SOA ns.invalid. noc.invalid. %d 7200 3600 1209600 60
      @ NS ns.invalid.
      www A 192.0.2.1
      """;
  private static final String KNOT =
      """
      remote:
        - id: node
          address: 127.0.0.1@%d
      zone:
        - domain: eu.example.
          file: "%s"
          master: node
          acl: here
      """;
  private static final String BIND =
      """
      zone "eu.example." {
        type secondary; primaries { 127.0.0.1 port %d; }; file "%s"; masterfile-format text;
      };
      """;

  private final int knotPort = FreePorts.next();
  private final int bindPort = FreePorts.next();

  @AutoClose
  private final TestCluster cluster =
      TestCluster.start(
          TestNodeFile.single()
              .withTransfers()
              .withSecret()
              .with("dns.notify", "127.0.0.1:%d, 127.0.0.1:%d".formatted(knotPort, bindPort)));

  @TempDir private Path directory;

  @Test
  void thePrintedCommandRepairsSecondariesThatAreAhead() throws IOException {
    try (SecondaryServer knot = start(SecondaryServer.Kind.KNOT, knotPort, KNOT, 2026120100);
        SecondaryServer bind = start(SecondaryServer.Kind.BIND, bindPort, BIND, 2026120200)) {
      done("zone", "create", ZONE, "--name-server", "ns.invalid.");
      done("records", "put", "www." + ZONE, "60", "A", "192.0.2.2");
      done("zone", "sign", ZONE);
      done("rollout", "set", ZONE, "--wait", "10m", "--approval");
      awaitStatus(
          "Secondary 127.0.0.1:%d is ahead in zone eu.example.".formatted(knotPort),
          "Secondary 127.0.0.1:%d is ahead in zone eu.example.".formatted(bindPort));
      List<String> listed = done("zone", "secondaries").lines();
      assertThat(listed).filteredOn(line -> line.contains("ahead for")).hasSize(2);
      assertThat(cluster.leader().currentMetrics()).contains("holdfast_secondary_zones_ahead 2.0");
      assertThat(List.of(address(knot), address(bind))).containsOnly("192.0.2.1");
      String command = listed.getLast().replaceFirst(".*: holdfast ", "");
      assertThat(command).isEqualTo("zone set-soa eu.example. --serial 2026120201");
      assertThat(done("status").out()).contains("holdfast " + command);

      done(command.split(" ", -1));

      await()
          .atMost(TestTimeouts.WAIT)
          .untilAsserted(() ->
              assertThat(done("zone", "secondaries").lines())
                  .filteredOn(line -> line.endsWith(" current"))
                  .hasSize(2));
      assertThat(List.of(address(knot), address(bind))).containsOnly("192.0.2.2");
      assertThat(done("status").out()).doesNotContain("Secondary");
    }
  }

  private SecondaryServer start(SecondaryServer.Kind kind, int port, String zones, long serial)
      throws IOException {
    Path copy = Files.writeString(directory.resolve(kind + ".zone"), FORMER_COPY.formatted(serial));
    return SecondaryServer.start(
        kind,
        directory.resolve(kind.name()),
        port,
        zones.formatted(cluster.leader().config().self().dns().port(), copy));
  }

  private void awaitStatus(String... texts) {
    await()
        .atMost(TestTimeouts.WAIT.multipliedBy(2))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(done("status").out()).contains(texts));
  }

  private Cli done(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), arguments).succeeded();
  }

  private static String address(SecondaryServer server) throws IOException {
    Record question = Record.newRecord(Name.fromString("www." + ZONE), Type.A, DClass.IN);
    return new SimpleResolver(server.address())
        .send(Message.newQuery(question))
        .getSection(Section.ANSWER)
        .getFirst()
        .rdataToString();
  }
}
