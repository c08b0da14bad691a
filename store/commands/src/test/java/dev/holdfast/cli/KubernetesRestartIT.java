package dev.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.server.Node;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `kubernetes.sh restart` gives a bad setting to one node only, and can roll out the repair.
///
/// The script, the commands and the nodes are real. In place of `kubectl`, a script passes its
/// arguments to this test. `.ci/try-kubernetes` does the same steps with a real API server.
@Tag("thorough")
class KubernetesRestartIT {

  private static final Path SCRIPT = Path.of("../../docs/deploy/kubernetes.sh").toAbsolutePath();

  @TempDir Path directory;

  private final Map<String, TestNodeFile> files = new ConcurrentHashMap<>();
  private final Map<String, Runnable> stops = new ConcurrentHashMap<>();
  private final List<String> restarted = new CopyOnWriteArrayList<>();
  private volatile UnaryOperator<TestNodeFile> settings;
  private volatile String listed = "n1\nn2\nn3\n";
  private TestCluster cluster;
  private HttpServer kubectl;

  @BeforeEach
  void start() throws IOException {
    for (TestNodeFile file : TestNodeFile.cluster(3)) {
      files.put(file.id(), file.with("data", directory.resolve(file.id())));
    }
    cluster = TestCluster.start(List.copyOf(files.values()));
    cluster.all().forEach(node -> stops.put(node.config().node(), () -> cluster.stop(node)));
    kubectl = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
    kubectl.start();
    Path program =
        Files.writeString(
            directory.resolve("kubectl"),
            """
            #!/bin/sh
            [ "$1" != apply ] || exec cat >/dev/null
            exec curl -s --noproxy '*' --fail-with-body -d "$*" http://127.0.0.1:%d/
            """
                .formatted(kubectl.getAddress().getPort()));
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  @AfterEach
  void stop() {
    kubectl.stop(0);
    stops.values().forEach(Runnable::run);
    cluster.close();
  }

  @Test
  void aBadSettingStopsAtTheFirstNodeAndTheRepairBeginsThere() throws Exception {
    holdfast("zone create eu.example. --name-server ns1.example.net.").succeeded();
    assertThat(holdfast("cluster may-stop n9 --wait 5m").err())
        .contains("n9 is not a member", "n1, n2, n3");

    settings = file -> file.with("listen.raft", "127.0.0.1:" + FreePorts.next());
    // A script that does not wait can give up before the first node if the machine stalls.
    Program.Result bad = patiently().until(() -> restart(0), _ -> !restarted.isEmpty());
    assertThat(restarted).as(bad.output()).hasSize(1);
    String faulty = restarted.getFirst();
    List<String> others =
        files.keySet().stream().filter(id -> !id.equals(faulty)).sorted().toList();
    assertThat(bad.exitCode()).isEqualTo(2);
    assertThat(bad.output()).contains("None of these nodes may stop: " + String.join(" ", others));
    change().succeeded();
    patiently().untilAsserted(() -> assertThatTheFaultyNodeIsNamed(faulty, others));

    restarted.clear();
    settings = file -> file;
    listed = String.join("\n", others) + "\n" + faulty;
    Program.Result repair = restart(300);
    assertThat(repair.exitCode()).as(repair.output()).isZero();
    assertThat(restarted).startsWith(faulty).containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  private void assertThatTheFaultyNodeIsNamed(String faulty, List<String> others) {
    Cli waited = holdfast("cluster may-stop --wait 1s " + others.getFirst());
    assertThat(waited.exitCode()).isEqualTo(1);
    assertThat(waited.err()).contains("Waiting.");
    assertThat(waited.lines())
        .containsExactlyInAnyOrder(
            "%s must not stop: a majority is 2, and the cluster can rely on only %s."
                .formatted(others.getFirst(), others.getLast()),
            "  %s has no leader.".formatted(faulty),
            "  %s is healthy.".formatted(others.getFirst()),
            "  %s is healthy.".formatted(others.getLast()));
    Cli any = holdfast("cluster may-stop --output json");
    assertThat(any.exitCode()).isEqualTo(1);
    assertThat(any.out())
        .containsIgnoringWhitespaces(
            "{\"mayStop\": false,",
            "{\"nodeId\": \"%s\", \"health\": \"DETACHED\", \"mayStop\": true,".formatted(faulty));
    try (HoldfastClient client = cluster.client("ada")) {
      assertThat(cluster.grpcAddresses())
          .map(client.cluster()::isReady)
          .containsExactlyInAnyOrder(false, true, true);
    }
  }

  private static ConditionFactory patiently() {
    return await().pollInSameThread().atMost(TestTimeouts.WAIT.multipliedBy(5));
  }

  private Program.Result restart(int waitSeconds) throws Exception {
    return Program.of(SCRIPT.toString(), "restart")
        .in(directory)
        .withVariables(
            Map.of(
                "PATH", directory + ":" + System.getenv("PATH"), "WAIT_SECONDS", "" + waitSeconds))
        .run();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Cli result = kubectl(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(result.exitCode() == 0 ? 200 : 500, 0);
      exchange.getResponseBody().write((result.out() + result.err()).getBytes(UTF_8));
    }
  }

  private Cli kubectl(String line) {
    String[] words = line.split(" ");
    return switch (words[0]) {
      case "get" -> new Cli(0, words[1].equals("statefulset") ? listed : "present", "");
      case "wait", "rollout" -> new Cli(0, "", "");
      case "exec" -> holdfast(line.split(" -- holdfast ")[1]);
      case "delete" -> replacePod(words[2].split("-")[1]);
      default -> new Cli(1, "", "unknown: kubectl " + line);
    };
  }

  /// The other nodes must take a change meanwhile. The returning node lacks that change, so it
  /// cannot win an election and hide its wrong port by leading.
  private Cli replacePod(String id) {
    restarted.add(id);
    stops.remove(id).run();
    Cli changed = change();
    stops.put(
        id,
        Node.start(settings.apply(files.get(id)).with("initialise", false).load(directory))::close);
    return changed;
  }

  private Cli change() {
    return holdfast("records put www.eu.example. 60 TXT " + UUID.randomUUID());
  }

  private Cli holdfast(String line) {
    return Cli.at(cluster.grpcAddresses(), line.split(" "));
  }
}
