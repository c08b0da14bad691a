package dev.holdfast.chaos.run.client;

import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.Agents;
import dev.holdfast.chaos.fault.EnactorControl;
import dev.holdfast.chaos.hold.Gate;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/// All clients of a run except the DNS queries.
public final class WorkloadClients implements Agents {

  static final int WRITERS = 3;

  private static final int ENACTORS = EnactorClient.KINDS.size();

  private final RecordedClients callers;
  private final Samples samples;
  private final long seed;
  private final long generationOffset;
  private final Backpressure backpressure = new Backpressure();
  private final List<EnactorControl> controls =
      IntStream.rangeClosed(1, ENACTORS).mapToObj(i -> new EnactorControl("enactor-" + i)).toList();
  private final Gate planning = new Gate();
  private final AtomicLong acknowledged = new AtomicLong();
  private final LongAdder watched = new LongAdder();
  private final List<HoldfastClient> clients = new ArrayList<>();
  private final List<ClientLoop> steady = new ArrayList<>();
  private final List<ClientLoop> endless = new ArrayList<>();
  private final ExecutorService echoes = Executors.newVirtualThreadPerTaskExecutor();
  private List<HoldfastClient> echoing = List.of();
  private volatile boolean repeats;
  private volatile boolean going = true;

  /// @param generationOffset the result of [Zone#renumber], or 0 in a new zone
  public WorkloadClients(
      RecordedClients callers, Samples samples, long seed, long generationOffset) {
    this.generationOffset = generationOffset;
    this.callers = callers;
    this.samples = samples;
    this.seed = seed;
  }

  public void start(List<NodeProcess> nodes) {
    echoing = List.of(keep(callers.anywhere("echo-1")), keep(callers.anywhere("echo-2")));
    plan(1, planning);
    plan(2, new Gate());
    steady.add(
        ClientLoop.start("housekeeper", new CleanUpClient(keep(callers.anywhere("housekeeper")))));
    steady.add(
        ClientLoop.start(
            "prober", new StateSumClient(keep(callers.anywhere("prober")), callers.cluster())));
    for (int i = 0; i < ENACTORS; i++) {
      enact(i, controls.get(i).enactorName());
    }
    for (int i = 1; i <= WRITERS; i++) {
      HoldfastClient client = keep(callers.anywhere("writer-" + i));
      steady.add(
          ClientLoop.start(
              "writer-" + i,
              backpressure.slowing(new Writer(client, samples, this, i, seed, acknowledged))));
    }
    nodes.forEach(this::addNode);
  }

  /// Adds readers and a watcher for a node.
  public void addNode(NodeProcess node) {
    read(node, Work.LINEARIZABLE_READS);
    read(node, Work.REVISION_READS);
    read(node, Work.LOCAL_READS);
    String name = "watcher-" + node.id();
    endless.add(
        ClientLoop.start(name, new Watcher(keep(callers.first("watcher", name, node)), watched)));
  }

  private void read(NodeProcess node, Work work) {
    String name = "reader-%s-%s".formatted(node.id(), work.name().toLowerCase(Locale.ROOT));
    HoldfastClient client = keep(callers.only("reader", name, node));
    Random random = new Random(seed + name.hashCode());
    steady.add(
        ClientLoop.start(
            name, backpressure.slowing(new Reader(client, samples, work, acknowledged, random))));
  }

  private void plan(int number, Gate gate) {
    String name = "planner-" + number;
    HoldfastClient client = keep(callers.anywhere(name));
    steady.add(
        ClientLoop.start(
            name,
            backpressure.slowing(new PlannerClient(client, samples, gate, generationOffset))));
  }

  private ClientLoop enact(int kind, String name) {
    StepHook pace = controls.get(kind).and(EnactorClient.timed(samples, callers.stopwatch()));
    ClientLoop loop =
        ClientLoop.start(
            name,
            () ->
                new EnactorClient(callers.anywhere(name), EnactorClient.KINDS.get(kind), pace)
                    .run());
    synchronized (this) {
      endless.add(loop);
    }
    return loop;
  }

  private synchronized HoldfastClient keep(HoldfastClient client) {
    clients.add(client);
    return client;
  }

  /// The offset keeps the ids of one segment apart from those that the store remembers of the last.
  String requestId(String writer, long number) {
    return "%s-%d-%d".formatted(writer, generationOffset, number);
  }

  boolean repeats() {
    return repeats;
  }

  boolean isGoing() {
    return going;
  }

  /// Sends a put three times at once, and returns the first response.
  PutRecordSetsResponse thrice(PutRecordSetsRequest put) {
    List<CompletableFuture<Optional<PutRecordSetsResponse>>> sent =
        echoing.stream()
            .map(client -> CompletableFuture.supplyAsync(() -> quietly(client, put), echoes))
            .toList();
    PutRecordSetsResponse response = echoing.getFirst().recordSets().put(put);
    sent.forEach(CompletableFuture::join);
    return response;
  }

  private static Optional<PutRecordSetsResponse> quietly(
      HoldfastClient client, PutRecordSetsRequest put) {
    try {
      return Optional.of(client.recordSets().put(put));
    } catch (HoldfastException _) {
      return Optional.empty();
    }
  }

  public long watched() {
    return watched.sum();
  }

  @Override
  public List<EnactorControl> enactors() {
    return controls;
  }

  @Override
  public AutoCloseable duplicate(String enactor) {
    int kind = controls.stream().map(EnactorControl::enactorName).toList().indexOf(enactor);
    ClientLoop duplicateEnactor = enact(kind, enactor);
    return duplicateEnactor::interrupt;
  }

  @Override
  public Gate planning() {
    return planning;
  }

  @Override
  public void repeatRequests(boolean on) {
    repeats = on;
  }

  /// Ends all clients without waiting for their calls, which a failed cluster may never answer.
  public synchronized void abort() {
    going = false;
    steady.forEach(ClientLoop::interrupt);
    endless.forEach(ClientLoop::interrupt);
    echoes.shutdownNow();
    clients.forEach(HoldfastClient::close);
  }

  /// Stops all clients.
  ///
  /// @return those that failed
  public List<String> stop() throws InterruptedException {
    going = false;
    steady.forEach(ClientLoop::stop);
    List<String> broken = new ArrayList<>();
    for (ClientLoop loop : steady) {
      loop.await().ifPresent(broken::add);
    }
    endless.forEach(ClientLoop::interrupt);
    for (ClientLoop loop : endless) {
      loop.await().ifPresent(broken::add);
    }
    clients.forEach(HoldfastClient::close);
    echoes.close();
    return broken;
  }
}
