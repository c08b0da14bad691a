package dev.holdfast.server;

import dev.holdfast.contract.RepeatedWork;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the node's state to gRPC's health service twice a second. The node as a whole is
/// `SERVING` as long as it runs, and the service `linearizable` only while the node is ready.
final class HealthReporter implements AutoCloseable {

  static final String LINEARIZABLE = "linearizable";

  private static final Logger log = LoggerFactory.getLogger(HealthReporter.class);
  private static final long INTERVAL_MILLIS = 500;

  private final NodeReadiness readiness;
  private List<String> before;
  private final HealthStatusManager health = new HealthStatusManager();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("health").factory());

  HealthReporter(NodeReadiness readiness) {
    this.readiness = readiness;
    this.before = readiness.obstacles();
  }

  BindableService healthService() {
    return health.getHealthService();
  }

  void begin() {
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING);
    update();
    thread.scheduleWithFixedDelay(
        new RepeatedWork("checking readiness", this::update),
        INTERVAL_MILLIS,
        INTERVAL_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  synchronized void update() {
    try {
      readiness.look();
      List<String> now = readiness.obstacles();
      logReadiness(before, now);
      before = now;
      health.setStatus(
          LINEARIZABLE, now.isEmpty() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    } catch (RuntimeException | Error failed) {
      health.setStatus(LINEARIZABLE, ServingStatus.NOT_SERVING);
      throw failed;
    }
  }

  private static void logReadiness(List<String> before, List<String> now) {
    if (now.isEmpty() && !before.isEmpty()) {
      log.info("The node is ready");
    } else if (!now.isEmpty() && before.isEmpty()) {
      log.warn("The node is no longer ready: {}", String.join("; ", now));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    health.enterTerminalState();
  }
}
