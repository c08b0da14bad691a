package dev.holdfast.chaos.region;

import dev.holdfast.chaos.cluster.AgentProcess;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.cli.drain.DrainWait;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainRequest;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Compares the drain and the failure of a backend that many names share with a plan that takes an
/// address from as many names. The plan has a zone of its own. Each change is timed until all nodes
/// answer with it.
public final class RegionDrain {

  /// The times of all rounds.
  public record Times(
      int names,
      List<Duration> drains,
      List<Duration> undrains,
      List<Duration> failOvers,
      List<Duration> plans) {}

  private static final int ROUNDS = 3;
  private static final Duration SAMPLE = Duration.ofSeconds(1);
  private static final Duration IDLE_PER_SAMPLE = Duration.ofMillis(300);

  /// For each name.
  private static final Duration MAX_COMPARISON = Duration.ofMillis(2);

  private static final String POOLED = "drain.example.";
  private static final String PLANNED = "plan.example.";

  /// The first one is drained, and the last one fails. Planners check only the last one.
  private static final List<String> ADDRESSES = List.of("127.98.0.1", "127.98.0.2", "127.98.0.3");

  /// The lines of a file. Larger ones would exceed what a planner reads.
  private static final int LINES = 2_000;

  private final HoldfastClient client;
  private final RegionLoad load;
  private final int names;
  private final List<AgentProcess> planners;
  private final Runnable alive;

  private RegionDrain(
      HoldfastClient client,
      RegionLoad load,
      int names,
      List<AgentProcess> planners,
      Runnable alive) {
    this.client = client;
    this.planners = planners;
    this.load = load;
    this.names = names;
    this.alive = alive;
  }

  /// @param directory from which running planners read their files
  /// @param alive throws if a planner or an enactor has ended
  /// @throws ClusterException if a change does not become live
  static Times measure(
      HoldfastClient client,
      RegionLoad load,
      Path directory,
      int names,
      List<AgentProcess> planners,
      Runnable alive)
      throws IOException, InterruptedException {
    RegionDrain step = new RegionDrain(client, load, names, planners, alive);
    client.zones().create(EmptyZone.named(POOLED));
    client.zones().create(EmptyZone.named(PLANNED));
    load.backends().add(ADDRESSES.getLast());
    step.writeFiles(directory);
    List<Duration> failOvers = new ArrayList<>();
    List<Duration> drains = new ArrayList<>();
    List<Duration> plans = new ArrayList<>();
    List<Duration> undrains = new ArrayList<>();
    step.awaitAnswering(ADDRESSES.getLast(), names);
    for (int round = 0; round < ROUNDS; round++) {
      step.plan(ADDRESSES);
      step.awaitIdlePlanners();
      plans.add(step.plan(ADDRESSES.subList(1, ADDRESSES.size())));
      drains.add(step.drain());
      step.awaitIdlePlanners();
      undrains.add(step.undrain());
      failOvers.add(step.failOver());
    }
    return new Times(names, drains, undrains, failOvers, plans);
  }

