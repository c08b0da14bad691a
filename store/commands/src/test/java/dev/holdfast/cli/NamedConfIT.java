package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: after the import of Debian's configuration of BIND, with added zones, views, includes and
/// a dynamic zone, a node transfers the same records as the real BIND.
///
/// Debian's files get other paths, and options that keep BIND on loopback.
@Tag("thorough")
class NamedConfIT {

  private static final List<String> DEBIAN =
      List.of(
          "named.conf",
          "named.conf.default-zones",
          "zones.rfc1918",
          "db.local",
          "db.127",
          "db.0",
          "db.255",
          "db.empty");

  private static final String HEAD =
      "$TTL 1h\n@ SOA ns1.example.net. noc.example.net. 2026120100 2h 1h 2w 60\n  NS ns1.example.net.\n";

  @AutoClose
  private final TestCluster cluster =
      TestCluster.start(
          TestNodeFile.single()
              .withTransfers()
              .with("dns.private_zones", "corp.example.=10.0.0.0/8"));

  private final int port = FreePorts.next();
  private final int controlPort = FreePorts.next();

  @TempDir Path directory;

  @Test
  void everyImportedRecordEqualsWhatBindTransfers() throws Exception {
    String key = Program.of("tsig-keygen", "dhcp").output();
    writeServer(key);
    String original = path("etc/bind/named.conf").toString();
    try (ChildProcess bind =
        Program.of("named", "-g", "-n", "1", "-c", original)
            .logTo(directory.resolve("log"))
            .start()) {
      await().atMost(TestTimeouts.WAIT).until(() -> bind.printed().contains(" running\n"));
      update("delete pc.dyn.example A", "add pc.dyn.example 60 A 192.0.2.51");

      assertThatAViewMustBeChosen(original);
      assertThatTheJournalIsNoticed(original);
      Program.of("rndc", "-s", "127.0.0.1", "-p", "" + controlPort, "-k", keyFile(), "sync")
          .output();
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> Files.readString(path("var/lib/bind/db.dyn")).contains("192.0.2.51"));

      Program.of("cp", "-r", "server", "copy").in(directory).output();
      write("var/cache/bind/parts/hosts", "www A 203.0.113.9 ; only in the original\n");
      String copy = directory.resolve("copy/etc/bind/named.conf").toString();
      Cli imported = importInside(copy).succeeded();

      assertThat(imported.err())
          .contains(
              "zones of type hint: .",
              "zones of type forward: partner.example. (named.conf.local:",
              "other views: outside",
              "allow-update: dyn.example.",
              "dns.private_zones",
              "26 zones: 26 new")
          .doesNotContain("rndc sync", key.split("\"")[3]);
      assertThat(imported.out().lines())
          .hasSize(26)
          .allSatisfy(line -> assertThatTransfersAreEqual(line.split(" ")[1]));
      assertThat(importInside(copy).err()).contains("26 unchanged");
    }
  }

  private void assertThatAViewMustBeChosen(String file) {
    Cli refused = run("zone", "import", file);
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("Choose one with --view: outside, inside");
    assertThat(run("zone", "import", file, "--view", "outside", "--dry-run").succeeded().out())
        .contains("Zone eu.example. would be new, with 2 names.");
    assertThat(run("zone", "list").out()).doesNotContain("example.");
  }

  private void assertThatTheJournalIsNoticed(String file) {
    String warning = "has serial 2026120101; run 'rndc sync'";
    String zoneFile = path("var/lib/bind/db.dyn").toString();
    String[] alone = {"zone", "import", zoneFile, "--origin", "dyn.example.", "--dry-run"};
    assertThat(importInside(file, "--dry-run").succeeded().err()).containsOnlyOnce(warning);
    assertThat(
            importInside(file, "--dry-run", "--fail-on-warnings", "--output", "json").out().lines())
        .anyMatch(it -> it.contains("dyn.example.") && it.contains("\"refused\""))
        .anyMatch(it -> it.contains("\"name\":\"shared.example.\""));
    assertThat(run(Cli.with(alone, "--strict")).succeeded().err()).contains(warning);
    assertThat(run(Cli.with(alone, "--fail-on-warnings")).exitCode()).isOne();
  }

  private Cli importInside(String file, String... options) {
    String[] command = {"zone", "import", file, "--view", "inside", "--publish-restricted"};
    return run(Cli.with(command, options));
  }

  @Test
  void aZoneThatBindRestrictsIsImportedOnlyIfItIsPrivateOrMeantToBePublic() throws IOException {
    write("db.any", HEAD);
    String file =
        write(
            "named.conf",
            """
            options { allow-query { 10/8; }; };
            zone "corp.example" { type primary; file "db.any"; };
            zone "lab.example" { type primary; file "db.any"; };
            zone "open.example" { type primary; file "db.any"; allow-query { any; }; };
            """);

    Cli partly = run("zone", "import", file);
    assertThat(partly.exitCode()).isOne();
    assertThat(partly.err())
        .contains("named.conf:1: BIND restricts zone lab.example. by allow-query", "2 new");
    assertThat(run("zone", "list").out())
        .contains("corp.example.", "open.example.")
        .doesNotContain("lab.example.");

    run("zone", "import", file, "--publish-restricted").succeeded();
    assertThat(run("zone", "list").out()).contains("lab.example.");
  }

  @Test
  void aBadConfigurationImportsNothingAndABadZoneFileStopsOnlyItsZone() throws IOException {
    write("db.good", HEAD);
    String zones =
        """
        zone "good.example" { type primary; file "db.good"; };
        zone "lost.example" { type primary; file "db.lost"; };
        """;
    Cli refused = run("zone", "import", write("named.conf", zones + "zone \"x\" {\n"));
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err())
        .contains("named.conf:3: this '{' is not closed", "Nothing was imported");
    assertThat(run("zone", "list").out()).doesNotContain("good.example.");

    Cli partly = run("zone", "import", write("named.conf", zones));
    assertThat(partly.exitCode()).isOne();
    assertThat(partly.err())
        .contains("named.conf:2: zone lost.example.: there is no file", "1 new");
  }

  private void writeServer(String key) throws IOException {
    for (String name : DEBIAN) {
      write("etc/bind/" + name, Files.readString(Path.of("/etc/bind", name)));
    }
    // With views, the default zones must be included in one.
    String main = Files.readString(Path.of("/etc/bind/named.conf"));
    write("etc/bind/named.conf", main.replaceAll("(?m)^include .*default-zones.*", ""));
    Files.writeString(Path.of(keyFile()), key);
    write(
        "etc/bind/named.conf.options",
        """
        include "/etc/bind/dhcp.key";
        options {
          directory "/var/cache/bind";
          pid-file none; session-keyfile none;
          listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; };
          recursion no; notify no; dnssec-validation no;
          allow-transfer { 127.0.0.1; };
        };
        controls { inet 127.0.0.1 port %d allow { 127.0.0.1; } keys { dhcp; }; };
        """
            .formatted(port, controlPort));
    write(
        "etc/bind/named.conf.local",
        """
        view "outside" {
          match-clients { !127.0.0.0/8; any; };
          zone "eu.example" { type master; file "/etc/bind/zones/outside"; };
          zone "shared.example" IN { type master; file "/etc/bind/zones/outside"; };
        };
        view "inside" {
          match-clients { 127.0.0.0/8; };
          include "/etc/bind/named.conf.default-zones";
          include "/etc/bind/zones.rfc1918";
          include "/etc/bind/zones.d/*.conf";
          zone "shared.example" { in-view outside; };
          zone "partner.example" { type forward; forwarders { }; };
          zone "dyn.example" {
            type primary; file "/var/lib/bind/db.dyn"; allow-update { key dhcp; };
          };
        };
        """);
    write("etc/bind/zones.d/eu.conf", "zone eu.example { type primary; file \"inside\"; };");
    write(
        "etc/bind/zones.d/reverse.conf",
        "zone \"2.0.192.in-addr.arpa\" { type primary; file \"/etc/bind/zones/192.0.2.zone\"; };");
    write("etc/bind/zones/outside", HEAD + "www A 198.51.100.1\n");
    write("etc/bind/zones/192.0.2.zone", HEAD + "$GENERATE 1-20 $ PTR pc$.eu.example.\n");
    write("etc/bind/zones/mail", "@ MX 10 mx.example.net.\n  TXT \"v=spf1 mx -all\" \"a;b\"\n");
    write(
        "var/cache/bind/inside",
        HEAD + "$INCLUDE parts/hosts\n$INCLUDE \"/etc/bind/zones/mail\" office\n* CNAME www\n");
    write("var/cache/bind/parts/hosts", "www 300 A 192.0.2.1\n$INCLUDE parts/more\n");
    write("var/cache/bind/parts/more", "_sip._tcp SRV 0 5 5060 www\n");
    write("var/lib/bind/db.dyn", HEAD + "pc A 192.0.2.50\n");
  }

  private Path path(String name) {
    return directory.resolve("server").resolve(name);
  }

  private String keyFile() {
    return path("etc/bind/dhcp.key").toString();
  }

  /// Moves the absolute paths in `text` into the directory of the test.
  private String write(String name, String text) throws IOException {
    Files.createDirectories(path(name).getParent());
    String moved =
        text.replace("\"/etc/", "\"" + path("etc") + "/")
            .replace("\"/var/", "\"" + path("var") + "/");
    return Files.writeString(path(name), moved).toString();
  }

  private void update(String delete, String add) throws Exception {
    String script =
        "server 127.0.0.1 %d\nzone dyn.example\n%s\n%s\nsend\n".formatted(port, delete, add);
    Program.of("nsupdate", "-v", "-k", keyFile(), write("update", script)).output();
  }

  private void assertThatTransfersAreEqual(String zone) {
    List<String> expected = transfer(port, zone);
    assertThat(expected).as(zone).anyMatch(it -> it.contains("SOA"));
    await()
        .atMost(TestTimeouts.WAIT)
        .pollDelay(Duration.ZERO)
        .untilAsserted(() ->
            assertThat(transfer(cluster.leader().config().self().dns().port(), zone))
                .containsExactlyInAnyOrderElementsOf(expected));
  }

  private static List<String> transfer(int port, String zone) {
    try {
      return Program.of(
              "dig", "@127.0.0.1", "-p", "" + port, "+time=60", "+noall", "+answer", zone, "AXFR")
          .output()
          .lines()
          .toList();
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  private Cli run(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), arguments);
  }
}
