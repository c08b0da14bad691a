package dev.holdfast.chaos.run;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.region.RegionLoad;
import dev.holdfast.chaos.region.RegionOptions;
import dev.holdfast.chaos.region.RegionReport;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.client.RecordedClients;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.UpdateBackendsRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;

/// A small region beside the other clients of a run. Its planners are threads of this process, and
/// the run's enactors make their plans live.
final class RegionRun implements AutoCloseable {

  private static final RegionOptions OPTIONS =
      new RegionOptions(60, 50, 10, 10, Duration.ofHours(1));

  private static final int PLANNERS = 3;
  private static final Duration EVERY = Duration.ofMillis(500);

  private final List<HoldfastClient> clients = new ArrayList<>();
  private final List<Thread> planners = new ArrayList<>();
  private final AtomicBoolean going = new AtomicBoolean(true);
  private final RecordedClients callers;
  private final RegionLoad load;
  private final CompletableFuture<RegionReport> report;

  private RegionRun(Cluster cluster, RecordedClients callers, Path plans)
      throws IOException, InterruptedException {
    this.callers = callers;
    this.load = RegionLoad.prepare(OPTIONS, cluster, client("region"), client("region"), plans);
    for (int number = 1; number <= PLANNERS; number++) {
      plan("region-planner-" + number, plans, number == PLANNERS);
    }
    load.awaitPlanners(PLANNERS, () -> {});
    this.report = CompletableFuture.supplyAsync(this::change, Thread::startVirtualThread);
  }

  /// Returns when planners have found all backends healthy, and changes have begun.
  ///
  /// @param directory for plan files
  static RegionRun start(Cluster cluster, RecordedClients callers, Path directory)
      throws IOException, InterruptedException {
    return new RegionRun(cluster, callers, Files.createDirectory(directory.resolve("plans")));
  }

  private HoldfastClient client(String name) {
    HoldfastClient client = callers.anywhere(name);
    clients.add(client);
    return client;
  }

  /// @param hasShortTimeout whether it has a timeout that slow backends exceed
  private void plan(String name, Path plans, boolean hasShortTimeout) {
    HealthChecks checks =
        new HealthChecks(
            HealthChecks.INTERVAL,
            hasShortTimeout ? RegionLoad.SHORT_TIMEOUT : HealthChecks.TIMEOUT);
    HoldfastClient client = callers.through(name, new Reports());
    clients.add(client);
    planners.add(
        Thread.ofVirtual()
            .name(name)
            .start(() -> {
              try (PlannerLoop planner =
                  new PlannerLoop(client, name, plans, EVERY, Duration.ZERO, checks)) {
                planner.run();
              } catch (InterruptedException _) {
                // The run ends.
              }
            }));
  }

  private RegionReport change() {
    try {
      return load.report(load.run(going::get), Map.of());
    } catch (InterruptedException interrupted) {
      throw new CompletionException(interrupted);
    }
  }

  void addNode(NodeProcess node) {
    load.addNode(node);
  }

  /// Stops the changes, and waits until all are live. Enactors must still work.
  Check stop() {
    going.set(false);
    RegionReport result = report.join();
    close();
    return Check.of(
        "region",
        "Addresses follow health checks, plan files and deployments at every node, and no answer is"
            + " empty or older than an earlier one.",
        result.counts(),
        result.problems());
  }

  @Override
  public void close() {
    going.set(false);
    planners.forEach(Thread::interrupt);
    load.close();
    clients.forEach(HoldfastClient::close);
  }

  /// Shows the load what a planner reports about backends.
  private final class Reports implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void sendMessage(Q message) {
          if (message instanceof UpdateBackendsRequest update) {
            load.reported(update.getPlanner(), update.getBackendsList());
          }
          super.sendMessage(message);
        }
      };
    }
  }
}
