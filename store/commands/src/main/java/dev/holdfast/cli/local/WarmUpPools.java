package dev.holdfast.cli.local;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.enactor.StoredPlans;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetRecordSetsRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

/// The part of a warm-up that plans a large zone with pools, and then lets their backend fail. The
/// AOT caches of planners and nodes then know the code of a first plan and of a mass failover.
final class WarmUpPools {

  private static final String ZONE = "pools.example.";
  private static final String PLANNER = "pools";

  /// The zone grows with the time of the load, so that a short warm-up stays short.
  private static final int NAMES_PER_SECOND = 400;

  private static final int MAX_NAMES = 24_000;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(10);

  private final HoldfastClient client;
  private final PlannerLoop planner;
  private final int names;

  private WarmUpPools(HoldfastClient client, PlannerLoop planner, int names) {
    this.client = client;
    this.planner = planner;
    this.names = names;
  }

  /// @param plans an empty directory
  static void run(HoldfastClient client, Path plans, Duration load)
      throws IOException, InterruptedException {
    int names = Math.clamp(load.toSeconds() * NAMES_PER_SECOND, 1, MAX_NAMES);
    HoldfastTarget.createIfMissing(client, ZONE);
    var checks = new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT);
    try (var planner =
        new PlannerLoop(client, PLANNER, plans, Duration.ZERO, Duration.ZERO, checks)) {
      var pools = new WarmUpPools(client, planner, names);
      try (var backend = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
        Thread.ofVirtual().start(() -> accept(backend));
        Files.write(
            plans.resolve(ZONE + "yaml"),
            IntStream.range(0, names).mapToObj(i -> entry(i, backend.getLocalPort())).toList());
        pools.planUntilAddresses(2);
      }
      pools.planUntilAddresses(1);
    }
  }

  private static void accept(ServerSocket backend) {
    try {
      while (true) {
        backend.accept().close();
      }
    } catch (IOException _) {
      // The backend is closed, so that its health check fails.
    }
  }

  /// A name with the checked backend, and with an address of its own that nothing contacts.
  private static String entry(int index, int port) {
    return """
    n%1$05d:
      type: A
      ttl: 60
      value: 127.1.%2$d.%3$d
      dynamic:
        pools:
          main:
            values: [{value: 127.0.0.1}, {value: 127.1.%2$d.%3$d, status: up}]
        rules:
        - pool: main
      octodns: {healthcheck: {protocol: TCP, port: %4$d}}
      holdfast: {interval: 500ms, rise: 1, fall: 1}
    """
        .formatted(index, index / 256, index % 256, port);
  }

  private void planUntilAddresses(int count) throws IOException, InterruptedException {
    long begun = System.nanoTime();
    while (addressesOfLastName() != count) {
      if (System.nanoTime() - begun > GIVE_UP_AFTER.toNanos()) {
        throw new IOException(
            "the pools of the warm-up have not followed their backend within %d minutes"
                .formatted(GIVE_UP_AFTER.toMinutes()));
      }
      planner.runOnce();
      new EnactorPass(new StoredPlans(client), EnactorOptions.DEFAULT, StepHook.FREE).run(0);
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private int addressesOfLastName() {
    var request = GetRecordSetsRequest.newBuilder().addNames("n%05d.%s".formatted(names - 1, ZONE));
    return client.recordSets().read(request.build()).getEndpointsList().stream()
        .flatMap(endpoint -> endpoint.getRecordSetsList().stream())
        .mapToInt(set -> set.getValuesCount())
        .sum();
  }
}
