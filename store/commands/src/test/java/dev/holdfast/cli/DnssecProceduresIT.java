package dev.holdfast.cli;

import static dev.holdfast.v1.SigningStage.SIGNING_STAGE_SIGNED;
import static dev.holdfast.v1.SigningStage.SIGNING_STAGE_UNSIGNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.Node;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.KeyState;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.ZoneKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Carries out every procedure of the manual's DNSSEC pages with their commands and short times.
/// The procedures run at the same time, each in a zone of its own. A caching unbound is asked
/// throughout, and may neither reject an answer nor stop validating a zone that is still signed.
///
/// Knot is the registry of `test.`, and the other signer of the zones that move.
@Tag("long")
class DnssecProceduresIT {

  private static final String SIGN = "holdfast zone sign eu.example.";
  private static final String SIGNING = "holdfast zone signing eu.example.";
  private static final String NAME_THE_PARENT = SIGN + " --parent ADDRESS,ADDRESS";
  private static final String ROLL = "holdfast zone roll eu.example.";
  private static final String UNSIGN = "holdfast zone unsign eu.example.";
  private static final String UNSIGN_NOW = UNSIGN + " --now --override ID";
  private static final String COPIED = "copied.test.";

  /// Holds a rollover in its step, so that a slow test does not miss that step.
  private static final String HOLD = "--propagation 1h";

  private static final String SECONDARY =
      """
      remote:
        - id: node
          address: 127.0.0.1@%d
      zone:
        - domain: %s
          file: %s
          master: node
          acl: here
          zonefile-sync: -1
      """;

  @FunctionalInterface
  private interface Procedure {
    void run(ManualZone zone) throws Exception;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<AutoCloseable> started = new CopyOnWriteArrayList<>();

  /// The zones whose procedures have ended well. Their resolvers are still asked.
  private final List<ManualZone> finished = new CopyOnWriteArrayList<>();

  private final int secondaryPort = FreePorts.next();

  @TempDir private Path directory;

  private ManualPage page;
  private SigningNodes nodes;
  private ManualZone.Site site;

  /// The signed zone `inner.test.`, which is the parent of those with a parent in the cluster.
  private Future<ManualZone> inner;

  @BeforeEach
  void start() throws Exception {
    page =
        new ManualPage(
            "tasks/dnssec.md",
            "tasks/dnssec-keys.md",
            "tasks/dnssec-moves.md",
            "reference/dnssec.md");
    KnotSigner registry = keep(new KnotSigner("test.", directory.resolve("registry")));
    registry.generate(13, true);
    registry.generate(13, false);
    String text = "$TTL %d\ntest. SOA ns host 1 1 1 600 %<d\ntest. NS ns.invalid.\n";
    registry.start(
        Files.writeString(directory.resolve("test"), text.formatted(ManualZone.TTL)), false);
    Path anchor =
        Files.writeString(directory.resolve("anchor"), "test. DS " + registry.ds() + "\n");
    String secondary = "%s=127.0.0.1:%d".formatted(COPIED, secondaryPort);
    nodes = keep(SigningNodes.start(file -> file.with("dns.notify", secondary)));
    TestCluster cluster = nodes.cluster();
    HoldfastClient client = keep(cluster.client("ada"));
    site =
        new ManualZone.Site(
            page, cluster.grpcAddresses(), nodes.dnsAddresses(), client, registry, anchor);
  }

