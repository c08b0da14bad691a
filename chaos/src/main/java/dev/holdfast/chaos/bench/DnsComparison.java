package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.TemporaryFolder;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.testing.dns.ZoneFileServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/// Compares how fast one thread of a node and of other name servers answers over UDP.
///
/// All servers hold the same zone and share one processor, on which only the measured one has work;
/// the client has the other. Each round measures all servers one after the other, so that other
/// load of the machine changes the ratios little.
public final class DnsComparison {

  private static final int QUERIES = 1 << 17;
  private static final int IN_FLIGHT = 128;
  private static final Duration AFTER_START = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// With a second thread, which is idle until there is a second client: the kernel gives all
  /// datagrams of a socket to the same thread.
  private static final ClusterOptions NODE =
      ClusterOptions.asDistributed("dns")
          .withNodes("a")
          .withSetting("dns: {threads: 2, transfer_to: [127.0.0.0/8]}");

  private static final int CLIENTS = 8;
  private static final Executor THREADS =
      command -> Thread.ofPlatform().daemon().name("dns-client").start(command);

  private final Options options;
  private final PrintWriter progress;
  private final byte[][] queries;
  private final DnsTable table;

  /// @param peers the servers to compare with; those that are not installed are left out
  /// @param endpoints names in the zone, each with two A records
  /// @param warmUp how long the node answers before the first round
  /// @param measured how long each server is measured in a round
  /// @param tcp whether to measure one TCP connection instead of UDP
  public record Options(
      List<NameServer> peers,
      int endpoints,
      int rounds,
      Duration warmUp,
      Duration measured,
      boolean tcp,
      Optional<Integer> signedWith) {}

  private DnsComparison(Options options, PrintWriter progress) {
    this.options = options;
    this.progress = progress;
    this.table = new DnsTable(options.tcp());
    this.queries = queries(options.endpoints(), options.signedWith().isPresent());
  }

  /// Starts the servers, measures them, and stops them.
  ///
  /// @param progress receives each figure when it is measured
  public static DnsTable run(Options options, PrintWriter progress)
      throws IOException, InterruptedException {
    DnsComparison comparison = new DnsComparison(options, progress);
    comparison.run();
    return comparison.table;
  }

  private static byte[][] queries(int endpoints, boolean dnssecOk) {
    Random random = new Random(1);
    byte[][] queries = new byte[Math.max(QUERIES, endpoints)][];
    for (int i = 0; i < queries.length; i++) {
      String owner = ZoneGenerator.owner(random.nextInt(endpoints));
      queries[i] = Query.forAddress(owner + "." + LargeZone.APEX, dnssecOk);
    }
    return queries;
  }

  private void run() throws IOException, InterruptedException {
    LargeZone zone = LargeZone.generate(options.endpoints(), 1);
    Map<NameServer, ZoneFileServer> peers = new LinkedHashMap<>();
    TemporaryFolder folder = TemporaryFolder.create("holdfast-dns-");
    try (Cluster cluster = Cluster.start(NODE);
        HoldfastClient client = cluster.client("dns")) {
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      SignedLoad signed =
          new SignedLoad(cluster.nodes().getFirst().dnsAddress(), options.endpoints());
      String text = zoneText(signed, client);
      for (NameServer peer : options.peers()) {
        if (peer == NameServer.GDNSD && options.signedWith().isPresent()) {
          log("gdnsd has no DNSSEC and is left out");
        } else if (peer.isInstalled()) {
          peers.put(peer, start(peer, folder, text));
        } else {
          log("%s is not installed and is left out".formatted(peer));
        }
      }
      Processors.bind(ProcessHandle.current().pid(), Integer.toString(Processors.CLIENT));
      compare(cluster, peers);
      if (options.signedWith().isPresent()) {
        firstAnswers(cluster, client, signed);
      } else if (!options.tcp()) {
        afterStart(cluster);
        withBothProcessors(cluster, steps);
      }
    } finally {
      peers.values().forEach(ZoneFileServer::close);
      folder.delete();
    }
  }

  /// The zone for other servers; a signed one as the node has signed it.
  private String zoneText(SignedLoad signed, HoldfastClient client)
      throws IOException, InterruptedException {
    if (options.signedWith().isPresent()) {
      return signed.sign(client, options.signedWith().get());
    }
    StringBuilder text = new StringBuilder();
    new ZoneGenerator(LargeZone.APEX, options.endpoints(), LargeZone.ADDRESSES_PER_FAMILY, 1)
        .write(text);
    return text.toString();
  }

