package dev.holdfast.chaos.etcd;

import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// CoreDNS with its `etcd` plugin. Each member of an etcd cluster has two CoreDNS servers beside
/// it: one that reads etcd for each query, and one with the `cache` plugin.
///
/// The servers rotate addresses with `loadbalance`, as Holdfast does. They have no query log and no
/// metrics.
public final class CoreDnsCluster implements AutoCloseable {

  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  /// The cache evicts from each of its 256 shards separately, so it needs headroom to keep all
  /// names.
  private static final int CACHE_ENTRIES_PER_NAME = 4;

  private static final int MIN_CACHE_ENTRIES = 10_000;

  /// One CoreDNS process.
  public record Server(InetSocketAddress address, ChildProcess process) {}

  private final EtcdCluster etcd;
  private final EtcdTarget leader;
  private final TemporaryDirectory directory = TemporaryDirectory.create("coredns-");
  private final List<Server> uncached = new ArrayList<>();
  private final List<Server> cached = new ArrayList<>();

  private CoreDnsCluster(EtcdCluster etcd) throws IOException, InterruptedException {
    this.etcd = etcd;
    this.leader = new EtcdTarget(etcd.awaitLeader().address(), 1);
  }

  /// Starts etcd and CoreDNS. The CoreDNS servers may not answer yet when this returns.
  ///
  /// @param names how many names a cache must be able to keep
  /// @param launcher stands before each program on its command line, such as `taskset`
  public static CoreDnsCluster start(int members, String zone, int names, List<String> launcher)
      throws IOException, InterruptedException {
    CoreDnsCluster cluster =
        new CoreDnsCluster(EtcdCluster.start(members, launcher, ELECTION_TIMEOUT));
    String cache =
        "cache {\n    success "
            + Math.max(MIN_CACHE_ENTRIES, CACHE_ENTRIES_PER_NAME * names)
            + "\n  }";
    try {
      for (EtcdServer member : cluster.etcd.servers()) {
        cluster.uncached.add(cluster.startServer(member, zone, "", launcher));
        cluster.cached.add(cluster.startServer(member, zone, cache, launcher));
      }
      return cluster;
    } catch (IOException | RuntimeException problem) {
      cluster.close();
      throw problem;
    }
  }

  private Server startServer(EtcdServer member, String zone, String cache, List<String> launcher)
      throws IOException {
    int port = FreePorts.next();
    Path corefile = directory.path().resolve("Corefile." + port);
    Files.writeString(
        corefile,
        """
        %s:%d {
          bind 127.0.0.1
          errors
          etcd {
            endpoint http://%s
          }
          loadbalance
          %s
        }
        """
            .formatted(zone, port, member.address(), cache));
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of("coredns", "-conf", corefile.toString()));
    return new Server(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
        Program.of(command).logTo(directory.path().resolve(port + ".log")).start());
  }

  public List<Server> uncached() {
    return List.copyOf(uncached);
  }

  public List<Server> cached() {
    return List.copyOf(cached);
  }

  public List<Long> etcdPids() {
    return etcd.servers().stream().map(EtcdServer::pid).toList();
  }

  /// Stores the addresses of these names. The plugin needs one key for each address, below the
  /// reversed name, such as `/skydns/example/www/x0`.
  public void put(Map<String, List<String>> addressesByName, Duration ttl) {
    Map<String, String> values = new LinkedHashMap<>();
    addressesByName.forEach((name, addresses) -> {
      String path = "/skydns/" + String.join("/", List.of(name.split("\\.")).reversed());
      for (int i = 0; i < addresses.size(); i++) {
        values.put(
            path + "/x" + i,
            "{\"host\":\"" + addresses.get(i) + "\",\"ttl\":" + ttl.toSeconds() + "}");
      }
    });
    leader.transact(values);
  }

  @Override
  public void close() {
    uncached.forEach(server -> server.process().kill());
    cached.forEach(server -> server.process().kill());
    leader.close();
    etcd.close();
    directory.delete();
  }
}
