package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.etcd.CoreDnsCluster;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.Series;
import dev.holdfast.chaos.measure.Table;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares how fast one thread of a node and of other name servers answers over UDP.
///
/// All servers hold the same zone and share one CPU, on which only the measured one has work; the
/// client has the other. Each round measures all servers one after the other, so that other load of
/// the machine changes the ratios little.
///
/// CoreDNS shares that CPU with one etcd server, and the CPU time of both counts. If it takes part,
/// [Propagation] follows.
public final class DnsComparison {

  private static final int QUERIES = 1 << 17;
  private static final int IN_FLIGHT = 128;
  private static final Duration AFTER_START = Duration.ofSeconds(5);

  /// gdnsd takes tens of seconds to load the rules of 10 000 names with variants.
  private static final Duration PEER_START = Duration.ofMinutes(5);

  /// How many names of each server are compared with the zone before the first round.
  private static final int CHECKED_NAMES = 100;

  /// No answer expires from the cache of CoreDNS during a run, which is its best case.
  private static final Duration COREDNS_TTL = Duration.ofHours(1);

  static final String COREDNS = "coredns with etcd";
  static final String CACHED_COREDNS = "coredns with etcd and cache";

  private static final int CLIENTS = 8;
  private static final Executor THREADS =
      command -> Thread.ofPlatform().daemon().name("dns-client").start(command);