  /// Changes all endpoints in each round, so that every answer needs a new signature.
  private void firstAnswers(Cluster cluster, HoldfastClient client, SignedLoad signed)
      throws IOException, InterruptedException {
    log("measuring first answers");
    LargeZoneSteps steps = new LargeZoneSteps(client);
    Processors.bind(ProcessHandle.current().pid(), "0-1");
    int version = 1;
    for (int round = 1; round <= options.rounds(); round++) {
      List<Duration> times = new ArrayList<>();
      for (String processors : List.of(Integer.toString(Processors.SERVER), "0-1")) {
        Processors.bind(cluster.nodes().getFirst().pid(), processors);
        steps.enact(steps.submit(LargeZone.generate(options.endpoints(), ++version)));
        SignedLoad.awaitDns(client);
        times.add(signed.askAll());
      }
      table.addFirstAnswers(options.endpoints(), times.get(0), times.get(1));
    }
  }

  private ZoneFileServer start(NameServer peer, TemporaryFolder folder, String text)
      throws IOException, InterruptedException {
    ZoneFileServer server =
        peer.start(folder.path().resolve(peer.toString()), LargeZone.APEX.toString(), text);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (QueryLoad.run(server.address(), queries, 1, Duration.ofMillis(10)).answered() == 0) {
      if (System.nanoTime() > deadline || !server.process().isAlive()) {
        server.close();
        throw new ClusterException("%s does not answer".formatted(peer));
      }
      Thread.sleep(100);
    }
    return server;
  }

  private void compare(Cluster cluster, Map<NameServer, ZoneFileServer> peers)
      throws InterruptedException {
    long node = cluster.nodes().getFirst().pid();
    InetSocketAddress address = cluster.nodes().getFirst().dnsAddress();
    Processors.bind(node, Integer.toString(Processors.SERVER));
    log("warming up");
    load(address, options.warmUp());
    for (int round = 1; round <= options.rounds(); round++) {
      log("round %d of %d".formatted(round, options.rounds()));
      for (Map.Entry<NameServer, ZoneFileServer> peer : peers.entrySet()) {
        table.add(
            peer.getKey(),
            measure(
                peer.getKey().toString(),
                peer.getValue().process().pid(),
                peer.getValue().address()));
      }
      table.add(measure("holdfast", node, address));
      if (options.signedWith().isPresent()) {
        byte[][] plain = queries(options.endpoints(), false);
        table.addUnsigned(QueryLoad.run(address, plain, IN_FLIGHT, options.measured()).perSecond());
      }
    }
  }

  private DnsTable.Figures measure(String name, long pid, InetSocketAddress address) {
    Duration before = Processors.used(pid);
    QueryLoad.Result result = load(address, options.measured());
    Duration used = Processors.used(pid).minus(before);
    DnsTable.Figures figures =
        new DnsTable.Figures(result.perSecond(), used.toNanos() / 1e3 / result.answered());
    log("  %s: %.0f /s, %.2f µs".formatted(name, figures.perSecond(), figures.micros()));
    return figures;
  }

  private QueryLoad.Result load(InetSocketAddress address, Duration duration) {
    QueryLoad.Result result =
        options.tcp()
            ? TcpQueryLoad.run(address, queries, IN_FLIGHT, duration)
            : QueryLoad.run(address, queries, IN_FLIGHT, duration);
    if (result.wrong() > 0 || result.answered() == 0) {
      throw new WrongResultException(
          "%d answers were right and %d wrong".formatted(result.answered(), result.wrong()));
    }
    return result;
  }

  private void afterStart(Cluster cluster) throws InterruptedException {
    log("restarting the node");
    cluster.stopAll();
    cluster.startAll();
    Processors.bind(cluster.nodes().getFirst().pid(), Integer.toString(Processors.SERVER));
    table.afterStart(load(cluster.nodes().getFirst().dnsAddress(), AFTER_START).perSecond());
  }

  /// The node and the client share both processors, as in use.
  private void withBothProcessors(Cluster cluster, LargeZoneSteps steps)
      throws IOException, InterruptedException {
    long node = cluster.nodes().getFirst().pid();
    InetSocketAddress address = cluster.nodes().getFirst().dnsAddress();
    Processors.bind(ProcessHandle.current().pid(), "0-1");
    Processors.bind(node, "0-1");
    log("measuring two threads");
    load(address, options.warmUp());
    for (int round = 1; round <= options.rounds(); round++) {
      table.addThreads(micros(node, address, 1), micros(node, address, CLIENTS));
    }
    log("enacting a plan under load");
    QueryLoad.Result before = load(address, options.measured());
    long plan = steps.submit(LargeZone.generate(options.endpoints(), 2));
    CompletableFuture<Long> enacted = CompletableFuture.supplyAsync(() -> steps.enact(plan));
    table.whileEnacting(before, load(address, options.measured()));
    enacted.join();
  }

  /// The node's processor time of a query from one of several clients.
  private double micros(long node, InetSocketAddress address, int clients) {
    Duration before = Processors.used(node);
    long answered =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(() -> load(address, options.measured()), THREADS))
            .limit(clients)
            .toList()
            .stream()
            .mapToLong(result -> result.join().answered())
            .sum();
    return Processors.used(node).minus(before).toNanos() / 1e3 / answered;
  }

  private void log(String line) {
    progress.println(line);
    progress.flush();
  }
}