  /// Planners skip hidden directories, so they see all files at once.
  private void writeFiles(Path directory) throws IOException {
    Path hidden = Files.createDirectory(directory.resolve(".new"));
    String record =
        """
        : {type: A, ttl: %d, values: [%s, %s, %s], dynamic: {pools: {main: {values: \
        [{value: %2$s, status: up}, {value: %3$s, status: up}, {value: %4$s}]}}, rules: [{pool: main}]}, \
        octodns: {healthcheck: {protocol: HTTP, port: %5$d, path: /, host: backend}}, \
        holdfast: {interval: 200ms, rise: 1}}
        """
            .formatted(
                RegionNames.TTL_SECONDS,
                ADDRESSES.get(0),
                ADDRESSES.get(1),
                ADDRESSES.get(2),
                load.backends().port());
    for (int first = 0; first < names; first += LINES) {
      Path file = hidden.resolve("part-%04d.yaml".formatted(first / LINES));
      try (BufferedWriter out = Files.newBufferedWriter(file)) {
        for (int i = first; i < Math.min(names, first + LINES); i++) {
          out.write(label(i) + record);
        }
      }
    }
    Files.move(hidden, directory.resolve(POOLED), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String label(int index) {
    return "name-%06d".formatted(index);
  }

  private Duration plan(List<String> addresses) throws InterruptedException {
    PlannedEndpoint any =
        PlannedEndpoint.newBuilder().addRecordSets(RegionNames.addresses(addresses)).build();
    Iterable<PlannedEndpoint> endpoints =
        () ->
            IntStream.range(0, names)
                .mapToObj(i -> any.toBuilder().setName(label(i) + "." + PLANNED).build())
                .iterator();
    long beganNanos = System.nanoTime();
    long generation = client.plans().submit("beside a drain", () -> endpoints).getGeneration();
    GetPlanRequest request = GetPlanRequest.newBuilder().setGeneration(generation).build();
    GetPlanResponse live =
        await(
            "plan " + generation,
            () -> client.plans().page(request),
            plan -> plan.getWaitingEndpointCount() == 0);
    return answered(live.getHeader().getRevision(), beganNanos);
  }

  private Duration drain() throws InterruptedException {
    long beganNanos = System.nanoTime();
    DrainRequest request =
        DrainRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason("benchmark"))
            .addNetworks(ADDRESSES.getFirst())
            .addScopes(AccessScope.newBuilder().setZone(POOLED))
            .build();
    long id = client.drains().drain(request).getDrain().getId();
    SurveyDrainResponse survey =
        DrainWait.untilSettled(client, id, LoadContext.TIMEOUT, _ -> alive.run());
    if (survey.getSummary().getRemainingCount() > 0) {
      throw new ClusterException(
          "drain %d has not reached %,d of %,d names"
              .formatted(id, survey.getSummary().getRemainingCount(), names));
    }
    return answered(survey.getHeader().getRevision(), beganNanos);
  }

  private Duration undrain() throws InterruptedException {
    long id =
        client.drains().list(ListDrainsRequest.getDefaultInstance()).toList().getFirst().getId();
    long beganNanos = System.nanoTime();
    client.drains().undrain(UndrainRequest.newBuilder().setId(id).build());
    return answered(awaitAnswering(ADDRESSES.getFirst(), names), beganNanos);
  }

  /// Lets the checked backend fail, and return after the measurement.
  private Duration failOver() throws InterruptedException {
    String backend = ADDRESSES.getLast();
    Instant began = Instant.now();
    long beganNanos = System.nanoTime();
    load.backends().set(backend, true);
    Instant live = began.plus(answered(awaitAnswering(backend, 0), beganNanos));
    Instant decision =
        load.health()
            .decision(backend, true, began)
            .orElseThrow(() ->
                new ClusterException(
                    "backend %s was found down before it failed: the machine is busy"
                        .formatted(backend)));
    load.backends().set(backend, false);
    awaitAnswering(backend, names);
    return Duration.between(decision, live);
  }

  /// After a change, each planner compares the changed names again. That must not slow down the
  /// next measurement. Planners with many health checks are never idle, so the wait has a limit.
  private void awaitIdlePlanners() throws InterruptedException {
    long deadline = System.nanoTime() + MAX_COMPARISON.multipliedBy(names).toNanos();
    Duration before;
    do {
      before = plannerTime();
      Thread.sleep(SAMPLE);
    } while (plannerTime().minus(before).compareTo(IDLE_PER_SAMPLE) > 0
        && System.nanoTime() - deadline < 0);
  }

  private Duration plannerTime() {
    return planners.stream().map(AgentProcess::cpuTime).reduce(Duration.ZERO, Duration::plus);
  }

  /// Waits until exactly `count` of the pooled names answer with the address.
  ///
  /// @return the revision at which they do
  private long awaitAnswering(String address, int count) throws InterruptedException {
    SurveyDrainRequest preview =
        SurveyDrainRequest.newBuilder()
            .addNetworks(address)
            .addScopes(AccessScope.newBuilder().setZone(POOLED))
            .setProgressOnly(true)
            .build();
    return await(
            "the change of " + address + " in zone " + POOLED,
            () -> client.drains().survey(preview),
            survey -> survey.getSummary().getRemainingCount() == count)
        .getHeader()
        .getRevision();
  }

  private <T> T await(String what, Supplier<T> read, Predicate<T> isLive)
      throws InterruptedException {
    long deadline = System.nanoTime() + RegionLoad.START.toNanos();
    while (true) {
      long beganNanos = System.nanoTime();
      T found = read.get();
      if (isLive.test(found)) {
        return found;
      }
      alive.run();
      if (beganNanos - deadline > 0) {
        throw new ClusterException(
            "%s is not live after %d min".formatted(what, RegionLoad.START.toMinutes()));
      }
      DrainWait.pause(beganNanos);
    }
  }

  private Duration answered(long revision, long beganNanos) throws InterruptedException {
    List<String> behind = DrainWait.untilAnswered(client, revision, LoadContext.TIMEOUT);
    if (!behind.isEmpty()) {
      throw new ClusterException(String.join("; ", behind));
    }
    return Duration.ofNanos(System.nanoTime() - beganNanos);
  }
}