  private final Options options;
  private final Rounds rounds;
  private final byte[][] queries;
  private final Results table = new Results();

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
      Optional<Integer> signedWith,
      boolean variants) {}

  /// A server under test.
  ///
  /// @param pids all processes that work for its answers
  private record Contender(String name, InetSocketAddress address, List<Long> pids) {}

  private DnsComparison(Options options, PrintWriter progress) {
    this.options = options;
    this.rounds = new Rounds(progress);
    this.queries = queries(options, options.signedWith().isPresent());
  }

  /// Starts the servers, measures them, and stops them.
  ///
  /// @param progress receives each figure when it is measured
  /// @return a Markdown table with the medians of all rounds, and further results below it
  public static String run(Options options, PrintWriter progress)
      throws IOException, InterruptedException {
    DnsComparison comparison = new DnsComparison(options, progress);
    List<NameServer> peers =
        options.peers().stream().distinct().filter(comparison::takesPart).toList();
    comparison.run(peers);
    return comparison.table.markdown()
        + (peers.contains(NameServer.COREDNS)
            ? "\n" + Propagation.run(options, comparison.rounds)
            : "");
  }

  static byte[][] queries(Options options, boolean dnssecOk) {
    int endpoints = options.endpoints();
    Random random = new Random(1);
    byte[][] queries = new byte[Math.max(QUERIES, endpoints)][];
    for (int i = 0; i < queries.length; i++) {
      String owner = ZoneGenerator.owner(random.nextInt(endpoints));
      String name = owner + "." + LargeZone.APEX;
      queries[i] =
          options.variants()
              ? Query.forClient(name, random.nextInt(256), random.nextInt(256))
              : Query.forAddress(name, dnssecOk);
    }
    return queries;
  }

  /// Whether `peer` can be measured. If not, this prints the reason.
  private boolean takesPart(NameServer peer) {
    if (peer == NameServer.GDNSD && options.signedWith().isPresent()) {
      rounds.log("gdnsd has no DNSSEC and is left out");
    } else if (peer != NameServer.GDNSD && options.variants()) {
      rounds.log("%s is left out, because the rules are written only for gdnsd", peer);
    } else if (peer == NameServer.COREDNS && (options.tcp() || options.signedWith().isPresent())) {
      rounds.log("coredns is left out, because it is compared only for unsigned answers over UDP");
    } else if (!peer.missingPrograms().isEmpty()) {
      rounds.log(
          "%s is left out, because the PATH has no %s",
          peer, String.join(" and no ", peer.missingPrograms()));
    } else {
      return true;
    }
    return false;
  }

  private static Cluster startNode(int threads) throws InterruptedException {
    return Cluster.start(
        ClusterOptions.asDistributed("dns-" + threads)
            .withNodes("a")
            .withSetting("dns: {threads: " + threads + ", transfer_to: [127.0.0.0/8]}"));
  }

  private void run(List<NameServer> peers) throws IOException, InterruptedException {
    LargeZone plain = LargeZone.generate(options.endpoints(), 1);
    LargeZone zone = options.variants() ? new VariantLoad(options.endpoints()).zone(plain) : plain;
    try (Cluster cluster = startNode(1);
        HoldfastClient client = cluster.client("dns")) {
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      SignedLoad.awaitDns(client);
      SignedLoad signed =
          new SignedLoad(cluster.nodes().getFirst().dnsAddress(), options.endpoints());
      compareWith(peers, cluster, zone, zoneText(signed, client));
      if (options.signedWith().isPresent()) {
        firstAnswers(cluster, client, signed);
      } else if (!options.tcp() && !options.variants()) {
        withBothCpus(cluster, steps, zone);
        afterStart(cluster);
      }
    }
  }

  private void compareWith(List<NameServer> peers, Cluster cluster, LargeZone zone, String text)
      throws IOException, InterruptedException {
    List<Contender> contenders = new ArrayList<>();
    List<Runnable> stops = new ArrayList<>();
    TemporaryDirectory directory = TemporaryDirectory.create("holdfast-dns-");
    try {
      for (NameServer peer : peers) {
        if (peer == NameServer.COREDNS) {
          CoreDnsCluster coreDns =
              CoreDnsCluster.start(1, zone.name(), options.endpoints(), CpuAffinity.ON_SERVER_CPU);
          stops.add(coreDns::close);
          contenders.addAll(fill(coreDns, zone));
        } else {
          ZoneFileServer server = start(peer, directory, text);
          stops.add(server::close);
          contenders.add(
              new Contender(peer.toString(), server.address(), List.of(server.process().pid())));
        }
      }
      NodeProcess node = cluster.nodes().getFirst();
      Contender own = new Contender("holdfast", node.dnsAddress(), List.of(node.pid()));
      if (!options.variants()) {
        checkAnswers(Stream.concat(contenders.stream(), Stream.of(own)).toList(), zone);
      }
      CpuAffinity.bind(node.pid(), Integer.toString(CpuAffinity.SERVER));
      CpuAffinity.bind(ProcessHandle.current().pid(), Integer.toString(CpuAffinity.CLIENT));
      compare(own, contenders);
      CpuAffinity.bind(ProcessHandle.current().pid(), "0-1");
    } finally {
      stops.forEach(Runnable::run);
      directory.delete();
    }
  }

  /// Stores the zone's addresses in etcd, and fills the cache of CoreDNS with all names.
  private List<Contender> fill(CoreDnsCluster coreDns, LargeZone zone) throws IOException {
    rounds.log("filling etcd and the cache of coredns");
    coreDns.put(zone.addresses(RecordType.A, RecordType.AAAA), COREDNS_TTL);
    CoreDnsCluster.Server uncached = coreDns.uncached().getFirst();
    CoreDnsCluster.Server cached = coreDns.cached().getFirst();
    try (AddressProbe probe = new AddressProbe()) {
      probe.check(cached.address(), zone.addresses(RecordType.A));
    }
    long etcd = coreDns.etcdPids().getFirst();
    return List.of(
        new Contender(COREDNS, uncached.address(), List.of(uncached.process().pid(), etcd)),
        new Contender(CACHED_COREDNS, cached.address(), List.of(cached.process().pid(), etcd)));
  }

  /// The load checks only the header of each response, so this compares some addresses too.
  private static void checkAnswers(List<Contender> contenders, LargeZone zone) throws IOException {
    Map<String, List<String>> sample =
        zone.addresses(RecordType.A).entrySet().stream()
            .limit(CHECKED_NAMES)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    try (AddressProbe probe = new AddressProbe()) {
      for (Contender contender : contenders) {
        probe.check(contender.address(), sample);
      }
    }
  }

  /// The zone file for the other servers. A signed zone has the node's own signatures.
  private String zoneText(SignedLoad signed, HoldfastClient client)
      throws IOException, InterruptedException {
    if (options.signedWith().isPresent()) {
      return signed.sign(client, options.signedWith().get());
    }
    if (options.variants()) {
      return new VariantLoad(options.endpoints()).gdnsdZone();
    }
    StringBuilder text = new StringBuilder();
    new ZoneGenerator(LargeZone.APEX, options.endpoints(), LargeZone.ADDRESSES_PER_FAMILY, 1)
        .write(text);
    return text.toString();
  }

  /// Changes all endpoints in each round, so that every answer needs a new signature.
  private void firstAnswers(Cluster cluster, HoldfastClient client, SignedLoad signed)
      throws IOException, InterruptedException {
    rounds.log("measuring first answers");
    Series withOne = new Series();
    Series withTwo = new Series();
    long node = cluster.nodes().getFirst().pid();
    rounds.repeat(
        "round",
        options.rounds(),
        round -> {
          CpuAffinity.bind(node, Integer.toString(CpuAffinity.SERVER));
          withOne.add(firstAnswersPerSecond(client, signed, 2 * round));
          CpuAffinity.bind(node, "0-1");
          withTwo.add(firstAnswersPerSecond(client, signed, 2 * round + 1));
        });
    table.note(
        "First answers after a plan, each with a new signature: %.0f /s on one CPU,"
            + " %.0f /s on two that the client shares",
        withOne.median(), withTwo.median());
  }

  private double firstAnswersPerSecond(HoldfastClient client, SignedLoad signed, int version)
      throws IOException, InterruptedException {
    LargeZoneSteps steps = new LargeZoneSteps(client);
    steps.enact(steps.submit(LargeZone.generate(options.endpoints(), version)));
    SignedLoad.awaitDns(client);
    return options.endpoints() * 1e9 / signed.askAll().toNanos();
  }

  private ZoneFileServer start(NameServer peer, TemporaryDirectory directory, String text)
      throws IOException, InterruptedException {
    ZoneFileServer server =
        peer.start(
            directory.path().resolve(peer.toString()),
            LargeZone.APEX.toString(),
            text,
            options.variants() ? new VariantLoad(options.endpoints()).gdnsdPlugins() : "");
    long deadline = System.nanoTime() + PEER_START.toNanos();
    while (QueryLoad.run(server.address(), queries, 1, Duration.ofMillis(10)).answered() == 0) {
      if (System.nanoTime() > deadline || !server.process().isAlive()) {
        server.close();
        throw new ClusterException("%s does not answer".formatted(peer));
      }
      Thread.sleep(100);
    }
    return server;
  }

  private void compare(Contender own, List<Contender> peers) throws InterruptedException {
    InetSocketAddress address = own.address();
    rounds.log("warming up");
    load(address, options.warmUp());
    Series unsigned = new Series();
    rounds.repeat(
        "round",
        options.rounds(),
        _ -> {
          peers.forEach(peer -> measure(peer, table.of(peer.name())));
          measure(own, table.own());
          if (options.signedWith().isPresent()) {
            byte[][] plain = queries(options, false);
            unsigned.add(QueryLoad.run(address, plain, IN_FLIGHT, options.measured()).perSecond());
          }
        });
    if (options.signedWith().isPresent()) {
      table.note(
          "Signed answers: %.2f of the rate of unsigned ones",
          table.own().perSecond().dividedBy(unsigned).median());
    }
  }

  private void measure(Contender server, Results.Figures figures) {
    Duration before = ProcessStatus.cpuTime(server.pids());
    QueryLoad.Result result = load(server.address(), options.measured());
    double micros =
        ProcessStatus.cpuTime(server.pids()).minus(before).toNanos() / 1e3 / result.answered();
    figures.perSecond().add(result.perSecond());
    figures.micros().add(micros);
    rounds.log("  %s: %.0f /s, %.2f µs", server.name(), result.perSecond(), micros);
  }

  private QueryLoad.Result load(InetSocketAddress address, Duration duration) {
    return load(options, queries, address, duration);
  }

  static QueryLoad.Result load(
      Options options, byte[][] queries, InetSocketAddress address, Duration duration) {
    QueryLoad.Result result =
        options.tcp()
            ? TcpQueryLoad.run(address, queries, IN_FLIGHT, duration)
            : QueryLoad.run(address, queries, IN_FLIGHT, duration);
    if (result.wrong() > 0 || result.answered() == 0) {
      throw new WrongResultException(
          "The server at %s gave %d right and %d wrong answers, so the measurement is not valid."
              .formatted(address, result.answered(), result.wrong()));
    }
    return result;
  }

  private void afterStart(Cluster cluster) throws InterruptedException {
    rounds.log("restarting the node");
    cluster.stopAll();
    cluster.startAll();
    CpuAffinity.bind(cluster.nodes().getFirst().pid(), Integer.toString(CpuAffinity.SERVER));
    CpuAffinity.bind(ProcessHandle.current().pid(), Integer.toString(CpuAffinity.CLIENT));
    double perSecond = load(cluster.nodes().getFirst().dnsAddress(), AFTER_START).perSecond();
    CpuAffinity.bind(ProcessHandle.current().pid(), "0-1");
    table.note(
        "First %d s after a start: %.0f /s, %.2f of the median",
        AFTER_START.toSeconds(), perSecond, perSecond / table.own().perSecond().median());
  }

  /// The node and the client share both CPUs, as in use.
  private void withBothCpus(Cluster cluster, LargeZoneSteps steps, LargeZone zone)
      throws IOException, InterruptedException {
    NodeProcess node = cluster.nodes().getFirst();
    CpuAffinity.bind(node.pid(), "0-1");
    twoThreads(node, zone);
    whileEnacting(node.dnsAddress(), steps);
  }

  /// The client needs a CPU too, so the rate could not double. The CPU time of a query shows what a
  /// second thread would add on a larger machine.
  private void twoThreads(NodeProcess withOne, LargeZone zone)
      throws IOException, InterruptedException {
    rounds.log("measuring two threads");
    try (Cluster cluster = startNode(2);
        HoldfastClient client = cluster.client("dns")) {
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      SignedLoad.awaitDns(client);
      NodeProcess withTwo = cluster.nodes().getFirst();
      load(withTwo.dnsAddress(), options.warmUp());
      Series gain = new Series();
      rounds.repeat(
          "round",
          options.rounds(),
          _ -> gain.add(2 * micros(withOne, 1) / micros(withTwo, CLIENTS)));
      table.note("Two threads: %.2f times as fast as one, by CPU time", gain.median());
    }
  }

  private void whileEnacting(InetSocketAddress address, LargeZoneSteps steps) throws IOException {
    rounds.log("enacting a plan under load");
    QueryLoad.Result before = load(address, options.measured());
    long plan = steps.submit(LargeZone.generate(options.endpoints(), 2));
    CompletableFuture<Long> enacted = CompletableFuture.supplyAsync(() -> steps.enact(plan));
    QueryLoad.Result during = load(address, options.measured());
    enacted.join();
    table.note(
        "While a plan is enacted: p99 latency %.2f ms (before: %.2f ms), max %.1f ms,"
            + " %d of %d queries lost",
        during.nanos().getValueAtPercentile(99) / 1e6,
        before.nanos().getValueAtPercentile(99) / 1e6,
        during.nanos().getMaxValue() / 1e6,
        during.lost(),
        during.answered() + during.lost());
  }

  /// The node's CPU time for each query, while this many clients send queries.
  private double micros(NodeProcess node, int clients) {
    InetSocketAddress address = node.dnsAddress();
    Duration before = ProcessStatus.cpuTime(node.pid());
    long answered =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(() -> load(address, options.measured()), THREADS))
            .limit(clients)
            .toList()
            .stream()
            .mapToLong(result -> result.join().answered())
            .sum();
    return ProcessStatus.cpuTime(node.pid()).minus(before).toNanos() / 1e3 / answered;
  }

  /// A row for each server, and sentences about further measurements of the node.
  private static final class Results {

    /// The rounds of one server.
    ///
    /// @param micros the CPU time of a query
    record Figures(Series perSecond, Series micros) {
      Figures() {
        this(new Series(), new Series());
      }
    }

    private final Figures own = new Figures();
    private final Map<String, Figures> peers = new LinkedHashMap<>();
    private final StringBuilder sentences = new StringBuilder();

    Figures own() {
      return own;
    }

    Figures of(String peer) {
      return peers.computeIfAbsent(peer, _ -> new Figures());
    }

    /// Adds a line below the table.
    void note(String format, Object... arguments) {
      sentences.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }

    String markdown() {
      StringBuilder text =
          new StringBuilder(
              Table.heading("server", "queries/s", "CPU time", "Holdfast is", "range of ratios"));
      text.append(row("holdfast", own, "", ""));
      peers.forEach((peer, figures) -> {
        Series ratios = own.perSecond().dividedBy(figures.perSecond());
        String ratio = Table.number(ratios.median(), "times as fast");
        text.append(row(peer, figures, ratio, ratios.range()));
      });
      return text.append('\n').append(sentences).toString();
    }

    private static String row(String server, Figures figures, String ratio, String range) {
      return Table.row(
          server,
          Table.number(figures.perSecond().median()),
          Table.number(figures.micros().median(), "µs"),
          ratio,
          range);
    }
  }
}
