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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Compares a drain of an address that many names have with a plan that takes an address from as
/// many names. Each has a zone of its own, and is timed until all nodes answer with the change. The
/// end of the drain is timed too, because planners have to plan every name for it.
public final class RegionDrain {

  /// The times of all rounds.
  public record Times(
      int names, List<Duration> drains, List<Duration> undrains, List<Duration> plans) {}

  private static final int ROUNDS = 3;
  private static final Duration SAMPLE = Duration.ofSeconds(1);
  private static final Duration IDLE_PER_SAMPLE = Duration.ofMillis(300);

  /// For each name.
  private static final Duration LONGEST_COMPARISON = Duration.ofMillis(2);

  private static final String POOLED = "drain.example.";
  private static final String PLANNED = "plan.example.";

  /// The pool's members have the status `up`, so planners send nothing to these addresses.
  private static final List<String> ADDRESSES = List.of("127.98.0.1", "127.98.0.2", "127.98.0.3");

  /// The lines of a file. Larger ones would exceed what a planner reads.
  private static final int LINES = 2_000;

  private final HoldfastClient client;
  private final int names;
  private final List<AgentProcess> planners;
  private final Runnable alive;

  private RegionDrain(
      HoldfastClient client, int names, List<AgentProcess> planners, Runnable alive) {
    this.client = client;
    this.planners = planners;
    this.names = names;
    this.alive = alive;
  }

  /// @param folder from which running planners read their files
  /// @param alive throws if a planner or an enactor has ended
  /// @throws ClusterException if a change does not become live
  static Times measure(
      HoldfastClient client, Path folder, int names, List<AgentProcess> planners, Runnable alive)
      throws IOException, InterruptedException {
    RegionDrain step = new RegionDrain(client, names, planners, alive);
    client.zones().create(EmptyZone.named(POOLED));
    client.zones().create(EmptyZone.named(PLANNED));
    step.writeFiles(folder);
    List<Duration> drains = new ArrayList<>();
    List<Duration> plans = new ArrayList<>();
    List<Duration> undrains = new ArrayList<>();
    step.awaitUndrained();
    for (int round = 0; round < ROUNDS; round++) {
      step.plan(ADDRESSES);
      step.awaitIdlePlanners();
      plans.add(step.plan(ADDRESSES.subList(1, ADDRESSES.size())));
      drains.add(step.drain());
      step.awaitIdlePlanners();
      undrains.add(step.undrain());
    }
    return new Times(names, drains, undrains, plans);
  }

  /// Planners skip hidden folders, so they see all files at once.
  private void writeFiles(Path folder) throws IOException {
    Path hidden = Files.createDirectory(folder.resolve(".new"));
    String record =
        ": {type: A, ttl: %d, values: [%s], dynamic: {pools: {main: {values: [%s]}}, rules: [{pool: main}]}}%n"
            .formatted(
                RegionNames.TTL_SECONDS,
                String.join(", ", ADDRESSES),
                ADDRESSES.stream()
                    .map("{value: %s, status: up}"::formatted)
                    .collect(Collectors.joining(", ")));
    for (int first = 0; first < names; first += LINES) {
      Path file = hidden.resolve("part-%04d.yaml".formatted(first / LINES));
      try (BufferedWriter out = Files.newBufferedWriter(file)) {
        for (int i = first; i < Math.min(names, first + LINES); i++) {
          out.write(label(i) + record);
        }
      }
    }
    Files.move(hidden, folder.resolve(POOLED), StandardCopyOption.ATOMIC_MOVE);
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
    return answered(awaitUndrained(), beganNanos);
  }

  /// After a change, each planner compares the changed names again. That must not slow down the
  /// next measurement. Planners with many health checks are never idle, so the wait has a limit.
  private void awaitIdlePlanners() throws InterruptedException {
    long deadline = System.nanoTime() + LONGEST_COMPARISON.multipliedBy(names).toNanos();
    Duration before;
    do {
      before = plannerTime();
      Thread.sleep(SAMPLE);
    } while (plannerTime().minus(before).compareTo(IDLE_PER_SAMPLE) > 0
        && System.nanoTime() - deadline < 0);
  }

  private Duration plannerTime() {
    return planners.stream().map(AgentProcess::processorTime).reduce(Duration.ZERO, Duration::plus);
  }

  /// Waits until all pooled names have the address, and a planner would take it out.
  ///
  /// @return the revision at which they do
  private long awaitUndrained() throws InterruptedException {
    SurveyDrainRequest preview =
        SurveyDrainRequest.newBuilder()
            .addNetworks(ADDRESSES.getFirst())
            .addScopes(AccessScope.newBuilder().setZone(POOLED))
            .setProgressOnly(true)
            .build();
    return await(
            "the plan of zone " + POOLED,
            () -> client.drains().survey(preview),
            survey ->
                survey.getSummary().getRemainingCount() == names
                    && survey.getSummary().getPendingCount() > 0)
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