  @AfterEach
  void stop() throws Exception {
    threads.shutdownNow();
    threads.awaitTermination(1, TimeUnit.MINUTES);
    for (AutoCloseable each : started.reversed()) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T keep(T running) {
    started.add(running);
    return running;
  }

  @TestFactory
  List<DynamicTest> noProcedureMakesAResolverRejectTheZone() {
    inner = begin("inner.test.", this::sign);
    List<DynamicTest> tests = new ArrayList<>();
    tests.add(dynamicTest("a zone is signed", inner::get));
    tests.add(
        test("both keys are rolled, and the zone is unsigned", "life.test.", this::rollAndUnsign));
    tests.add(test("a wrong step gives SERVFAIL", "wrong.test.", this::takeWrongSteps));
    if (TestSize.isFull()) {
      tests.addAll(beginRarerProcedures());
    }
    return tests;
  }

  private List<DynamicTest> beginRarerProcedures() {
    return List.of(
        test("the first DS waits for all servers", COPIED, this::waitForServers),
        test("rollovers are cancelled", "cancel.test.", this::cancel),
        test("compromised keys are replaced", "stolen.test.", this::replaceCompromisedKeys),
        test("an operator answers for the parent", "by-hand.test.", this::confirmDs),
        test("the number of keys changes", "keys.test.", this::changeNumberOfKeys),
        test("the validity changes", "validity.test.", this::changeValidity),
        test("an RSA zone moves in, rolls to 13 and moves out", "rsa.test.", this::moveRsaZone),
        test("a zone moves in and out without keys", "shared.test.", this::moveWithoutKeys),
        test("it does so below a zone of the cluster", "shared.inner.test.", this::moveWithoutKeys),
        test("keys roll by themselves there", "auto.inner.test.", this::rollAutomatically),
        test("a DS without a key is deleted", "stale.inner.test.", this::deleteStaleDs),
        dynamicTest("the secret is replaced", this::replaceSecret),
        dynamicTest("a zone is signed again after the secret is lost", this::loseSecret),
        dynamicTest("the page has nothing else", this::checkThatNothingIsLeftOut));
  }

  private DynamicTest test(String title, String zone, Procedure procedure) {
    return dynamicTest(title, begin(zone, procedure)::get);
  }

  private Future<ManualZone> begin(String name, Procedure procedure) {
    return threads.submit(() -> {
      if (name.endsWith(".inner.test.")) {
        inner.get();
      }
      ManualZone zone = keep(new ManualZone(site, name, directory.resolve(name)));
      procedure.run(zone);
      zone.waitForTtl();
      finished.add(zone);
      return zone;
    });
  }

  /// `ManualEndToEnd` and `ConfigCommandsTest` run the two commands that create a cluster, and the
  /// secondary of this test is no BIND.
  private void checkThatNothingIsLeftOut() {
    assertThat(page.leftOut())
        .containsExactlyInAnyOrder("holdfast up", "holdfast config create", "rndc retransfer");
  }

  private void create(ManualZone zone) throws Exception {
    zone.prepare("zone", "import", zone.zoneFile().toString());
    for (InetSocketAddress node : site.nodes()) {
      zone.untilServedBy(node);
    }
    zone.serveAt(site.nodes());
  }

  private void sign(ManualZone zone) throws Exception {
    create(zone);
    page.begin("Sign", 6);
    page.begin("Keys and algorithms", 0);
    String ds = printedDs(zone.runAndCompare(SIGN));
    String dig = "dig @127.0.0.1 -p 7211 mail.eu.example. A +dnssec +noall +answer";
    zone.until("signatures", () -> zone.run(dig).contains("RRSIG"));
    zone.runAndCompare(dig);
    if (!zone.hasParentInCluster()) {
      zone.untilSigning("a problem", it -> it.getProblem().contains("servers are not known"));
      assertThat(zone.run(SIGNING).lines().toList().getLast()).startsWith("Problem:");
      zone.run(NAME_THE_PARENT);
    }
    submitFirstDs(zone, ds);
  }

  /// Steps 4 to 6 of the signing.
  private static void submitFirstDs(ManualZone zone, String ds) throws Exception {
    zone.untilStage(SIGNING_STAGE_SIGNED);
    if (!zone.hasParentInCluster()) {
      zone.submitDs(ds);
    }
    untilAtParent(zone);
    assertThat(zone.run(SIGNING)).containsPattern("SK +\\d+ +active +yes");
    zone.untilSecure();
  }

  private void waitForServers(ManualZone zone) throws Exception {
    create(zone);
    page.begin("What the first DS record waits for", 0);
    SecondaryServer secondary =
        keep(
            SecondaryServer.start(
                SecondaryServer.Kind.KNOT,
                zone.file("knot"),
                secondaryPort,
                SECONDARY.formatted(
                    site.nodes().getFirst().getPort(), COPIED, zone.zoneFile(1_000_000, 86_400))));
    zone.untilServedBy(secondary.address());
    zone.useServers(List.of(secondary.address()));
    reportToATarget(zone);

    String signed = zone.run(NAME_THE_PARENT);
    assertThat(signed).contains("external provider edge holds names");
    zone.run(SIGN + " --ignore-targets");
    zone.untilSigning("the wait", it -> it.getProblem().endsWith(":" + secondaryPort));
    zone.waitForTtl();
    assertThat(zone.run(SIGNING)).contains("Publish it only after", "secondary 127.0.0.1");
    assertThat(zone.run("holdfast zone secondaries")).contains(COPIED, "1000000");
    zone.let("knotc", "knotc -t 60 -c knot/config");
    zone.run("knotc zone-retransfer eu.example.");
    submitFirstDs(zone, printedDs(signed));
  }

  private static void reportToATarget(ManualZone zone) throws IOException {
    Path plans = Files.createDirectories(zone.file("plans"));
    Files.writeString(plans.resolve(zone.name() + "yaml"), "a: {type: A, value: 192.0.2.1}\n");
    String plan = find("[Pp]lan (\\d+)", zone.prepare("plan", "submit", plans.toString()));
    zone.prepare("target", "claim", "edge", "--plan", plan, "--for", "1h");
    zone.prepare("target", "report", "edge", "--plan", plan, "--all");
  }

  private void rollAndUnsign(ManualZone zone) throws Exception {
    sign(zone);
    page.begin("Names that do not exist", 0);
    untilMissingNameHas(zone, Rcode.NOERROR);
    zone.run(SIGN + " --nxdomain");
    untilMissingNameHas(zone, Rcode.NXDOMAIN);

    page.begin("Roll keys", 3);
    page.begin("Rollovers", 3);
    Signing first = zone.signing();
    zone.run(ROLL);
    untilKeyCount(zone, 2);
    zone.run(ROLL + " --ksk");
    submitNextDs(zone, first);
    assertThat(tags(untilKeyCount(zone, 2))).doesNotContainAnyElementsOf(tags(first));
    zone.run(SIGN, "--no-nxdomain");
    untilMissingNameHas(zone, Rcode.NOERROR);
    zone.waitForTtl();

    page.begin("Unsign", 3);
    page.begin("The end of signing", 0);
    zone.runAndCompare(UNSIGN);
    zone.client().allowInsecureAnswers();
    zone.submitDs();
    zone.untilStage(SIGNING_STAGE_UNSIGNED);
    zone.until("insecure answers", () -> !zone.client().isSecure());
  }

  private static void untilMissingNameHas(ManualZone zone, int code) {
    zone.until(
        Rcode.string(code), () -> zone.client().ask("x" + System.nanoTime()).getRcode() == code);
  }

  private void cancel(ManualZone zone) throws Exception {
    sign(zone);
    page.begin("Cancel a rollover", 0);
    Signing first = zone.signing();
    zone.run(SIGN, HOLD);
    zone.run(ROLL);
    zone.run(ROLL + " --cancel");
    assertThat(tags(zone.signing())).isEqualTo(tags(first));

    zone.run(SIGN, ManualZone.PROPAGATION);
    zone.run(ROLL);
    zone.run(ROLL + " --ksk");
    zone.untilSigning("both new keys", it -> count(it, KeyState.KEY_STATE_RETIRED) == 2);
    zone.run(SIGN, HOLD);
    submitNextDs(zone, first);
    zone.waitForTtl();
    zone.run(ROLL + " --cancel");
    zone.run(ROLL + " --ksk --cancel");
    zone.run(SIGN, ManualZone.PROPAGATION);
    zone.submitDs(printedDs(zone.run(SIGNING)));
    assertThat(tags(untilKeyCount(zone, 2))).isEqualTo(tags(first));
  }

  private void replaceCompromisedKeys(ManualZone zone) throws Exception {
    sign(zone);
    page.begin("Replace a compromised key", 3);
    Signing first = zone.signing();
    zone.run(ROLL + " --compromised");
    untilKeyCount(zone, 2);
    zone.run(ROLL + " --compromised", "--ksk");
    String next = submitNextDs(zone, first);
    assertThat(tags(untilKeyCount(zone, 2))).doesNotContainAnyElementsOf(tags(first));

    zone.submitDs(next, first.getDs());
    zone.untilSigning("a warning", it -> it.getWarningsCount() > 0);
    assertThat(zone.run(SIGNING)).contains("can forge answers");
    zone.submitDs(next);
  }

  private void confirmDs(ManualZone zone) throws Exception {
    create(zone);
    String ds = printedDs(zone.run(SIGN, "--algorithm 15", "--keys 1"));
    zone.untilStage(SIGNING_STAGE_SIGNED);
    zone.submitDs(ds);
    zone.untilSecure();

    page.begin("If the nodes cannot ask the parent", 0);
    page.begin("The TTL of the DS record", 0);
    String published = "holdfast zone confirm-ds eu.example. --published 24123 --ds-ttl 1d";
    String gone = "holdfast zone confirm-ds eu.example. --gone --ds-ttl 1d";
    Signing first = zone.signing();
    zone.run(ROLL + " --ksk");
    String next = submitNextDs(zone, first);
    assertThat(zone.run(SIGNING)).contains("counts as 2 days");
    assertThat(zone.attempt(gone).err()).contains("asks its parent for the DS of key");
    zone.let("24123", find("(\\d+)", next));
    zone.run(published);
    assertThat(untilKeyCount(zone, 1).getDs()).isEqualTo(next);
    zone.waitForTtl();

    zone.run(UNSIGN);
    zone.client().allowInsecureAnswers();
    zone.submitDs();
    zone.run(gone);
    zone.untilStage(SIGNING_STAGE_UNSIGNED);
  }

  /// The first attempt also changes the algorithm, and is cancelled when the parent has its DS.
  private void changeNumberOfKeys(ManualZone zone) throws Exception {
    create(zone);
    submitFirstDs(zone, printedDs(zone.run(NAME_THE_PARENT, "--algorithm 15", "--keys 1")));
    Signing first = zone.signing();
    zone.run(ROLL + " --algorithm 13");
    zone.untilSigning("another DS", it -> !it.getDs().equals(first.getDs()));
    zone.run(SIGN, HOLD);
    submitNextDs(zone, first);
    zone.waitForTtl();
    zone.submitDs(printedDs(zone.run(ROLL + " --cancel")));
    zone.run(SIGN, ManualZone.PROPAGATION);
    assertThat(tags(untilKeyCount(zone, 1))).isEqualTo(tags(first));

    zone.run(ROLL, "--keys 2");
    submitNextDs(zone, first);
    assertThat(tags(untilKeyCount(zone, 2))).doesNotContainAnyElementsOf(tags(first));
  }

  private void changeValidity(ManualZone zone) throws Exception {
    sign(zone);
    page.begin("Change the validity of signatures", 0);
    page.begin("Signatures and the SOA", 0);
    String longer = SIGN + " --validity 30d";
    zone.run(ROLL);
    zone.let("30d", "90s");
    zone.run(longer);
    zone.waitForTtl();
    zone.run(SIGN, "--validity 1m");
    untilKeyCount(zone, 2);

    zone.run(UNSIGN);
    assertThat(zone.run(longer)).contains(" is signed.");
    zone.untilStage(SIGNING_STAGE_SIGNED);
    zone.let("30d", "30d");
    assertThat(zone.runAndCompare(longer)).contains("Signatures last 30d0h");
    zone.run("holdfast zone set-soa eu.example. --expire 604800");
  }

  private void rollAutomatically(ManualZone zone) throws Exception {
    sign(zone);
    List<Integer> first = tags(zone.signing());
    zone.run(SIGN, "--zsk-lifetime 1s", "--ksk-lifetime 1s");
    zone.untilSigning("both rollovers", it -> it.getKeysCount() == 4);
    zone.run(SIGN, "--zsk-lifetime 0s", "--ksk-lifetime 0s");
    assertThat(tags(untilKeyCount(zone, 2))).doesNotContainAnyElementsOf(first);
    moveOutWithKeys(zone);
  }

  private void moveRsaZone(ManualZone zone) throws Exception {
    KnotSigner knot = keep(new KnotSigner(zone.name(), zone.file("old")));
    zone.let("ksk.private", knot.generate(8, true));
    zone.let("zsk.private", knot.generate(8, false));
    Future<String> follower = follow(zone, knot);

    page.begin("Move in with the private keys", 5);
    assertThat(zone.run(SIGN + " --ksk ksk.private --zsk zsk.private"))
        .containsIgnoringCase(knot.ds())
        .contains("secondaries get NSEC3", "take-over");
    zone.run(NAME_THE_PARENT);
    takeOver(zone, follower);
    zone.changeNameServers(site.nodes());
    knot.close();
    zone.untilStage(SIGNING_STAGE_SIGNED);

    page.begin("Change the algorithm", 5);
    Signing first = zone.signing();
    zone.run(ROLL + " --algorithm 13");
    submitNextDs(zone, first);
    assertThat(untilKeyCount(zone, 2).getKeysList()).allMatch(key -> key.getAlgorithm() == 13);
    moveOutWithKeys(zone);
  }

  /// Lets `knot` serve the zone under its own DS, and the nodes follow it.
  private Future<String> follow(ManualZone zone, KnotSigner knot) throws Exception {
    knot.start(zone.zoneFile(), true);
    zone.submitDs(knot.ds());
    zone.serveAt(List.of(knot.address()));
    zone.untilSecure();

    page.begin("Move a signed zone", 0);
    zone.let("PRIMARY", "127.0.0.1:" + knot.address().getPort());
    Future<String> follower =
        threads.submit(() -> zone.run("holdfast zone follow eu.example. --from PRIMARY"));
    untilAllNodesPublish(zone, KnotSigner.keys(knot.address(), zone.name()).getFirst());
    zone.until("the freeze", () -> zone.prepare("freezes").contains(" " + zone.name()));
    if (zone.hasParentInCluster()) {
      zone.useServers(Stream.concat(Stream.of(knot.address()), site.nodes().stream()).toList());
    }
    return follower;
  }

  private static void takeOver(ManualZone zone, Future<String> follower) throws Exception {
    zone.run("holdfast zone take-over eu.example. --from PRIMARY");
    zone.until("the end of 'zone follow'", follower::isDone);
    follower.get();
  }

  private void moveWithoutKeys(ManualZone zone) throws Exception {
    KnotSigner knot = keep(new KnotSigner(zone.name(), zone.file("old")));
    knot.generate(13, true);
    knot.generate(13, false);
    Future<String> follower = follow(zone, knot);

    page.begin("Move in without the private keys", 6);
    if (zone.hasParentInCluster()) {
      shareWithKeysOfBind(zone, knot);
    } else {
      String ds = printedDs(zone.run(SIGN + " --shared", "--no-nsec3"));
      zone.run(NAME_THE_PARENT);
      exchangeKeys(zone, knot, ownZsk(zone), ds);
    }
    zone.changeNameServers(site.nodes());
    takeOver(zone, follower);
    knot.close();
    zone.run(SIGN + " --alone");
    Signing alone = untilKeyCount(zone, 2);
    if (!zone.hasParentInCluster()) {
      zone.submitDs(alone.getDs());
    }
    zone.untilSigning(
        "one DS", it -> it.getParent().getAtAllServersList().equals(List.of(alone.getDs())));
    moveOutWithoutKeys(zone);
  }

  private void shareWithKeysOfBind(ManualZone zone, KnotSigner knot) throws Exception {
    assertThat(zone.attempt(SIGN + " --shared").err()).contains("resolvers would reject");
    String ksk = zone.run("dnssec-keygen -q -a 13 -f KSK eu.example.").strip();
    String zsk = zone.run("dnssec-keygen -q -a 13 eu.example.").strip();
    zone.let("NAME", ksk);
    String ds = printedDs(zone.run("dnssec-dsfromkey -2 NAME"));
    String key = find("DNSKEY 256 3 13 (.*)", Files.readString(zone.file(zsk + ".key")));
    exchangeKeys(zone, knot, "256 3 13 " + key.replace(" ", ""), ds);
    zone.let("ksk.private", zone.file(ksk + ".private"));
    zone.let("zsk.private", zone.file(zsk + ".private"));
    zone.run(SIGN + " --shared --ksk ksk.private --zsk zsk.private");
  }

  /// The zone-signing key of the nodes, as `dig` prints it.
  private String ownZsk(ManualZone zone) throws Exception {
    String key =
        zone.signing().getKeysList().stream()
            .filter(it -> it.getRole().equals("ZSK") && it.getState() == KeyState.KEY_STATE_ACTIVE)
            .findFirst()
            .orElseThrow()
            .getDnskey();
    untilAllNodesPublish(zone, key);
    assertThat(zone.run("dig @NODE eu.example. DNSKEY")).containsIgnoringWhitespaces(key);
    return key;
  }

  /// Publishes Holdfast's key at Knot, and the DS records of both signers. Returns Knot's id of the
  /// key after the TTLs.
  private String exchangeKeys(ManualZone zone, KnotSigner knot, String zsk, String ds)
      throws Exception {
    String id = knot.publish(zsk);
    zone.submitDs(ds, knot.ds());
    untilAllNodesPublish(zone, zsk);
    zone.waitForTtl();
    return id;
  }

  private void untilAllNodesPublish(ManualZone zone, String key) {
    for (InetSocketAddress node : site.nodes()) {
      zone.until("key " + key, () -> KnotSigner.keys(node, zone.name()).contains(key));
    }
  }

  private void moveOutWithKeys(ManualZone zone) throws Exception {
    page.begin("Move out with the private keys", 5);
    zone.run(SIGN + " --zsk-lifetime 0s --ksk-lifetime 0s");
    zone.let("keys/", zone.file("keys"));
    String files = zone.runAndCompare("holdfast zone export-keys eu.example. keys/");
    KnotSigner knot = keep(new KnotSigner(zone.name(), zone.file("new")));
    for (String file : files.lines().toList()) {
      knot.keymgr("import-bind " + file);
    }
    knot.start(export(zone), false);
    leaveTo(zone, knot);
  }

  private void moveOutWithoutKeys(ManualZone zone) throws Exception {
    page.begin("Move out without the private keys", 6);
    KnotSigner knot = keep(new KnotSigner(zone.name(), zone.file("new")));
    knot.generate(13, true);
    knot.generate(13, false);
    knot.start(export(zone), false);
    List<String> theirs = KnotSigner.keys(knot.address(), zone.name());
    List<String> records = theirs.stream().map(key -> zone.name() + " IN DNSKEY " + key).toList();
    zone.let("FILE", Files.write(zone.file("theirs"), records));
    String ds = printedDs(zone.run(SIGN + " --other-keys FILE"));
    untilAllNodesPublish(zone, theirs.getFirst());
    String id = exchangeKeys(zone, knot, ownZsk(zone), ds);
    leaveTo(zone, knot);
    zone.waitForTtl();
    zone.submitDs(knot.ds());
    knot.withdraw(id);
  }

  private static Path export(ManualZone zone) throws Exception {
    zone.let("exported.zone", zone.file("exported.zone"));
    zone.run("holdfast zone export eu.example. --file exported.zone");
    return zone.file("exported.zone");
  }

  /// The servers of a parent answer for its child as long as they have that zone.
  private void leaveTo(ManualZone zone, KnotSigner knot) throws Exception {
    List<InetSocketAddress> servers = new ArrayList<>(List.of(knot.address()));
    if (zone.hasParentInCluster()) {
      servers.addAll(site.nodes());
    }
    zone.changeNameServers(servers);

    // After the deletion the nodes send referrals. unbound takes one for an empty answer if it has
    // been configured to ask that server for the zone itself.
    zone.useServers(List.of(knot.address()));
    page.begin("Delete a zone that has moved out", 0);
    grant(zone, "signed-zone,zone-not-empty");
    zone.run("holdfast zone delete eu.example. --override ID");
  }

  private static void grant(ManualZone zone, String rules) throws Exception {
    String command =
        "holdfast override grant --rule %s --at eu.example. --for 1h --reason 'moved to another"
            + " signer'";
    zone.let("ID", find("Override (\\d+)", zone.run(command.formatted(rules))));
  }

  /// Shows that the resolver's client notices a step that comes too early. The DS stays in the
  /// cache for longer than the test runs, so the zone is repaired with the keys that it had.
  private void takeWrongSteps(ManualZone zone) throws Exception {
    create(zone);
    String ds = printedDs(zone.run(NAME_THE_PARENT));
    zone.untilStage(SIGNING_STAGE_SIGNED);
    site.registry().replace(zone.name(), Type.DS, 3600, List.of(ds));
    untilAtParent(zone);
    zone.untilSecure();
    zone.let("keys/", zone.file("keys"));
    List<String> files = zone.run("holdfast zone export-keys eu.example. keys/").lines().toList();

    page.begin("Changes that the store refuses", 0);
    zone.submitDs();
    assertThat(zone.attempt(UNSIGN + " --now").err()).contains("would reject");
    grant(zone, "signed-zone");
    zone.run(UNSIGN_NOW);
    untilServfail(zone);

    zone.submitDs(ds);
    zone.untilDespiteFailures("a refusal", () -> refusesNewKeys(zone));
    grant(zone, "signed-zone");
    zone.run(NAME_THE_PARENT, "--override ID");
    page.begin("When a zone is bogus", 0);
    zone.untilDespiteFailures(
        "a problem", () -> zone.run(SIGNING).contains("the parent's DS names none of their keys"));

    grant(zone, "signed-zone");
    zone.run(UNSIGN_NOW);
    zone.let("ksk.private", files.getFirst());
    zone.let("zsk.private", files.getLast());
    zone.run(NAME_THE_PARENT, "--ksk ksk.private", "--zsk zsk.private");
    untilRepaired(zone);
  }

  /// A parent that answers too late on a busy machine lets the command pass, which is then undone.
  private static boolean refusesNewKeys(ManualZone zone) throws Exception {
    Cli signing = zone.attempt(NAME_THE_PARENT);
    if (signing.exitCode() == 0) {
      grant(zone, "signed-zone");
      zone.run(UNSIGN_NOW);
    }
    return signing.err().contains("its parent's DS names key");
  }

  private void deleteStaleDs(ManualZone zone) throws Exception {
    create(zone);
    String override =
        zone.prepare(
            "override",
            "grant",
            "--rule=signed-zone",
            "--at",
            zone.name(),
            "--for=1h",
            "--reason=a");
    String id = find("Override (\\d+)", override);
    zone.prepare("records", "put", zone.name(), "10", "DS", site.registry().ds(), "--override", id);
    untilServfail(zone);
    zone.run("holdfast records delete eu.example. DS");
    untilRepaired(zone);
  }

  private void replaceSecret() throws Exception {
    page.begin("The secret", 3);
    ManualZone any = inner.get();
    String next = newSecret(any);
    for (Path file : nodes.secretFiles()) {
      Files.writeString(file, next + Files.readString(file));
    }
    String zones = any.prepare("zone", "list");
    for (ManualZone zone : finished) {
      if (zones.lines().anyMatch(line -> line.startsWith(zone.name()))
          && !zone.is(SIGNING_STAGE_UNSIGNED)) {
        Pattern entry = Pattern.compile("EncryptKeys.* " + Pattern.quote(zone.name()));
        zone.until("encryption", () -> entry.matcher(zone.run("holdfast audit")).find());
      }
    }
    writeSecret(next);
    any.waitForTtl();
    for (ManualZone zone : finished) {
      zone.assertNoFailure();
    }
  }

  /// This breaks all signed zones of the cluster, and so it comes last.
  private void loseSecret() throws Exception {
    ManualZone zone = inner.get();
    finished.stream().filter(other -> other != zone).forEach(ManualZone::close);
    writeSecret(newSecret(zone));
    // The client would give up if the restart took a minute.
    zone.client().close();
    // A running node still has the keys that it has decrypted.
    nodes.cluster().all().forEach(nodes.cluster()::stop);
    // The fixture would wait until the nodes are ready, which they are not without their secret.
    nodes.configs().forEach(config -> keep(Node.start(config)));
    zone.untilDespiteFailures(
        "the reason",
        () -> zone.attempt("dig @NODE eu.example. SOA +dnssec").out().contains("lacks secret"));
    zone.restartClient();
    untilServfail(zone);

    zone.submitDs();
    grant(zone, "signed-zone");
    zone.run(UNSIGN_NOW);
    untilRepaired(zone);
    submitFirstDs(zone, printedDs(zone.run(NAME_THE_PARENT)));
  }

  private static String newSecret(ManualZone zone) throws Exception {
    zone.run("openssl rand -hex 32 > cluster.secret");
    return Files.readString(zone.file("cluster.secret"));
  }

  private void writeSecret(String secret) throws IOException {
    for (Path file : nodes.secretFiles()) {
      Files.writeString(file, secret);
    }
  }

  private static void untilServfail(ManualZone zone) {
    zone.untilDespiteFailures(
        "SERVFAIL",
        () -> zone.client().failures().stream().anyMatch(it -> it.contains("SERVFAIL")));
  }

  /// Waits until a new client has had no failure for longer than any record is cached.
  private static void untilRepaired(ManualZone zone) {
    zone.untilDespiteFailures(
        "answers",
        () -> {
          if (!zone.client().failures().isEmpty()) {
            zone.restartClient();
          }
          return zone.client().rounds() > 3 * ManualZone.TTL;
        });
  }

  /// Waits until `zone signing` prints another DS than `before` had, and submits it in its place.
  private static String submitNextDs(ManualZone zone, Signing before) throws Exception {
    zone.untilSigning("another DS", it -> !it.getDs().equals(before.getDs()));
    String ds = printedDs(zone.run(SIGNING));
    zone.submitDs(ds);
    return ds;
  }

  private static void untilAtParent(ManualZone zone) {
    zone.untilSigning("the DS", it -> it.getParent().getAtAllServersList().contains(it.getDs()));
  }

  private static Signing untilKeyCount(ManualZone zone, int keys) {
    return zone.untilSigning(keys + " keys", it -> it.getKeysCount() == keys);
  }

  private static long count(Signing signing, KeyState state) {
    return signing.getKeysList().stream().filter(key -> key.getState() == state).count();
  }

  private static List<Integer> tags(Signing signing) {
    return signing.getKeysList().stream().map(ZoneKey::getTag).toList();
  }

  private static String printedDs(String output) {
    return find(" IN DS (.*)", output);
  }

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
    return found.group(1);
  }
}
