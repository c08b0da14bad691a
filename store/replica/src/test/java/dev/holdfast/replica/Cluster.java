package dev.holdfast.replica;

import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/// Real replicas in this process, on loopback and with real logs in the test's directory. One
/// unless a test stops a node or is about replication.
public final class Cluster implements AutoCloseable {

  public static final List<String> NODES = List.of("n1", "n2", "n3");

  static final ReplicaConfig.Timing TIMING =
      new ReplicaConfig.Timing(
          TestTimeouts.ELECTION_MIN, TestTimeouts.ELECTION_MAX, TestTimeouts.WAIT);

  /// For a node that must not stand for election, and sends no regular heartbeat if it leads.
  public static final ReplicaConfig.Timing NO_ELECTION =
      new ReplicaConfig.Timing(Duration.ofHours(1), Duration.ofHours(2), TestTimeouts.WAIT);

  /// Small limits, so that a test reaches them soon.
  public static final ReplicaConfig.Retention SMALL =
      new ReplicaConfig.Retention(20, 1 << 20, 2, 0, 4 << 10, 1 << 20);

  public static final ReplicaConfig.Retention LARGE =
      new ReplicaConfig.Retention(100_000, 256 << 20, 3, 64 << 20, 8 << 20, 1 << 20);

  private static final ReplicaConfig.Safeguards SAFEGUARDS =
      new ReplicaConfig.Safeguards(
          Duration.ofMillis(100), Duration.ofSeconds(1), 1 << 20, 1L << 30);

  private final Path directory;
  private final ReplicaConfig.Retention retention;
  private final SortedMap<String, InetSocketAddress> peers = new TreeMap<>();
  private final Map<String, RatisReplica> running = new TreeMap<>();
  public final List<String> halts = new CopyOnWriteArrayList<>();

  private Cluster(Path directory, ReplicaConfig.Retention retention, List<String> nodes) {
    this.directory = directory;
    this.retention = retention;
    for (String node : nodes) {
      peers.put(node, freeAddress());
    }
  }

  public static Cluster start(Path directory, ReplicaConfig.Retention retention) {
    return start(directory, retention, List.of("n1"));
  }

  public static Cluster startThree(Path directory, ReplicaConfig.Retention retention) {
    return start(directory, retention, NODES);
  }

  /// A cluster whose members the test starts itself.
  public static Cluster unstarted(Path directory, List<String> nodes) {
    return new Cluster(directory, LARGE, nodes);
  }

  private static Cluster start(
      Path directory, ReplicaConfig.Retention retention, List<String> nodes) {
    Cluster cluster = new Cluster(directory, retention, nodes);
    nodes.forEach(cluster::start);
    return cluster;
  }

  /// A free loopback address. A node keeps its address for life, so it cannot choose one itself.
  public static InetSocketAddress freeAddress() {
    return InetSocketAddress.createUnresolved("127.0.0.1", FreePorts.next());
  }

  public ReplicaConfig config(String node) {
    return ReplicaConfig.of("test", node, peers, directory.resolve(node))
        .mayInitialise(true)
        .with(TIMING)
        .with(retention)
        .with(SAFEGUARDS);
  }

  public RatisReplica start(String node) {
    return start(config(node), InstantSource.system());
  }

  public RatisReplica start(String node, UnaryOperator<ReplicaConfig> changed) {
    return start(changed.apply(config(node)), InstantSource.system());
  }

  public RatisReplica start(String node, InstantSource clock) {
    return start(config(node), clock);
  }

  private RatisReplica start(ReplicaConfig config, InstantSource clock) {
    String node = config.node();
    RatisReplica replica =
        RatisReplica.start(
            config, (reason, _) -> halts.add("%s: %s".formatted(node, reason)), clock);
    running.put(node, replica);
    return replica;
  }

  /// Starts a new node that waits to be added.
  RatisReplica join(String node) {
    return join(node, UnaryOperator.identity());
  }

