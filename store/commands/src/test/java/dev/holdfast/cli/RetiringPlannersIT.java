package dev.holdfast.cli;

import static dev.holdfast.cli.PlanRepository.hosts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.InspectEndpointsRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: with real planners and an enactor, the store retires the names that have left the files,
/// and no others.
///
/// To show that a name stays, each test waits for the retirement of another name that became due no
/// earlier.
@Tag("thorough")
class RetiringPlannersIT {
  private static final String APPS = hosts(1, "app1 app2 app3 app4 app5 app6 app7 app8 app9");
  private static final AtomicInteger TESTS = new AtomicInteger();

  @AutoClose private static TestCluster shared;

  private final int number = TESTS.incrementAndGet();
  private final String zone = "eu%d.example.".formatted(number);
  @AutoClose private TestCluster restored;
  private ExecutorService agents;
  private TestCluster cluster;
  private PlanRepository dns;
  @TempDir Path directory;

  @BeforeAll
  static void startNode() {
    shared = TestCluster.start(TestNodeFile.single().with("dns.local_updates", true));
  }

  @BeforeEach
  void createTheZone() throws Exception {
    use(shared);
    createZone(zone, "ns1.example.net.");
    // A planner has the name of its repository, and the store remembers its source by that name.
    dns = PlanRepository.init(directory.resolve("dns" + number));
  }

  @AfterEach
  void stopAgents() {
    agents.shutdownNow();
    agents.close();
  }

  @Test
  void theReviewAnnouncesExactlyTheDeletionsOfTheMerge() throws Exception {
    done(
        "plan",
        "submit",
        Files.writeString(directory.resolve(zone + "yaml"), hosts(1, "a b c")).toString(),
        "--enact");
    dns.write(zone, hosts(1, "www api promo")).commit("Add the shop");
    PlanRepository site = dns.cloneAs("site");
    startPlanner(site);
    awaitAddress("promo", "192.0.2.1");

    dns.write(zone, hosts(30, "www") + hosts(1, "api"));
    assertThat(done("plan", "diff", dns.zones()))
        .contains(
            "promo.%s  has left the files; it would be deleted after 1 s".formatted(zone),
            "They lack 1 live name, of which 1 would be deleted")
        .doesNotContain("not newer", "not certain");
    dns.commit("End the promotion");
    site.git("pull", "-q");
    awaitAddress("promo", "");
    assertThat(Stream.of("a", "b", "c").map(this::address)).containsOnly("192.0.2.1");
    // A submission computes the same version as the planner.
    assertThat(done("plan", "submit", dns.zones(), "--source", sourceOf("www")))
        .contains("nothing was submitted");
  }

  @Test
  void aRestoredStoreKeepsTheNamesOfATeamWhosePlannerIsAbsent() throws Exception {
    startPlanner(dns.write(zone, APPS + hosts(1, "unused")));
    startPlanner(PlanRepository.init(directory.resolve("shop")).write(zone, hosts(7, "cart pay")));
    awaitAddress("unused", "192.0.2.1");
    awaitAddress("pay", "192.0.2.7");
    String backup = directory.resolve("store.backup").toString();
    done("backup", "save", backup);
    stopAgents();

    TestNodeFile file =
        TestNodeFile.single()
            .with("cluster", "two")
            .with("initialise", false)
            .with("data", directory.resolve("restored"));
    Cli.run("backup", "restore", backup, "--config", file.write(directory).toString()).succeeded();
    restored = TestCluster.start(file);
    use(restored);
    awaitAddress("unused", "192.0.2.1");
    startPlanner(dns.write(zone, APPS));
    awaitAddress("unused", "");
    assertThat(Stream.of("cart", "pay").map(this::address)).containsOnly("192.0.2.7");
  }

  @Test
  void thePermissionLetsScriptsDeleteOnlyNamesThatAreInNoFiles() throws Exception {
    startPlanner(dns.write(zone, APPS + hosts(1, "www api")));
    awaitAddress("www", "192.0.2.1");
    done("records", "put", "job." + zone, "5", "A", "192.0.2.9");
    awaitAddress("job", "192.0.2.9");

    assertThat(run("records", "delete", "www." + zone).err())
        .contains("is not known to have left the plan files");
    assertThat(deleteByUpdate("api")).isEqualTo(Rcode.REFUSED);
    assertThat(deleteByUpdate("job")).isEqualTo(Rcode.NOERROR);
    awaitAddress("job", "");
    assertThat(Stream.of("www", "api").map(this::address)).containsOnly("192.0.2.1");
  }

