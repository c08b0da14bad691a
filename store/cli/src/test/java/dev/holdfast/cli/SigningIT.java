package dev.holdfast.cli;

import static dev.holdfast.cli.ResolverClient.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Rcode;

/// The life of a signed zone below a parent of the same store, while plans go live and leaders
/// fail. One unbound in front of a node and one in front of each secondary keep their caches
/// throughout, and `delv` validates from the top. None may ever reject an answer.
@Tag("long")
class SigningIT {

  private static final String PARENT = "example.";
  private static final String ZONE = "eu.example.";
  private static final String WWW = "www.eu.example.";
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final List<AutoCloseable> started = new ArrayList<>();
  private final List<Unbound> resolvers = new ArrayList<>();
  private Cluster cluster;
  private HoldfastClient client;
  private NodeProcess steady;
  private int turn;

  @TempDir private Path directory;

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : started.reversed()) {
      each.close();
    }
  }

  @Test
  void noResolverRejectsAZoneThatIsSignedRolledAndUnsigned() throws Exception {
    start();
    assertThat(run("zone", "sign", ZONE, "--validity=1m", "--propagation=0s", "--nsec3"))
        .contains("DS record for the parent. Publish it only after the next step");
    Signing first = until(it -> it.getKeys(0).getAtParent());
    await().atMost(TIMEOUT).until(this::allValidate);

    run("zone", "roll", ZONE);
    run("zone", "roll", ZONE, "--ksk");
    NodeProcess dead = kill();
    until(it -> it.getProblem().contains("node %s, which does not answer".formatted(dead.id())));
    dead.start();
    until(it -> !it.getDs().equals(first.getDs()));
    kill().start();
    Signing rolled = until(it -> it.getKeysCount() == 2);
    assertThat(rolled.getKeysList()).doesNotContainAnyElementsOf(first.getKeysList());
    await().atMost(TIMEOUT).until(this::allValidate);

    run("zone", "unsign", ZONE);
    until(it -> it.getStage() == SigningStage.SIGNING_STAGE_UNSIGNED);
    await().atMost(TIMEOUT).until(() -> delv().contains("unsigned answer"));
    until(_ -> true);

    for (Unbound resolver : resolvers) {
      assertThat(resolver.log()).doesNotContain("validation failure");
    }
  }

  private void start() throws Exception {
    Map<SecondaryServer.Kind, Integer> ports = new EnumMap<>(SecondaryServer.Kind.class);
    for (SecondaryServer.Kind kind : SecondaryServer.Kind.values()) {
      ports.put(kind, FreePorts.next());
    }
    String notify =
        ports.values().stream()
            .map(port -> "'%s=127.0.0.1:%d'".formatted(ZONE, port))
            .collect(Collectors.joining(", "));
    cluster =
        Cluster.start(
            ClusterOptions.small("signing")
                .withSetting("dns: {transfer_to: [127.0.0.0/8], notify: [%s]}".formatted(notify)));
    started.add(cluster);
    client = cluster.client("ada", ClientOptions.DEFAULT.withDeadline(TestTimeouts.WAIT));
    started.add(client);
    steady = cluster.nodes().stream().filter(node -> node != leader()).findFirst().orElseThrow();
    for (String apex : List.of(PARENT, ZONE)) {
      String text = "$ORIGIN %s\n$TTL 2\n@ SOA ns host 1 2 1 600 2\n@ NS ns\nns A 127.0.0.1\n";
      Path file = Files.writeString(directory.resolve(apex + "zone"), text.formatted(apex));
      run("zone", "import", file.toString());
    }
    run("records", "put", WWW, "2", "A", "192.0.2.1");
    run("records", "put", ZONE + "@" + PARENT, "2", "NS", "ns.example.");
    run("zone", "sign", PARENT, "--algorithm=15", "--keys=1");
    String key = signing(PARENT).getKeys(0).getDnskey();
    Path anchor = Files.writeString(directory.resolve("anchor"), "example. DNSKEY " + key + "\n");
    Files.writeString(
        directory.resolve("delv.conf"),
        "trust-anchors { example. static-key 257 3 15 \"%s\"; };\n".formatted(key.substring(9)));
    List<InetSocketAddress> nodes = cluster.nodes().stream().map(NodeProcess::dnsAddress).toList();
    List<InetSocketAddress> servers = new ArrayList<>(List.of(steady.dnsAddress()));
    for (Map.Entry<SecondaryServer.Kind, Integer> port : ports.entrySet()) {
      Path own = directory.resolve(port.getKey().toString());
      SecondaryServer server =
          SecondaryServer.start(port.getKey(), own, port.getValue(), ZONE, nodes);
      started.add(server);
      servers.add(server.address());
    }
    await().atMost(TIMEOUT).until(() -> !run("zone", "secondaries").matches("(?s).* for \\d+ s.*"));
    for (InetSocketAddress server : servers) {
      Path own = directory.resolve("unbound-" + server.getPort());
      resolvers.add(Unbound.before(steady.dnsAddress(), server, ZONE, anchor, own));
      started.add(resolvers.getLast());
    }
    for (Unbound resolver : resolvers) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(ask(resolver, WWW).getRcode()).as(resolver.log()).isZero());
    }
  }

  /// Kills a leader. The resolvers' own node stays, since they know no other one.
  private NodeProcess kill() {
    if (leader() == steady) {
      NodeProcess other = cluster.nodes().stream().filter(it -> it != steady).findAny().get();
      run("cluster", "transfer", other.id());
    }
    NodeProcess victim =
        await().atMost(Duration.ofMinutes(1)).until(this::leader, node -> node != steady);
    victim.kill();
    return victim;
  }

  private NodeProcess leader() {
    String id = client.cluster().status(StatusRequest.getDefaultInstance()).getLeaderId();
    return cluster.nodes().stream().filter(node -> node.id().equals(id)).findAny().orElse(steady);
  }

  /// Changes the zone and asks all resolvers, until its signing fits.
  private Signing until(Predicate<Signing> condition) {
    return await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(TestSize.choose(1500, 300)))
        .until(
            () -> {
              change(++turn);
              for (Unbound resolver : resolvers) {
                for (String name : List.of(WWW, "n%d.%s".formatted(turn - 1, ZONE))) {
                  assertThat(ask(resolver, name).getRcode())
                      .as("%s%n%s", name, resolver.log())
                      .isIn(Rcode.NOERROR, Rcode.NXDOMAIN);
                }
              }
              assertThat(delv()).containsAnyOf("fully validated", "unsigned answer");
              return signing(ZONE);
            },
            condition);
  }

  private void change(int number) throws IOException {
    if (number % 5 == 0) {
      run("plan", "rollback", WWW, "--leave-unfrozen", "--reason=test");
      return;
    }
    Path plans = Files.createDirectories(directory.resolve("plans"));
    Files.writeString(
        plans.resolve(ZONE + "yaml"),
        "n%d: {type: A, ttl: 2, value: 192.0.2.2}\nwww: {type: A, ttl: 2, value: 192.0.2.%d}\n"
            .formatted(number, 2 + number % 250));
    run("plan", "submit", plans.toString(), "--enact");
  }

  private boolean allValidate() {
    return resolvers.stream().allMatch(it -> ask(it, WWW).getHeader().getFlag(Flags.AD));
  }

  private String delv() throws IOException, InterruptedException {
    String port = Integer.toString(steady.dnsAddress().getPort());
    return Program.of("delv", "-a", "delv.conf", "+root=example.", "@127.0.0.1", "-p", port, WWW)
        .in(directory)
        .output();
  }

  private Signing signing(String zone) {
    GetSigningRequest request = GetSigningRequest.newBuilder().setZone(zone).build();
    return client.signing().read(request).getSigning();
  }

  private String run(String... arguments) {
    Cli run = Cli.at(cluster.grpcAddresses(), Cli.with(arguments, "--timeout", "60s"));
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run.out();
  }
}
