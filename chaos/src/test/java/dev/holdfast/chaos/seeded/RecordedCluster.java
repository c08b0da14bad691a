package dev.holdfast.chaos.seeded;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Recorder;
import dev.holdfast.chaos.judge.JudgeResult;
import dev.holdfast.chaos.judge.LogJudge;
import dev.holdfast.chaos.judge.RuleViolation;
import dev.holdfast.chaos.judge.SessionJudge;
import dev.holdfast.chaos.judge.SumJudge;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.LogArchive;
import dev.holdfast.chaos.judge.order.LinearizabilityJudge;
import dev.holdfast.chaos.judge.watch.WatchJudge;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster of real nodes whose clients record every call.
final class RecordedCluster implements AutoCloseable {

  private static final Duration SEARCH = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
  private static final Duration TRY = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final boolean sound;
  private final Stopwatch stopwatch = Stopwatch.start();
  private final History history = new History();
  private final List<HoldfastClient> clients = new ArrayList<>();
  private final Map<String, HoldfastClient> looks = new HashMap<>();
  private final List<RuleViolation> seen = new ArrayList<>();

  private RecordedCluster(Cluster cluster, boolean sound) {
    this.cluster = cluster;
    this.sound = sound;
  }

  /// @param sound whether the cluster runs without a bug
  static RecordedCluster open(ClusterOptions options, boolean sound) throws InterruptedException {
    return new RecordedCluster(Cluster.start(options), sound);
  }

  /// How often to repeat a fault that shows a bug only by chance.
  int rounds() {
    return sound ? 2 : 6;
  }

  /// How long to wait for the answer to a write that cannot be synced. A correct node gives none.
  Duration untilUnsyncedIsAcknowledged() {
    return Duration.ofSeconds(sound ? 3 : 60);
  }

  /// How long to wait for a node that must stop serving. One with a bug does not.
  Duration untilOutOfService() {
    return Duration.ofSeconds(sound ? 60 : 6);
  }

  Cluster cluster() {
    return cluster;
  }

  /// The node of a one-node cluster.
  NodeProcess only() {
    return cluster.nodes().getFirst();
  }

  NodeProcess node(String id) {
    return cluster.nodes().stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
  }

  Caller caller(String session) {
    return caller(session, cluster.grpcAddresses(), Duration.ofSeconds(30));
  }

  /// A client that uses only this node.
  Caller callerOf(NodeProcess node, String session, Duration deadline) {
    return caller(session, List.of(node.grpcAddress()), deadline);
  }

  /// A client that does not repeat a call because a node is slow. The answer to a repeated change
  /// may name no place in the log, and then it is not compared with the protocol's.
  Caller callerWithLongAttempts(String session) {
    return callerWithLongAttempts(session, TIMEOUT);
  }

  Caller callerWithLongAttempts(String session, Duration deadline) {
    return caller(session, cluster.grpcAddresses(), deadline, deadline);
  }

  Caller caller(String session, List<String> addresses, Duration deadline) {
    return caller(session, addresses, deadline, TRY);
  }

  private Caller caller(
      String session, List<String> addresses, Duration deadline, Duration attempt) {
    HoldfastClient client =
        HoldfastClient.connect(
            addresses,
            ClientOptions.DEFAULT
                .withCaller(session)
                .withDeadline(deadline)
                .withTryTimeout(attempt),
            List.of(new Recorder(history, session, stopwatch)));
    clients.add(client);
    return new Caller(client);
  }

  /// Waits until all running nodes agree on a leader.
  NodeProcess leader() throws InterruptedException {
    return leader(cluster.nodes().stream().filter(NodeProcess::isAlive).toList(), Optional.empty());
  }

  /// Waits until the other nodes have another leader than `old`.
  NodeProcess leaderBeside(NodeProcess old) throws InterruptedException {
    List<NodeProcess> others = cluster.nodes().stream().filter(node -> node != old).toList();
    return leader(others, Optional.of(old.id()));
  }

  private NodeProcess leader(List<NodeProcess> asked, Optional<String> not)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      Set<String> leaders =
          asked.stream().map(node -> status(node).getLeaderId()).collect(Collectors.toSet());
      Optional<String> leader = leaders.stream().findFirst().filter(id -> !id.isEmpty());
      if (leaders.size() == 1 && leader.isPresent() && !leader.equals(not)) {
        return node(leader.get());
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new IllegalStateException("no leader was agreed on within " + TIMEOUT);
  }

  /// The status of a node; this call is not recorded.
  StatusResponse status(NodeProcess node) {
    return looks
        .computeIfAbsent(
            node.id(),
            _ ->
                HoldfastClient.connect(
                    List.of(node.grpcAddress()),
                    ClientOptions.DEFAULT.withCaller("look").withDeadline(TIMEOUT)))
        .cluster()
        .status(StatusRequest.getDefaultInstance());
  }

  void killAndStart(NodeProcess node) throws InterruptedException {
    node.kill();
    node.start();
    cluster.awaitReady();
  }

  /// Whether no session has received older data than before.
  boolean sessionsHold() {
    return SessionJudge.judge(history).held();
  }

  /// Adds a finding of the scenario itself.
  void addViolation(RuleViolation violation) {
    seen.add(violation);
  }

  /// Whether the scenario itself has found this rule broken.
  boolean hasViolation(String rule) {
    return seen.stream().anyMatch(violation -> violation.rule().equals(rule));
  }

  /// The violations of all judges, after the clients and nodes have stopped.
  List<RuleViolation> violations() throws IOException {
    clients.forEach(HoldfastClient::close);
    clients.clear();
    cluster.nodes().parallelStream().forEach(NodeProcess::kill);
    Map<String, Path> directories = new TreeMap<>();
    cluster.nodes().forEach(node -> directories.put(node.id(), node.dataDirectory()));
    CommittedLog log = CommittedLog.of(directories, LogArchive.NONE);
    return Stream.concat(
            seen.stream(),
            Stream.of(
                    LogJudge.judge(history, log),
                    LinearizabilityJudge.judge(history, SEARCH),
                    WatchJudge.judge(history, log),
                    SessionJudge.judge(history),
                    SumJudge.judge(history, log))
                .map(JudgeResult::violations)
                .flatMap(List::stream))
        .toList();
  }

  @Override
  public void close() {
    clients.forEach(HoldfastClient::close);
    looks.values().forEach(HoldfastClient::close);
    cluster.close();
  }
}
