package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.etcd.CoreDnsCluster;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.Series;
import dev.holdfast.chaos.measure.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Measures the time from the start of a write until all three servers answer with it, for Holdfast
/// and for CoreDNS with etcd. Each server has answered with the earlier address before the write.
///
/// The cache of CoreDNS keeps an answer until its TTL ends, so the time depends on the answer's
/// age. The rounds spread their writes evenly over that TTL.
final class Propagation {

  /// The shortest time for which the cache of CoreDNS keeps an answer by default.
  private static final Duration TTL = Duration.ofSeconds(5);

  private static final int SERVERS = 3;
  private static final int WRITES_PER_ROUND = 100;
  private static final String NAME = "changing." + LargeZone.APEX;

  /// @param writer sets the address of a name, and returns when the store has acknowledged that
  private record Store(BiConsumer<String, String> writer, List<InetSocketAddress> servers) {}

  private final DnsComparison.Options options;
  private final Rounds rounds;
  private final AddressProbe probe;
  private int writes;

  private Propagation(DnsComparison.Options options, Rounds rounds, AddressProbe probe) {
    this.options = options;
    this.rounds = rounds;
    this.probe = probe;
  }

  /// Starts both clusters, measures them, and returns a Markdown table.
  static String run(DnsComparison.Options options, Rounds rounds)
      throws IOException, InterruptedException {
    rounds.log("measuring the time from a write to the new answer");
    try (Cluster cluster = Cluster.start(ClusterOptions.asDistributed("propagation"));
        HoldfastClient client = cluster.client("dns");
        CoreDnsCluster coreDns =
            CoreDnsCluster.start(SERVERS, LargeZone.APEX.toString(), 1, List.of());
        AddressProbe probe = new AddressProbe()) {
      LargeZone zone = LargeZone.generate(1, 1);
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      BiConsumer<String, String> toEtcd =
          (name, address) -> coreDns.put(Map.of(name, List.of(address)), TTL);
      return new Propagation(options, rounds, probe)
          .compare(
              new Store(
                  (name, address) -> client.recordSets().put(request(name, address)),
                  cluster.nodes().stream().map(NodeProcess::dnsAddress).toList()),
              new Store(toEtcd, addresses(coreDns.uncached())),
              new Store(toEtcd, addresses(coreDns.cached())));
    }
  }

  private static List<InetSocketAddress> addresses(List<CoreDnsCluster.Server> servers) {
    return servers.stream().map(CoreDnsCluster.Server::address).toList();
  }

  private static PutRecordSetsRequest request(String name, String address) {
    return PutRecordSetsRequest.newBuilder()
        .addRecordSets(
            RecordSet.newBuilder()
                .setName(name)
                .setType("A")
                .setTtlSeconds((int) TTL.toSeconds())
                .addValues(address))
        .build();
  }

  private String compare(Store holdfast, Store uncached, Store cached)
      throws IOException, InterruptedException {
    warmUp(holdfast, options.warmUp());
    warmUp(uncached, options.warmUp().dividedBy(4));
    Series own = new Series();
    Series withoutCache = new Series();
    Series withCache = new Series();
    rounds.repeat(
        "round",
        options.rounds(),
        round -> {
          withoutCache.add(medianMillis(uncached));
          own.add(medianMillis(holdfast));
          String name = "cached-" + round + "." + LargeZone.APEX;
          write(cached, name);
          Thread.sleep(TTL.multipliedBy(2L * round - 1).dividedBy(2L * options.rounds()));
          withCache.add(write(cached, name));
        });
    return Table.heading("servers", "from a write until all three answer with it", "range in ms")
        + row("holdfast", own)
        + row(DnsComparison.COREDNS, withoutCache)
        + row(DnsComparison.CACHED_COREDNS + ", TTL " + TTL.toSeconds() + " s", withCache);
  }

  private static String row(String servers, Series millis) {
    return Table.row(servers, Table.number(millis.median(), "ms"), millis.range());
  }

  private void warmUp(Store store, Duration duration) throws IOException {
    long end = System.nanoTime() + duration.toNanos();
    while (System.nanoTime() < end) {
      write(store, NAME);
    }
  }

  private double medianMillis(Store store) throws IOException {
    Series millis = new Series();
    for (int i = 0; i < WRITES_PER_ROUND; i++) {
      millis.add(write(store, NAME));
    }
    return millis.median();
  }

  /// Gives `name` another address, and returns the milliseconds until all servers answer with it.
  private double write(Store store, String name) throws IOException {
    String address = "192.0.2." + (1 + writes++ % 250);
    long begin = System.nanoTime();
    store.writer().accept(name, address);
    probe.await(store.servers(), name, address);
    return (System.nanoTime() - begin) / 1e6;
  }
}
