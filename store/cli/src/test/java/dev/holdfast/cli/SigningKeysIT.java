package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.process.Program;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keys come from BIND and Knot and go there, and are stored only encrypted. Needs their tools.
@Tag("long")
@Tag("part-4")
class SigningKeysIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String TEXT =
      "$ORIGIN %s\n$TTL 60\n@ SOA ns host 1 1 1 600 60\n@ NS ns\nns A 127.0.0.1\nwww A %s\n";

  private static Cluster cluster;

  @TempDir private Path folder;

  @BeforeAll
  static void start() throws InterruptedException {
    cluster =
        Cluster.start(
            ClusterOptions.small("keys").withSetting("dns: {transfer_to: [127.0.0.0/8]}"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aZoneOfBindMovesInAndOutUnderItsDs() throws Exception {
    String zone = "bind.test.";
    String ksk = tool("dnssec-keygen -q -a 13 -f KSK " + zone).strip();
    String zsk = tool("dnssec-keygen -q -a 13 " + zone).strip();
    String ds = tool("dnssec-dsfromkey -2 " + ksk).strip();
    importSigned(zone, "192.0.2.1", false);

    assertThat(run("zone", "sign", zone).err()).contains("would reject", "--ksk and --zsk");
    assertThat(run("zone", "sign", zone, "--ksk", file(ksk + ".key")).err())
        .contains(ksk + ".key cannot be used: it is neither a .private file");
    String signed =
        done("zone", "sign", zone, "--ksk", file(ksk + ".private"), "--zsk", file(zsk + ".private"))
            .out();
    assertThat(signed).contains(ds);
    assertThat(importSigned(zone, "192.0.2.2", false).err())
        .contains("are left out; the nodes sign");
    done("records", "put", "new." + zone, "60", "A", "192.0.2.3");
    awaitValidated(ksk, zone, "new." + zone);
    assertThat(done("zone", "export", zone).out()).contains("192.0.2.2").doesNotContain("RRSIG");

    done("zone", "export-keys", zone, file("out"));
    tool("dnssec-signzone -q -S -K out -o %s -f again zone".formatted(zone));
    assertThat(tool("dnssec-dsfromkey -2 -f again " + zone).strip()).isEqualTo(ds);
    tool("keymgr -D kasp %s import-bind out/%s.private".formatted(zone, ksk));
    assertThat(tool("keymgr -D kasp %s ds".formatted(zone)))
        .containsIgnoringCase(ds.substring(ds.lastIndexOf(' ')));
  }

  @Test
  void keysOfKnotKeepTheirDs() throws Exception {
    for (String algorithm : List.of("13", "15")) {
      String zone = create("knot-%s.test.".formatted(algorithm));
      String id =
          tool("keymgr -D kasp %s generate algorithm=%s ksk=yes".formatted(zone, algorithm));
      String ds = tool("keymgr -D kasp %s ds".formatted(zone)).lines().findFirst().orElseThrow();

      assertThat(
              done("zone", "sign", zone, "--ksk", file("kasp/keys/" + id.strip() + ".pem")).out())
          .containsIgnoringCase(ds.substring(ds.indexOf("DS ")))
          .contains("CSK");
    }
  }

  @Test
  void aFrozenCopyIsSignedBesideItsSigner() throws Exception {
    String zone = "shared.test.";
    String theirs = tool("dnssec-keygen -q -a 15 -f KSK " + zone).strip();
    importSigned(zone, "192.0.2.1", true);

    assertThat(run("zone", "sign", zone, "--shared").err()).contains("all of algorithm 13");
    assertThat(done("zone", "sign", zone, "--shared", "--algorithm=ed25519").out())
        .contains("beside another signer", "of another signer");
    assertThat(run("zone", "roll", zone).err()).contains("another signer shares it");
    importSigned(zone, "192.0.2.2", true);
    String key = Files.readString(folder.resolve(theirs + ".key")).strip();

    await()
        .atMost(TIMEOUT)
        .until(() -> dig(cluster.nodes().getFirst(), "www." + zone).contains("192.0.2.2"));
    assertThat(dig(cluster.nodes().getFirst(), zone + " DNSKEY"))
        .contains(key.substring(key.lastIndexOf(' ')));
    assertThat(done("zone", "sign", zone, "--alone").out()).contains("the CDS appears");
  }

  @Test
  void aNodeWithoutTheSecretSaysSoAndAnotherSecretEncryptsAllKeysAgain() throws Exception {
    String zone = create("secret.test.");
    done("zone", "sign", zone);
    String tsig = done("access", "token", "create", "ns2", "--for", "ns2", "--tsig").out();
    Files.writeString(folder.resolve("ns2.key"), tsig);
    NodeProcess node = cluster.nodes().getLast();
    String old = Files.readString(node.secretFile());
    String next = ClusterSecret.randomLine();

    Files.writeString(node.secretFile(), next);
    await().atMost(TIMEOUT).until(() -> !node.isReady());
    assertThat(run("zone", "roll", zone).err()).contains("need the cluster's secret");
    node.stop();
    node.start();
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> dig(node, zone).contains("lacks secret"));
    assertThat(Files.readString(node.logFile())).contains("SERVFAIL to queries for signatures");

    for (NodeProcess each : cluster.nodes()) {
      Files.writeString(each.secretFile(), next + old);
    }
    await().atMost(TIMEOUT).until(() -> done("audit").out().contains("EncryptToken"));
    for (NodeProcess each : cluster.nodes()) {
      Files.writeString(each.secretFile(), next);
    }
    node.stop();
    node.start();
    cluster.awaitReady();
    assertThat(dig(node, "-k ns2.key www." + zone))
        .contains("RRSIG", "status: NOERROR")
        .doesNotContain("Couldn't verify");
    assertNoFileHas(zone, tsig.replaceFirst("(?s).*secret \"([^\"]*)\".*", "$1"));
  }

  private void assertNoFileHas(String zone, String tsig) throws Exception {
    done("backup", "save", file("backup"));
    Path exported = Path.of(done("zone", "export-keys", zone, file("out")).lines().getFirst());
    String key = Files.readString(exported).replaceFirst("(?s).*PrivateKey: (\\S*).*", "$1");
    try (Stream<Path> data = Files.walk(cluster.nodes().getFirst().dataFolder())) {
      for (Path file : Stream.concat(data, Stream.of(folder.resolve("backup"))).toList()) {
        String text = Files.isRegularFile(file) ? latin(Files.readAllBytes(file)) : "";
        for (String secret : List.of(key, tsig)) {
          assertThat(text.contains(latin(Base64.getDecoder().decode(secret))))
              .as("%s", file)
              .isFalse();
        }
      }
    }
  }

  private static String latin(byte[] octets) {
    return new String(octets, StandardCharsets.ISO_8859_1);
  }

  private String create(String zone) throws Exception {
    Files.writeString(folder.resolve("zone"), TEXT.formatted(zone, "192.0.2.1"));
    done("zone", "import", file("zone"));
    return zone;
  }

  private Cli importSigned(String zone, String address, boolean freeze) throws Exception {
    Files.writeString(folder.resolve("zone"), TEXT.formatted(zone, address));
    tool("dnssec-signzone -q -z -S -3 - -o %s -f signed zone".formatted(zone));
    return done("zone", "import", file("signed"), "--freeze=" + freeze);
  }

  private void awaitValidated(String ksk, String zone, String name) throws Exception {
    String key = Files.readString(folder.resolve(ksk + ".key"));
    Files.writeString(
        folder.resolve("anchor"),
        "trust-anchors { %s static-key 257 3 13 \"%s\"; };\n"
            .formatted(zone, key.substring(key.indexOf("257 3 13") + 9).strip()));
    int port = cluster.nodes().getFirst().dnsAddress().getPort();
    String delv = "delv -a anchor +root=%s @127.0.0.1 -p %d %s".formatted(zone, port, name);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(tool(delv)).contains("; fully validated", "192.0.2.3"));
  }

  private String dig(NodeProcess node, String question) throws Exception {
    return tool("dig +dnssec @127.0.0.1 -p %d %s".formatted(node.dnsAddress().getPort(), question));
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private String tool(String line) throws Exception {
    return Program.of(line.split(" ", -1)).in(folder).output();
  }

  private static Cli run(String... arguments) {
    return Cli.at(cluster, arguments);
  }

  private static Cli done(String... arguments) {
    Cli run = run(arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }
}
