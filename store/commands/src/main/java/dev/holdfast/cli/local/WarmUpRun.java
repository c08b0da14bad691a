package dev.holdfast.cli.local;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.enactor.StoredPlans;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.Mix;
import dev.holdfast.cli.load.Publisher;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.file.FileTrees;
import dev.holdfast.process.Program;
import dev.holdfast.server.Node;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.WatchPlansRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Starts and stops nodes once, as `up` and its processes do, so that a JVM that records this run
/// sees the classes they load. Two further JVMs record only the classes of commands, and only those
/// of nodes. All nodes have their data in a temporary directory.
public final class WarmUpRun {

  private static final String CALLER = "planner";

  /// The number of ports of a node.
  private static final int PORTS = 4;

  private static final Mix MIX = Mix.parse("write=6,read=2,local-read=2");
  private static final int PLANS = 20;

  /// The launcher expects the records of the other JVMs in this directory.
  private static final Path RECORDS = Path.of(System.getProperty("java.io.tmpdir"));

  private WarmUpRun() {}

  /// @param load how long three nodes are put under load as well; without one, one node starts
  public static void run(Optional<Duration> load) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("holdfast-rehearsal-");
    try {
      runNodeHere(directory.resolve("here"));
      recordNodes(directory.resolve("apart"), load);
    } finally {
      FileTrees.delete(directory);
    }
  }

  private static void runNodeHere(Path directory) throws IOException, InterruptedException {
    List<Integer> ports = freePorts(PORTS);
    try (Node _ = Node.start(NodeConfig.load(writeConfigs(directory, ports).getFirst()))) {
      String server = "127.0.0.1:" + ports.getFirst();
      play(directory, server);
      recordCommands(directory, server);
    }
  }

  private static void recordNodes(Path directory, Optional<Duration> load)
      throws IOException, InterruptedException {
    List<Integer> ports = freePorts(PORTS * (load.isPresent() ? Ports.NODES : 1));
    try (RecordedNodes nodes =
        new RecordedNodes(
            writeConfigs(directory, ports),
            RECORDS.resolve("node.aot.seen"),
            directory.resolve("log"))) {
      nodes.awaitStart(ports.getFirst());
      String server = "127.0.0.1:" + ports.getFirst();
      play(directory, server);
      if (load.isPresent()) {
        putUnderLoad(directory, server, load.get());
      }
      nodes.finish();
    }
  }

  /// Creates `directory` with the certificates, and with the configuration file of each node.
  private static List<Path> writeConfigs(Path directory, List<Integer> ports) throws IOException {
    Files.createDirectory(directory);
    new CertificateSetup(new LocalCertificates(directory.resolve("certs"))).prepare();
    List<Path> files = new ArrayList<>();
    for (int node = 1; node <= ports.size() / PORTS; node++) {
      Path file = directory.resolve("node-%d.yaml".formatted(node));
      files.add(Files.writeString(file, config(node, ports)));
    }
    return files;
  }

  private static void play(Path directory, String server) throws IOException, InterruptedException {
    Path plans = Files.createDirectory(directory.resolve("plans"));
    DataDirectorySetup.copyExample(
        DataDirectorySetup.PLAN_FILE, plans.resolve(DataDirectorySetup.PLAN_FILE));
    Path zone = directory.resolve(DataDirectorySetup.ZONE_FILE);
    DataDirectorySetup.copyExample(DataDirectorySetup.ZONE_FILE, zone);
    Credentials operator = credentials(directory, LocalCertificates.OPERATOR);
    try (FirstStart first = new FirstStart(List.of(server), operator)) {
      first.establishRoles();
      first.importExample(zone);
    }
    try (HoldfastClient client =
        HoldfastClient.connect(
            List.of(server),
            ClientOptions.DEFAULT
                .withCaller(CALLER)
                .withCredentials(credentials(directory, LocalCertificates.OPERATOR)))) {
      client.cluster().reports(StatusRequest.getDefaultInstance());
      client.plans().watch(WatchPlansRequest.newBuilder().setCurrentFirst(true).build()).close();
      HealthChecks checks = new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT);
      try (PlannerLoop planner =
          new PlannerLoop(client, CALLER, plans, Duration.ZERO, Duration.ZERO, checks)) {
        planner.runOnce();
        planner.runOnce();
      }
      new EnactorPass(new StoredPlans(client), EnactorOptions.DEFAULT, StepHook.FREE).run(0);
    }
  }

  /// Runs typical commands in another JVM, which records the classes that they load. The launcher
  /// builds an AOT cache from that record.
  private static void recordCommands(Path directory, String server)
      throws IOException, InterruptedException {
    Path home = Path.of(System.getProperty("holdfast.home"));
    LocalCertificates certificates = new LocalCertificates(directory.resolve("certs"));
    TlsFiles.Own own = certificates.of(LocalCertificates.OPERATOR).own().orElseThrow();
    Map<String, String> variables =
        Map.of(
            "HOLDFAST_SERVERS",
            server,
            "HOLDFAST_CA_FILE",
            certificates.ca().toString(),
            "HOLDFAST_CERT_FILE",
            own.certificate().toString(),
            "HOLDFAST_KEY_FILE",
            own.key().toString(),
            "HOLDFAST_JAVA_OPTIONS",
            "-XX:AOTMode=record -XX:AOTConfiguration=commands.aot.seen");
    Program.of(home.resolve("bin/holdfast").toString(), "warm-up", "--commands")
        .in(RECORDS)
        .withVariables(variables)
        .discardOutput()
        .run();
  }

  private static Credentials credentials(Path directory, String name) {
    return Credentials.of(new LocalCertificates(directory.resolve("certs")).of(name));
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> open = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        open.add(new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")));
      }
      return open.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : open) {
        socket.close();
      }
    }
  }

  private static String config(int node, List<Integer> ports) {
    StringBuilder config = new StringBuilder();
    boolean alone = ports.size() == PORTS;
    config.append(
        """
        cluster: local
        node: node-%1$d
        data: data-%1$d
        initialise: true
        tls: {certificate: certs/node-%1$d.crt, key: certs/node-%1$d.key, ca: certs/ca.crt}
        replication: {election_timeout_min: %2$s, election_timeout_max: %3$s, free_space_min: 1MiB}
        members:
        """
            .formatted(node, alone ? "100ms" : "2s", alone ? "200ms" : "4s"));
    for (int member = 1; member <= ports.size() / PORTS; member++) {
      config.append(
          "  - {id: node-%d, grpc: '127.0.0.1:%d', dns: '127.0.0.1:%d', http: '127.0.0.1:%d', raft: '127.0.0.1:%d'}\n"
              .formatted(
                  member,
                  ports.get(PORTS * member - 4),
                  ports.get(PORTS * member - 3),
                  ports.get(PORTS * member - 2),
                  ports.get(PORTS * member - 1)));
    }
    return config.toString();
  }

  /// Puts load on the nodes, so that the JVM also records which code runs most often. Nodes that
  /// use the resulting cache compile that code at once.
  private static void putUnderLoad(Path directory, String server, Duration time)
      throws IOException, InterruptedException {
    Credentials credentials = credentials(directory, LocalCertificates.OPERATOR);
    HoldfastClient client =
        HoldfastClient.connect(
            List.of(server),
            ClientOptions.DEFAULT.withCaller("drill").withCredentials(credentials));
    LoadOptions load = LoadOptions.DEFAULT.withMix(MIX).lasting(Duration.ZERO, time.dividedBy(2));
    try (Target target = new HoldfastTarget(List.of(client))) {
      target.prepare(new Values(load.valueBytes()), load.keys());
      Load.run(target, load);
      // Above, hundreds of writes share a log entry. Single writes exercise the code for each
      // entry.
      Load.run(target, load.withInFlight(1));
      Publisher publisher = new Publisher(client);
      for (int version = 0; version < PLANS; version++) {
        publisher.publish(load.keys(), version);
        publisher.cleanUp();
      }
      WarmUpPools.run(client, Files.createDirectory(directory.resolve("pools")), time);
    }
  }
}
