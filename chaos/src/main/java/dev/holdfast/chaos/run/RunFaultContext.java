package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.commits.CommitRun;
import dev.holdfast.chaos.fault.Agents;
import dev.holdfast.chaos.fault.Clocks;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.GitPlanners;
import dev.holdfast.chaos.fault.NodeSelection;
import dev.holdfast.chaos.fault.ProviderDns;
import dev.holdfast.chaos.net.Network;
import dev.holdfast.chaos.run.client.DnsChecker;
import dev.holdfast.chaos.run.client.WorkloadClients;
import dev.holdfast.chaos.signed.SignedRun;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.v1.Role;
import dev.holdfast.v1.StatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Gives faults access to the cluster of a run. A fault waits for a limited time until its nodes
/// are released by another.
final class RunFaultContext implements FaultContext, AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration CALM = Duration.ofSeconds(90);

  /// Clients see a node that has recovered for this long, before the next fault can end it again.
  private static final Duration AT_WORK = Duration.ofSeconds(1);

  /// How long a node may take to be current again after a partition of any length.
  private static final Duration RETURN = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Cluster cluster;
  private final Optional<Network> network;
  private final Optional<Clocks> clocks;
  private final WorkloadClients crowd;
  private final CommitRun commits;
  private final DnsChecker dns;
  private final Stopwatch stopwatch;
  private final Consumer<String> output;
  private final HoldfastClient observer;
  private final Set<NodeProcess> held = new HashSet<>();
  private final Set<NodeProcess> joined = ConcurrentHashMap.newKeySet();
  private Optional<RegionRun> region = Optional.empty();
  private Optional<SignedRun> signed = Optional.empty();
  private Optional<ProviderRun> provider = Optional.empty();

  RunFaultContext(
      Cluster cluster,
      Optional<Network> network,
      Optional<Clocks> clocks,
      WorkloadClients crowd,
      CommitRun commits,
      DnsChecker dns,
      Stopwatch stopwatch,
      Consumer<String> output) {
    this.cluster = cluster;
    this.network = network;
    this.clocks = clocks;
    this.crowd = crowd;
    this.commits = commits;
    this.dns = dns;
    this.stopwatch = stopwatch;
    this.output = output;
    joined.addAll(cluster.nodes());
    this.observer =
        cluster.client("observer", ClientOptions.DEFAULT.withTryTimeout(Duration.ofMillis(800)));
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public Network network() {
    return network.orElseThrow();
  }

  @Override
  public Clocks clocks() {
    return clocks.orElseThrow();
  }

  @Override
  public Agents agents() {
    return crowd;
  }

  @Override
  public GitPlanners planners() {
    return commits;
  }

  @Override
  public ProviderDns provider() {
    return provider.orElseThrow();
  }

  @Override
  public Optional<NodeProcess> leader() {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Optional<NodeProcess> leader = leaderNow();
    while (leader.isEmpty() && System.nanoTime() < deadline && rest()) {
      leader = leaderNow();
    }
    return leader;
  }

  @Override
  public void awaitCalm() throws InterruptedException {
    if (isCalm()) {
      return;
    }
    long deadline = System.nanoTime() + CALM.toNanos();
    while (!isCalm() && System.nanoTime() < deadline) {
      Thread.sleep(POLL_INTERVAL);
    }
    Thread.sleep(AT_WORK);
  }

  @Override
  public void awaitCurrent(NodeProcess node) throws InterruptedException {
    Convergence.Reached reached =
        new Convergence(dns, stopwatch).awaitCurrent(node, cluster.nodes(), RETURN);
    String result =
        "%s answered like the others %.1f s after the end of the cut"
            .formatted(node.id(), reached.took().toMillis() / 1e3);
    if (!reached.behind().isEmpty()) {
      throw new IllegalStateException("not yet: " + result);
    }
    output.accept(result);
  }

  private boolean isCalm() throws InterruptedException {
    for (NodeProcess node : cluster.nodes()) {
      boolean free;
      synchronized (held) {
        free = !held.contains(node);
      }
      if (free && !node.isReady()) {
        return false;
      }
    }
    return true;
  }

  private record Led(NodeProcess node, long term) {}

  /// A node that was cut off may still consider itself the leader; the higher term is right.
  private Optional<NodeProcess> leaderNow() {
    return cluster.nodes().parallelStream()
        .flatMap(this::leads)
        .max(Comparator.comparingLong(Led::term))
        .map(Led::node);
  }

  private Stream<Led> leads(NodeProcess node) {
    return switch (observer
        .cluster()
        .report(node.grpcAddress(), StatusRequest.getDefaultInstance())) {
      case NodeReport.Answered answered when answered.status().getRole() == Role.ROLE_LEADER ->
          Stream.of(new Led(node, answered.status().getTerm()));
      case NodeReport _ -> Stream.empty();
    };
  }

  @Override
  public List<NodeProcess> reserve(NodeSelection victims, RandomGenerator random) {
    return reserve(victims, random, joined::contains);
  }

  @Override
  public List<NodeProcess> reserveEvenIfJoining(NodeSelection victims, RandomGenerator random) {
    return reserve(victims, random, _ -> true);
  }

  private List<NodeProcess> reserve(
      NodeSelection victims, RandomGenerator random, Predicate<NodeProcess> isEligible) {
    Random order = new Random(random.nextLong());
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    List<NodeProcess> nodes = tryReserve(victims, order, isEligible);
    while (nodes.isEmpty() && System.nanoTime() < deadline && rest()) {
      nodes = tryReserve(victims, order, isEligible);
    }
    return nodes;
  }

  private List<NodeProcess> tryReserve(
      NodeSelection victims, Random order, Predicate<NodeProcess> isEligible) {
    List<NodeProcess> wanted =
        victims == NodeSelection.LEADER
            ? leaderNow().stream().toList()
            : new ArrayList<>(cluster.nodes());
    synchronized (held) {
      int count = victims.count(cluster.nodes().size());
      List<NodeProcess> free =
          new ArrayList<>(
              wanted.stream()
                  .filter(isEligible)
                  .filter(node -> node.isAlive() && !held.contains(node))
                  .toList());
      if (free.size() < count) {
        return List.of();
      }
      Collections.shuffle(free, order);
      List<NodeProcess> nodes = List.copyOf(free.subList(0, count));
      held.addAll(nodes);
      return nodes;
    }
  }

  private static boolean rest() {
    try {
      Thread.sleep(POLL_INTERVAL);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void letGo(List<NodeProcess> nodes) {
    synchronized (held) {
      nodes.forEach(held::remove);
    }
  }

  @Override
  public void addNode(NodeProcess node) {
    joined.add(node);
    dns.addNode(node);
    crowd.addNode(node);
    commits.addNode(node);
    region.ifPresent(its -> its.addNode(node));
    signed.ifPresent(its -> its.addNode(node));
  }

  /// Adds the readers of a signed zone before faults begin.
  void add(SignedRun added) {
    signed = Optional.of(added);
  }

  /// Adds the load of a region before faults begin.
  void add(RegionRun added) {
    region = Optional.of(added);
  }

  /// Adds a DNS server beside the cluster before faults begin.
  void add(ProviderRun added) {
    provider = Optional.of(added);
  }

  @Override
  public void close() {
    observer.close();
  }
}
