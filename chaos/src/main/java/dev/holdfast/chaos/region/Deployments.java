package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.Plan;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Submits plans that change many endpoints, one after the other.
final class Deployments implements RegionLoad.Part {

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// The node counts all endpoints of the plan each time.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private long version = 1;

  @Override
  public void run(LoadContext load) throws InterruptedException {
    while (load.isGoing()) {
      try {
        deploy(load);
      } catch (HoldfastException _) {
        // Without an answer the plan may go live or not; the next one is newer.
      }
      Thread.sleep(PAUSE);
    }
  }

  private void deploy(LoadContext load) throws InterruptedException {
    version++;
    Instant began = Instant.now();
    Plan plan = load.client().plans().submit("deployment", () -> load.names().deployment(version));
    List<Awaited> sample =
        load.names().deployedSample().stream()
            .map(question -> new Awaited(Watched.numbered(question), addresses(version)::equals))
            .toList();
    String what = "plan %d, deployment %d,".formatted(plan.getGeneration(), version);
    if (load.await(what, sample).isPresent() && isLiveEverywhere(load, plan)) {
      load.times().add(Measured.DEPLOYMENT, Duration.between(began, Instant.now()));
    }
  }

  private static boolean isLiveEverywhere(LoadContext load, Plan plan) throws InterruptedException {
    Instant deadline = Instant.now().plus(LoadContext.TIMEOUT);
    long waiting = waiting(load, plan);
    while (waiting > 0) {
      if (Instant.now().isAfter(deadline)) {
        load.times()
            .add(
                "plan %d is not live at %d of %d names"
                    .formatted(plan.getGeneration(), waiting, plan.getEndpointCount()));
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
      waiting = waiting(load, plan);
    }
    return true;
  }

  /// Nothing waits for a plan that was cleaned up.
  private static long waiting(LoadContext load, Plan plan) {
    GetPlanRequest request =
        GetPlanRequest.newBuilder().setGeneration(plan.getGeneration()).build();
    return load.client().plans().page(request).getWaitingEndpointCount();
  }

  static Set<InetAddress> addresses(long version) {
    return PlanAddresses.of(version, Family.A).stream()
        .map(InetAddress::ofLiteral)
        .collect(Collectors.toSet());
  }
}