  @Test
  void theHostsOfMailServicesAndOtherZonesStay() throws Exception {
    String kept =
        APPS
            + mx("mail")
            + "_sip._tcp: {type: SRV, value: {priority: 10, weight: 10, port: 5060, target: sip.%s}}\n"
                .formatted(zone);
    startPlanner(dns.write(zone, kept + hosts(1, "mail sip ns unused")));
    awaitAddress("unused", "192.0.2.1");
    createZone("us.example.", "ns." + zone);

    dns.write(zone, kept);
    awaitAddress("unused", "");
    assertThat(Stream.of("mail", "sip", "ns").map(this::address)).containsOnly("192.0.2.1");
    assertThat(done("plan", "diff", dns.zones()))
        .contains(
            "is the target of a live MX", "They lack 3 live names, of which 0 would be deleted");
  }

  @Test
  void aDeletionWaitsForThePlanThatAGuardHolds() throws Exception {
    String unguarded = "lab." + zone;
    createZone(unguarded, "ns1.example.net.");
    dns.write(unguarded, APPS + hosts(1, "unused"));
    startPlanner(
        dns.write(zone, APPS + mx("mail") + hosts(25, "mail") + hosts(7, "shop cart pay search")));
    awaitAddress("shop", "192.0.2.7");
    awaitAddress("unused.lab", "192.0.2.1");
    done("guards", "set", zone, "--max-endpoints-changed", "10%/1h");

    dns.write(zone, APPS + mx("mx") + hosts(25, "mx") + hosts(8, "* cart pay search"));
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> run("drift", zone).out().contains("max-endpoints-changed"));
    dns.write(unguarded, APPS);
    awaitAddress("unused.lab", "");
    assertThat(address("shop")).isEqualTo("192.0.2.7");
    assertThat(address("mail")).isEqualTo("192.0.2.25");
    assertThat(run("plan", "diff", dns.zones()).out()).contains("of which 2 would be deleted");

    done("guards", "set", zone, "--clear");
    awaitAddress("shop", "192.0.2.8");
    awaitAddress("mail", "192.0.2.8");
  }

  private String mx(String host) {
    return "'': {type: MX, value: {preference: 10, exchange: %s.%s}}\n".formatted(host, zone);
  }

  private String sourceOf(String label) {
    try (HoldfastClient client = cluster.client("ada")) {
      var request = InspectEndpointsRequest.newBuilder().addNames(label + "." + zone);
      return client.planners().inspect(request.build()).getEndpoints(0).getSource();
    }
  }

  private void createZone(String name, String server) {
    done("zone", "create", name, "--name-server", server);
    done("retire", "allow", name, "--delay", "1s", "--budget", "10/1d");
  }

  /// Starts an enactor for `next`, which gets all further commands and planners.
  private void use(TestCluster next) {
    cluster = next;
    agents = Executors.newVirtualThreadPerTaskExecutor();
    agents.execute(TestAgents.enactor(cluster));
  }

  private void startPlanner(PlanRepository files) {
    agents.execute(TestAgents.planner(cluster, files));
  }

  private int deleteByUpdate(String label) {
    Update update = new Update(Name.fromConstantString(zone));
    update.delete(Name.fromConstantString(label + "." + zone), Type.A);
    return send(update).getRcode();
  }

  /// The result is empty for a name that does not exist.
  private String address(String label) {
    Message answer =
        send(
            Message.newQuery(
                Record.newRecord(Name.fromConstantString(label + "." + zone), Type.A, DClass.IN)));
    return answer.getRcode() == Rcode.NXDOMAIN
        ? ""
        : answer.getSection(Section.ANSWER).stream()
            .map(Record::rdataToString)
            .findFirst()
            .orElse(Rcode.string(answer.getRcode()));
  }

  private Message send(Message request) {
    SimpleResolver node =
        new SimpleResolver(
            new InetSocketAddress("127.0.0.1", cluster.leader().config().self().dns().port()));
    node.setTCP(true);
    node.setTimeout(TestTimeouts.WAIT);
    try {
      return node.send(request);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void awaitAddress(String label, String expected) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(address(label)).as(label).isEqualTo(expected));
  }

  private Cli run(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), Cli.with(arguments, "--timeout", "1m"));
  }

  private String done(String... arguments) {
    return run(arguments).succeeded().out();
  }
}
