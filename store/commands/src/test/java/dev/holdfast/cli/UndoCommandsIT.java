package dev.holdfast.cli;

import static dev.holdfast.cli.PlanRepository.hosts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.ListFreezesRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Goal: the commands of an incident do what they print, with a real node, planner, enactor and
/// backends.
@Tag("thorough")
class UndoCommandsIT {
  private static final String RIGHT = "192.0.2.1";
  private static final String WRONG = "192.0.2.66";
  private static final String TEN = "n0 n1 n2 n3 n4 n5 n6 n7 n8 n9";
  private static final AtomicInteger ZONES = new AtomicInteger();

  @AutoClose private static TestCluster cluster;

  private final String zone = "undo%d.example.".formatted(ZONES.incrementAndGet());
  private final String www = "www." + zone;
  private final ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<Integer, ServerSocket> backends = new HashMap<>();
  private final int backendPort = FreePorts.next();
  private PlanRepository files;

  /// The class has its own node, because its enactors take the plans of all zones.
  @BeforeAll
  static void startNode() {
    cluster = TestCluster.start();
  }

  @BeforeEach
  void createTheZone(@TempDir Path directory) throws IOException {
    Files.createDirectories(directory.resolve("zones"));
    files = new PlanRepository(directory);
    done("zone", "create", zone, "--name-server", "ns1.example.net.");
  }

  @AfterEach
  void stop() throws IOException {
    for (ServerSocket backend : backends.values()) {
      backend.close();
    }
    agents.shutdownNow();
    agents.close();
    endFreezes();
  }

  /// The commands `status` and `freezes` show the freezes of all zones.
  private static void endFreezes() {
    try (HoldfastClient client = cluster.client("ada")) {
      for (FreezeInForce freeze :
          client.freezes().list(ListFreezesRequest.getDefaultInstance()).toList()) {
        done("unfreeze", freeze.hasZone() ? "--zone=" + freeze.getZone() : freeze.getEndpoint());
      }
    }
  }