  RatisReplica join(String node, UnaryOperator<ReplicaConfig> changed) {
    peers.put(node, freeAddress());
    RatisReplica replica =
        RatisReplica.start(
            changed.apply(config(node).mayInitialise(false).joining(true)),
            (reason, _) -> halts.add("%s: %s".formatted(node, reason)),
            InstantSource.system());
    running.put(node, replica);
    return replica;
  }

  /// Adds a member that never runs.
  public void memberNeverStarted(String node) {
    peers.put(node, freeAddress());
  }

  Member member(String node) {
    return Member.at(node, peers.get(node));
  }

  /// Changes the members at the leader; tries again after a change of leader.
  Configuration change(MembershipChange change) {
    return change(change, Optional.empty());
  }

  Configuration change(MembershipChange change, Optional<Long> expectedVersion) {
    Supplier<Optional<Configuration>> attempt =
        () -> attempt(() -> node(leader()).members().change(change, expectedVersion));
    return attempt
        .get()
        .or(() -> patiently().until(attempt::get, Optional::isPresent))
        .orElseThrow();
  }

  void stop(String node) {
    running.remove(node).close();
  }

  public RatisReplica node(String node) {
    return running.get(node);
  }

  public List<RatisReplica> all() {
    return new ArrayList<>(running.values());
  }

  Path directory(String node) {
    return directory.resolve(node);
  }

  /// The node that leads; elects one if necessary.
  public String leader() {
    return Leaders.among(all()).standing().node();
  }

  private static ConditionFactory patiently() {
    return await().atMost(TestTimeouts.WAIT).pollInterval(Duration.ofMillis(20));
  }

  List<String> followers() {
    String leader = leader();
    return running.keySet().stream().filter(node -> !node.equals(leader)).toList();
  }

  /// Submits to the leader and retries until there is a reply.
  public Committed submit(Request request) {
    return attempt(request)
        .or(() -> patiently().until(() -> attempt(request), Optional::isPresent))
        .orElseThrow();
  }

  /// Gives the request an id, as a client does, so that it survives a change of leader.
  public Committed submit(Command command) {
    Request.Key key = new Request.Key(UUID.randomUUID().toString(), Digest.ofContent(new byte[0]));
    Committed committed = submit(new Request(Optional.of(key), "tester", "", command));
    // The answer to a retry has no index, and tests wait for one that contains the change.
    return committed.index() > 0 || !committed.reply().repeat()
        ? committed
        : new Committed(node(leader()).applied().index(), 0, committed.reply(), Duration.ZERO);
  }

  private Optional<Committed> attempt(Request request) {
    try {
      return attempt(() -> node(leader()).submit(request));
    } catch (CompletionException e) {
      // On a busy machine the leader may change at any time. A request with an id is safe to
      // repeat.
      if (e.getCause() instanceof OutcomeUnknownException && request.key().isPresent()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// The result; empty if nothing was done for want of a leader.
  private static <T> Optional<T> attempt(Supplier<CompletableFuture<T>> call) {
    try {
      return Optional.of(call.get().join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof NotLeaderException) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Waits until all running nodes have applied what the leader has. Leaves the state as it is.
  long settle() {
    long index =
        patiently()
            .until(() -> attempt(() -> node(leader()).confirm()), Optional::isPresent)
            .orElseThrow();
    all().forEach(replica -> awaitApplied(replica, index));
    return index;
  }

  public static Applied awaitApplied(RatisReplica replica, long index) {
    return replica
        .awaitApplied(index)
        .orTimeout(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /// The distinct state hashes of all running nodes; one if they agree.
  Set<Digest> hashes() {
    settle();
    return all().stream()
        .map(replica -> StateHash.of(replica.applied().state()))
        .collect(Collectors.toSet());
  }

  @Override
  public void close() {
    // Not on the common pool, where Raft appends entries at a follower.
    try (ExecutorService each = Executors.newCachedThreadPool()) {
      all().forEach(replica -> each.execute(replica::close));
    }
    running.clear();
  }
}
