package dev.holdfast.chaos.region;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Changes a region in all ways at once: backends fail and return, lines of plan files change,
/// deployments replace many endpoints, and single record sets are put. DNS clients at every node
/// check the answers. Planners and enactors are the caller's.
public final class RegionLoad implements AutoCloseable {

  /// One way to change a region.
  interface Part {
    /// Makes at least one change, and no new ones after the end of the load.
    void run(LoadContext load) throws InterruptedException;
  }

  /// The timeout of a planner that finds the slow backends down.
  public static final Duration SHORT_TIMEOUT = RegionBackends.SLOWNESS.dividedBy(2);

  static final Duration START = Duration.ofMinutes(15);
  private static final int ATTEMPTS = 10;
  static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final RegionOptions options;
  private final Cluster cluster;
  private final HoldfastClient client;
  private final RegionNames names;
  private final RegionBackends backends;
  private final AnswerChecks checks = new AnswerChecks();
  private final List<PoolOrder> pools;
  private final BackendHealth health;
  private final FalseFailures falseFailures;
  private final List<Part> parts;
  private final DnsClients dns;

  private RegionLoad(
      RegionOptions options,
      Cluster cluster,
      HoldfastClient client,
      HoldfastClient putClient,
      Path planDirectory)
      throws IOException {
    this.options = options;
    this.cluster = cluster;
    this.client = client;
    this.names = RegionNames.of(options);
    this.backends = RegionBackends.start(names.pools(), names.steady(), FreePorts.next());
    RegionFiles files = new RegionFiles(planDirectory, names, backends.port());
    files.writeAll(options.steadyInterval());
    this.pools = IntStream.range(0, names.pools()).mapToObj(PoolOrder::new).toList();
    this.health = new BackendHealth(client, pools);
    this.falseFailures = new FalseFailures(backends::hasFailed);
    this.parts =
        List.of(
            new BackendFailures(backends, health, pools, options.failures()),
            new ChangedLines(files),
            new Deployments(),
            new RecordPuts(putClient));
    this.dns =
        new DnsClients(
            Stream.concat(
                    pools.stream().map(PoolOrder::name),
                    names.numbered().stream().map(Watched::numbered))
                .toList(),
            () -> cluster.nodes().stream().map(NodeProcess::id).toList(),
            checks);
  }

  /// Creates the zone with all endpoints, the planners' files and the backends.
  ///
  /// @param client may do everything; closed by the caller
  /// @param putClient the same, for single record sets
  /// @param planDirectory the planners'
  public static RegionLoad prepare(
      RegionOptions options,
      Cluster cluster,
      HoldfastClient client,
      HoldfastClient putClient,
      Path planDirectory)
      throws IOException, InterruptedException {
    RegionLoad load = new RegionLoad(options, cluster, client, putClient, planDirectory);
    try {
      load.fill();
      return load;
    } catch (RuntimeException | InterruptedException failed) {
      load.close();
      throw failed;
    }
  }

  private void fill() throws InterruptedException {
    retryUntilDone(() -> {
      if (client.zones().find(RegionNames.ZONE).isEmpty()) {
        client.zones().create(EmptyZone.named(RegionNames.ZONE));
      }
    });
    retryUntilDone(() -> {
      Plan plan = client.plans().submit("first contents", names::first);
      client
          .plans()
          .enact(
              EnactPlanRequest.newBuilder()
                  .setGeneration(plan.getGeneration())
                  .setAllEndpoints(true)
                  .build());
    });
  }

  /// Repeats a step for which the store did not answer in time, as may happen while it starts.
  private static void retryUntilDone(Runnable step) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        step.run();
        return;
      } catch (UnreachableException | OutcomeUnknownException failed) {
        if (attempt == ATTEMPTS) {
          throw failed;
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /// Waits until this many planners have reported all backends, and found them healthy by majority.
  /// From then on DNS answers are checked.
  ///
  /// @param alive throws if a planner has ended
  /// @throws ClusterException if that takes too long
  public void awaitPlanners(int planners, Runnable alive) throws InterruptedException {
    long deadline = System.nanoTime() + START.toNanos();
    // A first check of each steady backend takes one interval, and listing them all is costly.
    Duration pause = names.steady() == 0 ? POLL_INTERVAL : options.steadyInterval().dividedBy(10);
    while (!health.areAllUp(planners) || !health.areAllReported(options.checks(), planners)) {
      alive.run();
      if (System.nanoTime() > deadline) {
        throw new ClusterException(
            "%d planners have not found all backends healthy after %d min"
                .formatted(planners, START.toMinutes()));
      }
      Thread.sleep(pause);
    }
    falseFailures.clear();
    health.watch();
    cluster.nodes().forEach(this::addNode);
  }

  /// Takes the results that a planner of this process is about to send.
  public void reported(String planner, List<BackendReport> results) {
    results.forEach(it ->
        falseFailures.reported(
            planner, RegionBackends.addressIn(it.getCheck()), !it.getProblem().isEmpty()));
  }

  RegionBackends backends() {
    return backends;
  }

  BackendHealth health() {
    return health;
  }

  /// Adds a node to those that DNS clients query.
  public void addNode(NodeProcess node) {
    dns.begin(node.id(), node.dnsAddress());
  }

  /// Changes the region for as long as this, and returns when the last change is live.
  RegionTimes run(Duration duration) throws InterruptedException {
    Instant end = Instant.now().plus(duration);
    return run(() -> Instant.now().isBefore(end));
  }

  /// @param going whether to begin new changes
  public RegionTimes run(BooleanSupplier going) throws InterruptedException {
    RegionTimes times = new RegionTimes();
    LoadContext load = new LoadContext(names, client, dns, times, going);
    // A virtual thread would wait while others write a file or build a plan, and measure that.
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory())) {
      List<Future<?>> running = new ArrayList<>();
      for (Part part : parts) {
        running.add(
            threads.submit(() -> {
              part.run(load);
              return null;
            }));
      }
      for (Future<?> part : running) {
        try {
          part.get();
        } catch (ExecutionException failed) {
          threads.shutdownNow();
          throw new IllegalStateException("the load ended early", failed.getCause());
        }
      }
    }
    return times;
  }

  /// @param memory by program, the most resident memory of a process, in bytes
  public RegionReport report(RegionTimes times, Map<String, Long> memory) {
    Set<String> mistaken = new HashSet<>(checks.unexpected());
    mistaken.retainAll(pools.stream().map(pool -> pool.name().question().name()).toList());
    mistaken.addAll(health.mistaken());
    pools.stream()
        .filter(pool -> falseFailures.isAnyOf(pool.addresses(PoolStates.all())))
        .forEach(pool -> mistaken.add(pool.name().question().name()));
    AnswerChecks.Result answers = checks.result(mistaken);
    List<String> problems = new ArrayList<>(answers.faults());
    problems.addAll(times.problems());
    if (!checks.haveAllAnswered()) {
      problems.add("a node never answered");
    }
    return new RegionReport(
        options, times.micros(), memory, answers, mistaken.size(), problems, Optional.empty());
  }

  @Override
  public void close() {
    health.close();
    dns.close();
    backends.close();
  }
}