  @Test
  void aFreezeOfAZonesNameShowsThatItCoversOnlyTheApex() {
    assertThat(act("freeze", zone, "--reason", "an incident"))
        .contains("Warning: The freeze covers only the apex", "--zone");
    assertThat(act("freeze", www, "--reason", "an incident"))
        .contains("Warning: No record exists at " + www);
    assertThat(act("freeze", "--zone", zone, "--reason", "an incident")).doesNotContain("Warning");
    Cli refused = run("records", "put", www, "5", "A", RIGHT, "--dry-run");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err()).contains("was frozen by ada");
  }

  @Test
  void aPutOfALowerTtlKeepsTheFailOver() throws IOException {
    startWithPool();
    assertThat(act("records", "put", www, "2", "A", "127.0.0.2", "127.0.0.3"))
        .contains("TTL 5 -> 2", "failover continues");
    backends.get(2).close();
    awaitAnswer(www, "127.0.0.3");
  }

  @Test
  void aWriteThatKnowsOnlyRecordsWarnsOfTheEndOfAFailOver(@TempDir Path directory)
      throws IOException {
    startWithPool();
    String file = directory.resolve(zone + "zone").toString();
    done("zone", "export", zone, "--file", file);
    backends.get(2).close();
    awaitAnswer(www, "127.0.0.3");
    String warning = "failover ends at " + www;
    String[] put = {"records", "put", www, "5", "A", RIGHT};

    assertThat(run("zone", "import", file, "--dry-run").succeeded().err()).contains(warning);
    assertThat(
            List.of(
                run("zone", "import", file, "--fail-on-warnings"),
                run(Cli.with(put, "--fail-on-warnings"))))
        .allSatisfy(refused -> assertThat(refused.err()).contains(warning, "ends-failover"))
        .allMatch(refused -> refused.exitCode() == 1);
    assertThat(run(Cli.with(put, "--dry-run")).succeeded().err()).doesNotContain(warning);
    run(Cli.with(put, "--fail-on-warnings", "--static", "--dry-run")).succeeded();
    awaitAnswer(www, "127.0.0.3");
    try (HoldfastClient client = cluster.client("ada")) {
      assertThat(client.recordSets().put(www, 5, "A", RIGHT).getHeader().getRecordWarningsList())
          .extracting(it -> it.getCheck())
          .containsExactly("ends-failover");
    }
  }

  @Test
  void aStaticPutIsAConditionUntilThePoolIsBackOrHasLeftTheFiles() throws IOException {
    startWithPool();
    assertThat(act("records", "put", www, "5", "A", "127.0.0.2", "127.0.0.3", "--static"))
        .contains("Warning: Failover ends at " + www);
    awaitOutput("static, without failover", "conditions", "--zone", zone);
    assertThat(act("records", "give-back", www)).contains("The plan files decide again");
    backends.get(2).close();
    awaitAnswer(www, "127.0.0.3");

    done("records", "put", www, "5", "A", RIGHT);
    awaitOutput("static, without failover", "conditions", "--zone", zone);
    files.write(zone, hosts(1, "www"));
    awaitOutput("All names are normal.", "conditions", "--zone", zone);
  }

  @Test
  void theRepeatOfAPlanCanBeRolledBackAndItsValueStaysRejected() throws IOException {
    submit(hosts(1, "www")).succeeded();
    submit(hosts(66, "www")).succeeded();
    submit(hosts(66, "www")).succeeded();
    String plan = generation(www);

    assertThat(act("plan", "rollback", "--plan", plan))
        .contains("  - " + WRONG, "  + " + RIGHT, "are rejected at");
    awaitAnswer(www, RIGHT);
    assertThat(done("freezes")).containsPattern("ada +plans +rolled back");
    assertThat(done("status")).doesNotContain("Nothing changes or fails over");
    assertThat(act("unfreeze", www)).contains("Values stay rejected");
    Cli again = submit(hosts(66, "www"));
    assertThat(again.exitCode()).isOne();
    assertThat(again.out() + again.err()).contains("which ada has rolled back");
    assertThat(done("drift")).containsPattern(www + " +\\S+ +rolled back +" + plan);
    assertThat(done("status")).contains("A rollback has rejected values of plan " + plan);

    assertThat(act("records", "give-back", "--plan", plan)).contains("The rejection ends");
    submit(hosts(66, "www")).succeeded();
    awaitAnswer(www, WRONG);
    assertThat(run("records", "give-back", "--plan", plan, "--dry-run").exitCode()).isOne();
    assertThat(run("records", "give-back", "--plan", plan).exitCode()).isOne();
  }

  @Test
  void theDryRunOfAGiveBackExitsAsTheRealRunDoes() throws IOException {
    submit(hosts(1, "www db")).succeeded();
    submit(hosts(66, "www")).succeeded();
    done("plan", "rollback", www, "--reason", "wrong address");
    String[] both = {"records", "give-back", www, "db." + zone};

    done("records", "give-back", www, "--dry-run");
    Cli dry = run(Cli.with(both, "--dry-run"));
    Cli real = run(both);

    assertThat(dry.exitCode()).isEqualTo(real.exitCode()).isOne();
    assertThat(dry.err()).isEqualTo(real.err()).contains("db." + zone);
    assertThat(real.out()).startsWith("Gave 1 name back.");
  }

  @Test
  void theFreezeOfARollBackKeepsNoDeadBackendInTheAnswer() throws IOException {
    startWithPool();
    startBackend(4);
    startBackend(5);
    files.write(zone, pool(4, 5));
    awaitAnswer(www, "127.0.0.4", "127.0.0.5");
    backends.get(2).close();

    assertThat(done("plan", "rollback", www))
        .contains(
            "+ values: [127.0.0.2]; pools.main: {values: [{value: 127.0.0.2}, {value: 127.0.0.3}]}",
            "A freeze keeps all plans");
    awaitAnswer(www, "127.0.0.3");
    startBackend(2);
    awaitAnswer(www, "127.0.0.2", "127.0.0.3");
  }

  @Test
  void aRollBackToAFailOverChangesAndFreezesNothing() throws IOException {
    startWithPool();
    backends.get(2).close();
    awaitAnswer(www, "127.0.0.3");
    String failOver = generation(www);
    startBackend(2);
    awaitAnswer(www, "127.0.0.2", "127.0.0.3");

    assertThat(act("plan", "rollback", www, "--to", failOver))
        .contains("Nothing changes", "holdfast drain")
        .doesNotContain("are live as");
    assertThat(done("freezes")).contains("Nothing is frozen.");
    backends.get(2).close();
    awaitAnswer(www, "127.0.0.3");
  }

  @Test
  void aPlanThatIsRolledBackInItsFirstStageReachesNoOtherName() throws IOException {
    files.write(zone, hosts(1, TEN + " www"));
    startAgents();
    await().atMost(TestTimeouts.WAIT).until(() -> answering(RIGHT).size() == 10);
    awaitAnswer(www, RIGHT);
    done("rollout", "set", zone, "--stages", "5,100", "--wait", "1h", "--approval");
    files.write(zone, hosts(66, TEN) + hosts(1, "www"));
    String plan =
        generation(
            await()
                .atMost(TestTimeouts.WAIT)
                .until(() -> answering(WRONG), it -> it.size() == 1)
                .getFirst());

    assertThat(act("plan", "rollback", "--plan", plan))
        .containsPattern("are rejected at .* and 5 more")
        .contains("returns to its first stage");
    assertThat(run("plan", "diff", files.zones()).out())
        .contains("A of plan %s was rolled back".formatted(plan));

    // Without stages, nothing but the rejection holds the value back. The later edit shows that the
    // agents have had their turn.
    done("rollout", "set", zone, "--off");
    files.write(zone, hosts(66, TEN) + hosts(2, "www"));
    awaitAnswer(www, "192.0.2.2");
    assertThat(answering(RIGHT)).hasSize(10);

    assertThat(done("records", "give-back", "--plan", plan)).contains("Gave 10 names back.");
    await().atMost(TestTimeouts.WAIT).until(() -> answering(WRONG).size() == 10);
  }

  @Test
  void aRollBackOfOneTypeKeepsTheLaterEditOfAnother() {
    done("records", "put", www, "5", "A", RIGHT);
    done("records", "put", www, "5", "A", WRONG);
    done("records", "put", www, "5", "TXT", "token");

    assertThat(act("plan", "rollback", www, "--type", "A")).doesNotContain("TXT");
    awaitAnswer(www, RIGHT);
    assertThat(act("records", "delete", www, "TXT")).contains("  - \"token\"");
    assertThat(act("records", "put", www, "5", "CNAME", "www.example.net."))
        .contains("  - " + RIGHT, "  + www.example.net.");
    assertThat(run("plan", "rollback", www, "--type", "AAA").exitCode()).isEqualTo(2);
  }

  /// Runs a command after its dry run, and checks that both print the same effect.
  private String act(String... arguments) {
    List<String> preview = done(Cli.with(arguments, "--dry-run")).lines().toList();
    String out = done(arguments);
    assertThat(out.lines().skip(1))
        .containsExactlyElementsOf(preview.subList(0, preview.size() - 1));
    return out;
  }

  private Cli submit(String entries) throws IOException {
    return run("plan", "submit", files.write(zone, entries).zones(), "--enact");
  }

  private String generation(String name) {
    try (HoldfastClient client = cluster.client("ada")) {
      return String.valueOf(client.recordSets().find(name).orElseThrow().getGeneration());
    }
  }

  private String pool(int first, int second) {
    return """
    www:
      type: A
      ttl: 5
      value: 127.0.0.%d
      dynamic: {pools: {main: {values: [{value: 127.0.0.%d}, {value: 127.0.0.%d}]}}, rules: [{pool: main}]}
      octodns: {healthcheck: {protocol: TCP, port: %d}}
      holdfast: {interval: 500ms, rise: 1}
    """
        .formatted(first, first, second, backendPort);
  }

  private void startWithPool() throws IOException {
    startBackend(2);
    startBackend(3);
    files.write(zone, pool(2, 3));
    startAgents();
    awaitAnswer(www, "127.0.0.2", "127.0.0.3");
  }

  private void startBackend(int last) throws IOException {
    ServerSocket backend = new ServerSocket();
    backends.put(last, backend);
    backend.setReuseAddress(true);
    backend.bind(new InetSocketAddress("127.0.0." + last, backendPort));
    agents.execute(() -> {
      try {
        while (true) {
          backend.accept().close();
        }
      } catch (IOException _) {
        // The test has switched the backend off.
      }
    });
  }

  private void startAgents() {
    agents.execute(TestAgents.enactor(cluster));
    agents.execute(TestAgents.planner(cluster, files));
  }

  private List<String> answering(String address) {
    return Stream.of(TEN.split(" "))
        .map(label -> label + "." + zone)
        .filter(name -> answer(name).contains(address))
        .toList();
  }

  private List<String> answer(String name) {
    SimpleResolver node =
        new SimpleResolver(
            new InetSocketAddress("127.0.0.1", cluster.leader().config().self().dns().port()));
    node.setTCP(true);
    node.setTimeout(TestTimeouts.WAIT);
    try {
      return node
          .send(
              Message.newQuery(Record.newRecord(Name.fromConstantString(name), Type.A, DClass.IN)))
          .getSection(Section.ANSWER)
          .stream()
          .map(Record::rdataToString)
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void awaitAnswer(String name, String... addresses) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(answer(name)).containsExactlyInAnyOrder(addresses));
  }

  private void awaitOutput(String text, String... arguments) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(done(arguments)).contains(text));
  }

  private static Cli run(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), Cli.with(arguments, "--timeout", "2m"));
  }

  private static String done(String... arguments) {
    return run(arguments).succeeded().out();
  }
}
