package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.server.Node;
import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.signing.NodeKeys;
import dev.holdfast.testing.LiveDirectory;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.ZoneKey;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Flags;

/// Keys come from BIND and Knot and go there, and are stored only encrypted. Needs their tools.
@Tag("thorough")
class SigningKeysIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String TEXT =
      "$ORIGIN %s\n$TTL 60\n@ SOA ns host 1 1 1 600 60\n@ NS ns\nns A 127.0.0.1\nwww A %s\n";

  private static final String SHORT_TEXT =
      "$ORIGIN %s\n$TTL 2\n@ SOA ns host 1 1 1 600 2\n@ NS ns.example.\nwww A 192.0.2.1\n";
  private static final String KNOT =
      """
      policy:
        - id: quick
          dnskey-ttl: 2
          %s
      zone:
        - domain: %s
          file: %s
          acl: here
          zonefile-sync: -1
          dnssec-signing: on
          dnssec-policy: quick
      """;

  private static SigningNodes nodes;
  private static HoldfastClient client;

  /// The node that answers the queries of the tests.
  private static InetSocketAddress first;

  @TempDir private Path directory;

  @BeforeAll
  static void start() {
    nodes = SigningNodes.start(UnaryOperator.identity());
    client = nodes.cluster().client("ada");
    first = nodes.dnsAddresses().getFirst();
  }

  @AfterAll
  static void stop() {
    client.close();
    nodes.close();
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
    assertThat(signed).contains(ds, "secondaries get NSEC3");
    assertThat(importSigned(zone, "192.0.2.2", false).err())
        .contains("are left out; the nodes sign");
    done("records", "put", "new." + zone, "60", "A", "192.0.2.3");
    awaitValidated(ksk, zone, "new." + zone);
    assertThat(done("zone", "export", zone).out())
        .contains("192.0.2.2", "; The nodes sign this zone")
        .doesNotContain("RRSIG");

    done("zone", "export-keys", zone, file("out"));
    assertThat(done("audit").lines())
        .anyMatch(it -> it.contains("ExportKeys") && it.contains(zone));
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
    String key = Files.readString(directory.resolve(theirs + ".key")).strip();

    await().atMost(TIMEOUT).until(() -> dig(first, "www." + zone).contains("192.0.2.2"));
    assertThat(dig(first, zone + " DNSKEY")).contains(key.substring(key.lastIndexOf(' ')));
    assertThat(done("zone", "sign", zone, "--alone").out()).contains("the CDS appears");
  }

  @Test
  void aNodeWithoutTheSecretSaysSoAndAnotherSecretEncryptsAllKeysAgain() throws Exception {
    String zone = create("secret.test.");
    done("zone", "sign", zone);
    String tsig = done("access", "token", "create", "ns2", "--for", "ns2", "--tsig").out();
    Files.writeString(directory.resolve("ns2.key"), tsig);
    TestCluster cluster = nodes.cluster();
    RunningNode last = cluster.all().getLast();
    InetSocketAddress node = nodes.dnsAddresses().getLast();
    Path secretFile = nodes.secretFiles().getLast();
    String old = Files.readString(secretFile);
    String next = ClusterSecret.randomLine();

    Files.writeString(secretFile, next);
    await().atMost(TIMEOUT).until(() -> !isReady(last.config()));
    assertThat(run("zone", "roll", zone).err()).contains("need the cluster's secret");
    cluster.stop(last);
    // The fixture would wait until the node is ready, which it is not without the secret.
    try (LogLines log = LogLines.of(NodeKeys.class);
        Node _ = Node.start(last.config())) {
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> dig(node, zone).contains("lacks secret"));
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(log.lines())
                  .anyMatch(it -> it.contains("SERVFAIL to queries for signatures")));

      for (Path file : nodes.secretFiles()) {
        Files.writeString(file, next + old);
      }
      await().atMost(TIMEOUT).until(() -> done("audit").out().contains("EncryptToken"));
      for (Path file : nodes.secretFiles()) {
        Files.writeString(file, next);
      }
    }
    cluster.startStopped();
    assertThat(dig(node, "-k ns2.key www." + zone))
        .contains("RRSIG", "status: NOERROR")
        .doesNotContain("Couldn't verify");
    assertNoFileHas(zone, tsig.replaceFirst("(?s).*secret \"([^\"]*)\".*", "$1"));
  }

  private static boolean isReady(NodeConfig node) throws Exception {
    URI page = URI.create("http://%s/readyz".formatted(node.self().http()));
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(page).build(), BodyHandlers.discarding()).statusCode()
          == 200;
    }
  }

  /// The procedures "If you have the private keys" and "Change the algorithm" of the manual.
  @Test
  void anRsaZoneOfKnotMovesInAndRollsToEcdsaWhileAResolverValidatesIt() throws Exception {
    String parent = create("example.");
    String zone = "rsa.example.";
    done("zone", "sign", parent, "--keys=1");
    Path anchor =
        Files.writeString(
            directory.resolve("anchor"),
            parent + " DNSKEY " + signing(parent).getKeys(0).getDnskey() + "\n");
    Files.createDirectories(directory.resolve("knot"));
    String keymgr = "keymgr -D knot/keys " + zone;
    String ksk = tool(keymgr + " generate algorithm=8 size=2048 ksk=yes").strip();
    String zsk = tool(keymgr + " generate algorithm=8 size=2048 ksk=no").strip();
    String ds = tool(keymgr + " ds").lines().findFirst().orElseThrow().replaceFirst(".* DS ", "");
    done("records", "put", zone, "2", "NS", "ns.example.");
    done("records", "put", zone, "2", "DS", ds);

    try (SecondaryServer knot = knot(zone, "manual: on\n    algorithm: rsasha256")) {
      CompletableFuture<Cli> follower = follow(zone, knot);
      await().atMost(TIMEOUT).until(() -> dig(first, "www." + zone).contains("RRSIG\tA 8"));
      try (Unbound resolver =
          Unbound.before(first, first, zone, anchor, directory.resolve("unbound"))) {
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> isValidated(resolver, "www." + zone));
        Cli signed =
            done(
                "zone",
                "sign",
                zone,
                "--ksk",
                file("knot/keys/keys/" + ksk + ".pem"),
                "--zsk",
                file("knot/keys/keys/" + zsk + ".pem"),
                "--validity=1m",
                "--propagation=0s",
                "--nxdomain");
        assertThat(signed.out()).containsIgnoringCase(ds).contains("take-over", "the SOA's expire");
        takeOver(zone, knot, follower);
        validateUntil(resolver, zone, it -> it.getStage() == SigningStage.SIGNING_STAGE_SIGNED);

        done("freeze", "--zone", parent, "--reason=test");
        done("zone", "roll", zone, "--algorithm=13");
        validateUntil(resolver, zone, it -> it.getProblem().contains("is frozen"));
        done("unfreeze", "--zone", parent, "--reason=test");

        assertThat(validateUntil(resolver, zone, it -> it.getKeysCount() == 2).getKeysList())
            .allMatch(key -> key.getAlgorithm() == 13);
        assertThat(run("zone", "unsign", zone, "--now").err()).contains("resolvers would reject");
        assertThat(resolver.log()).doesNotContain("validation failure");
      }
    }
  }

  @Test
  void theNodesPublishTheNewKeyOfAFollowedSigner() throws Exception {
    String zone = "followed.test.";
    try (SecondaryServer knot = knot(zone, "propagation-delay: 1")) {
      CompletableFuture<Cli> follower = follow(zone, knot);
      assertThat(done("zone", "sign", zone, "--shared").out()).contains(zone + " IN CDS ");
      List<String> before = dnskeys(signing(zone));

      tool("knotc -b -c knot/config zone-key-rollover %s zsk".formatted(zone));

      until(zone, it -> !before.containsAll(dnskeys(it)));
      takeOver(zone, knot, follower);
    }
  }

  private static List<String> dnskeys(Signing signing) {
    return signing.getKeysList().stream().map(ZoneKey::getDnskey).toList();
  }

  /// Knot as the primary and signer of `zone`.
  private SecondaryServer knot(String zone, String policy) throws Exception {
    Path text = Files.writeString(directory.resolve("knot.zone"), SHORT_TEXT.formatted(zone));
    int port = FreePorts.next();
    SecondaryServer knot =
        SecondaryServer.start(
            SecondaryServer.Kind.KNOT,
            directory.resolve("knot"),
            port,
            KNOT.formatted(policy, zone, text));
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() ->
            tool("dig +dnssec @127.0.0.1 -p %d %s SOA".formatted(port, zone)).contains("RRSIG"));
    return knot;
  }

  private static CompletableFuture<Cli> follow(String zone, SecondaryServer primary) {
    CompletableFuture<Cli> follower =
        CompletableFuture.supplyAsync(
            () -> run("zone", "follow", zone, "--from", address(primary)),
            Thread::startVirtualThread);
    await().atMost(TIMEOUT).until(() -> done("freezes").out().contains(zone));
    return follower;
  }

  private static void takeOver(
      String zone, SecondaryServer primary, CompletableFuture<Cli> follower) throws Exception {
    done("zone", "take-over", zone, "--from", address(primary));
    assertThat(follower.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).exitCode()).isZero();
  }

  private static String address(SecondaryServer server) {
    return "127.0.0.1:" + server.address().getPort();
  }

  private static Signing validateUntil(
      Unbound resolver, String zone, Predicate<Signing> condition) {
    return until(
        zone,
        signing -> {
          assertThat(List.of("www." + zone, "missing." + zone))
              .allMatch(it -> isValidated(resolver, it));
          return condition.test(signing);
        });
  }

  private static boolean isValidated(Unbound resolver, String name) {
    return ResolverClient.ask(resolver, name).getHeader().getFlag(Flags.AD);
  }

  private static Signing until(String zone, Predicate<Signing> condition) {
    return await()
        .atMost(Duration.ofMinutes(4))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .until(() -> signing(zone), condition);
  }

  private static Signing signing(String zone) {
    return client.signing().read(GetSigningRequest.newBuilder().setZone(zone).build()).getSigning();
  }

  private void assertNoFileHas(String zone, String tsig) throws Exception {
    done("backup", "save", file("backup"));
    Path exported = Path.of(done("zone", "export-keys", zone, file("out")).lines().getFirst());
    String key = Files.readString(exported).replaceFirst("(?s).*PrivateKey: (\\S*).*", "$1");
    Stream<Path> data = LiveDirectory.files(nodes.configs().getFirst().dataDirectory()).stream();
    for (Path file : Stream.concat(data, Stream.of(directory.resolve("backup"))).toList()) {
      String text = LiveDirectory.read(file).map(SigningKeysIT::latin).orElse("");
      for (String secret : List.of(key, tsig)) {
        assertThat(text.contains(latin(Base64.getDecoder().decode(secret))))
            .as("%s", file)
            .isFalse();
      }
    }
  }

  private static String latin(byte[] octets) {
    return new String(octets, StandardCharsets.ISO_8859_1);
  }

  private String create(String zone) throws Exception {
    Files.writeString(directory.resolve("zone"), TEXT.formatted(zone, "192.0.2.1"));
    done("zone", "import", file("zone"));
    return zone;
  }

  private Cli importSigned(String zone, String address, boolean freeze) throws Exception {
    Files.writeString(directory.resolve("zone"), TEXT.formatted(zone, address));
    tool("dnssec-signzone -q -z -S -3 - -o %s -f signed zone".formatted(zone));
    return done("zone", "import", file("signed"), "--freeze=" + freeze);
  }

  private void awaitValidated(String ksk, String zone, String name) throws Exception {
    String key = Files.readString(directory.resolve(ksk + ".key"));
    Files.writeString(
        directory.resolve("anchor"),
        "trust-anchors { %s static-key 257 3 13 \"%s\"; };\n"
            .formatted(zone, key.substring(key.indexOf("257 3 13") + 9).strip()));
    int port = first.getPort();
    String delv = "delv -a anchor +root=%s @127.0.0.1 -p %d %s".formatted(zone, port, name);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(tool(delv)).contains("; fully validated", "192.0.2.3"));
  }

  private String dig(InetSocketAddress node, String question) throws Exception {
    return tool("dig +dnssec +tries=6 @127.0.0.1 -p %d %s".formatted(node.getPort(), question));
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private String tool(String line) throws Exception {
    return Program.of(line.split(" ", -1)).in(directory).output();
  }

  private static Cli run(String... arguments) {
    return Cli.at(nodes.cluster().grpcAddresses(), arguments);
  }

  private static Cli done(String... arguments) {
    Cli run = run(arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }
}
