package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `plan compare` against two DNS servers on loopback.
class PlanCompareTest {

  private static final DomainName ZONE = DomainName.of("eu.example.");

  private static final String COMMON =
      """
      ns: {type: A, value: 127.0.0.1}
      '*.any': {type: CNAME, value: ns.eu.example.}
      draw: {type: A, values: [{value: 192.0.2.1, weight: 1}, {value: 192.0.2.2, weight: 2}]}
      """;

  private static final String FILES =
      COMMON
          + """
          www: {type: A, ttl: 60, value: 192.0.2.1}
          sub: {type: NS, value: ns.example.org.}
          """;

  @TempDir Path directory;

  private final List<DnsServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(DnsServer::close);
  }

  @Test
  void findsNoDifferenceInTheNameServersOrInADraw() throws IOException {
    int present =
        serve("'': {type: NS, value: ns.eu.example.}\n" + FILES.replace("weight: 2", "weight: 0"));
    int holdfast =
        serve("'': {type: NS, value: new.example.}\n" + FILES.replace("weight: 1", "weight: 0"));

    Cli run =
        compare(holdfast, "--resolver", "127.0.0.1:" + present, "--present-port", "" + present);

    assertThat(run.lines())
        .containsExactly(
            "22 queries in 1 zone: 22 with equal answers, 0 with different answers, 0 not"
                + " answered.");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void printsEachAnswerThatDiffers() throws IOException {
    int present =
        serve(
            COMMON
                + """
                www: [{type: A, ttl: 300, value: 192.0.2.1}, {type: TXT, value: forgotten}]
                sub: {type: NS, value: old.example.org.}
                """);
    int holdfast = serve(FILES);

    Cli run = compare(holdfast, "--present", "127.0.0.1:" + present);

    assertThat(run.lines())
        .startsWith(
            "sub.eu.example. NS",
            "  present:  3600 NS old.example.org. (delegation)",
            "  Holdfast: 3600 NS ns.example.org. (delegation)",
            "www.eu.example. A",
            "  present:  300 A 192.0.2.1",
            "  Holdfast: 60 A 192.0.2.1",
            "www.eu.example. TXT",
            "  present:  3600 TXT \"forgotten\"",
            "  Holdfast: no records of this type");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(compare(holdfast, "--present", "127.0.0.1:" + present, "--ignore-ttl").out())
        .contains("2 with different answers");
  }

  @Test
  void aZoneThatBothServersLackDoesNotCountAsEqual() throws IOException {
    int server = serve(FILES);
    Files.writeString(directory.resolve("us.example.yaml"), "www: {type: CNAME, value: example.}");

    Cli run = compare(server, "--present", "127.0.0.1:" + server);

    assertThat(run.out())
        .contains(
            "Zone us.example. was not compared", "REFUSED", "17 with equal", "1 not answered");
    assertThat(run.exitCode()).isEqualTo(3);
  }

  private Cli compare(int holdfast, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "plan", "compare", directory.toString(), "--holdfast", "127.0.0.1:" + holdfast));
    words.addAll(List.of(more));
    return Cli.run(words.toArray(String[]::new));
  }

  /// Writes the zone's plan file, and starts a server with these records.
  ///
  /// @return the server's port
  private int serve(String yaml) throws IOException {
    PlannedContents contents =
        PlanDirectory.read(Files.writeString(directory.resolve(ZONE + "yaml"), yaml));
    Zone zone = Zone.create(ZONE, new Soa(1, ZONE, ZONE, 1, 1, 1, 1), 0);
    for (Map.Entry<DomainName, RecordSets> endpoint : contents.endpoints().entrySet()) {
      Change change = new Change("test", "", Instant.EPOCH, 1);
      zone = zone.enact(endpoint.getKey(), new Live(1, endpoint.getValue(), change));
    }
    Zones zones = Zones.NONE.with(zone);
    DnsServer server =
        DnsServer.start(
            DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
            () -> zones,
            AnswerPolicy.ALWAYS,
            DnsServerListener.NONE);
    servers.add(server);
    return server.addresses().getFirst().getPort();
  }
}
