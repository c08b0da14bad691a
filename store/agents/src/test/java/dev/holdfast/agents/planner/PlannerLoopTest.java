package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.ReportedHealth;
import dev.holdfast.agents.health.TestBackend;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannerResult;
import dev.holdfast.v1.UndrainRequest;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Running planners with real files, real backends on loopback, and a real node.
@Tag("thorough")
class PlannerLoopTest {

  private static final Duration WAIT_LIMIT = Duration.ofMinutes(1);
  private static final Duration OFTEN = Duration.ofMillis(100);

  /// Ends nearly every check before the server answers, as if the planner's network were cut.
  private static final Duration TOO_SHORT = Duration.ofNanos(1);

  private final HoldfastClient client = TestCluster.shared().client("running-planner");
  private final LiveZone zone = LiveZone.create(client);
  private final LiveZone otherZone = LiveZone.create(client);
  private final List<Thread> planners = new ArrayList<>();

  @TempDir Path directory;
  private TestBackend first;
  private TestBackend second;

  @BeforeEach
  void startBackends() throws IOException {
    first = new TestBackend("127.0.0.1", 0);
    second = new TestBackend("127.0.0.2", first.port());
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Thread planner : planners) {
      planner.interrupt();
      planner.join();
    }
    first.close();
    second.close();
    client.close();
  }

  @Test
  void failsOverAndBackWhileItsOwnFileAndThatOfAnotherZoneHaveErrors() throws IOException {
    Files.writeString(
        directory.resolve(otherZone.name() + "yaml"), "www: {type: A, value: nowhere}");
    writePool("");
    start("one", WAIT_LIMIT);
    awaitAddresses("127.0.0.1", "127.0.0.2");

    Files.writeString(directory.resolve(zone.name() + "yaml"), "www: {type: A, value: nowhere}");
    second.answerWith(503);
    awaitAddresses("127.0.0.1");

    second.answerWith(200);
    awaitAddresses("127.0.0.1", "127.0.0.2");
  }

  @Test
  void removesABackendOnlyIfBothPlannersFindItDown() throws IOException {
    writePool("");
    start("one", WAIT_LIMIT);
    awaitAddresses("127.0.0.1", "127.0.0.2");
    start("cut-off", TOO_SHORT);
    await()
        .atMost(WAIT_LIMIT)
        .until(() ->
            backends()
                    .filter(it -> it.getResultsList().stream().anyMatch(PlannerResult::getDown))
                    .count()
                == 2);
    assertThat(backends()).noneMatch(Backend::getDown);

    first.answerWith(503);

    awaitAddresses("127.0.0.2");
  }

  @Test
  void followsADrainAndItsExpiryWithoutAnyOtherEvent() throws IOException {
    writePool("");
    start("one", WAIT_LIMIT);
    awaitAddresses("127.0.0.1", "127.0.0.2");
    DrainRequest.Builder request = DrainRequest.newBuilder();
    request.getHeaderBuilder().setReason("a test");
    request.addScopesBuilder().setZone(zone.name());

    long id =
        client.drains().drain(request.clone().addNetworks("127.0.0.2").build()).getDrain().getId();
    awaitAddresses("127.0.0.1");

    request.getValidForBuilder().setSeconds(2);
    client.drains().drain(request.addNetworks("127.0.0.2").build());
    client.drains().undrain(UndrainRequest.newBuilder().setId(id).build());
    awaitAddresses("127.0.0.1", "127.0.0.2");
  }

  @Test
  void publishesTheWeightsThatBackendsReport() throws IOException {
    first.answerWith("{\"free\": 100}");
    second.answerWith("{\"free\": 50}");
    writePool("capacity: {pointer: /free}");

    start("one", WAIT_LIMIT);

    awaitAddresses("127.0.0.1", "127.0.0.2");
    assertThat(zone.live("www").orElseThrow().getRecordSets(0).getWeightsList())
        .containsExactly(100, 50);
  }

  @Test
  void stopsReportingWhileAStepKeepsFailing() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    AtomicBoolean fails = new AtomicBoolean();
    AtomicInteger reports = new AtomicInteger();
    PlannerStore cluster = new ClusterStore(client);
    InvocationHandler calls =
        (_, method, arguments) -> {
          if (fails.get() && method.getName().equals("changes")) {
            throw new PlannerStore.NotAcceptedException("it fails in this test", false);
          }
          reports.addAndGet(method.getName().equals("report") ? 1 : 0);
          return method.invoke(cluster, arguments);
        };
    var store =
        (PlannerStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PlannerStore.class}, calls);
    String name = "stuck@" + zone.name();
    PoolHealth health = new ReportedHealth(new HealthChecks(OFTEN, WAIT_LIMIT), client, name);

    try (var loop =
        new PlannerLoop(
            store,
            name,
            "",
            "",
            PlanSource.of(directory),
            OFTEN,
            Duration.ZERO,
            health,
            now::get)) {
      loop.takeSteps();
      fails.set(true);
      loop.takeSteps();
      now.set(now.get().plus(PlannerLoop.STUCK_AFTER));
      loop.takeSteps();
      assertThat(reports).as("the first report and its renewal").hasValue(2);

      now.set(now.get().plus(PlannerLoop.STUCK_AFTER));
      loop.takeSteps();
      assertThat(reports).hasValue(2);

      fails.set(false);
      loop.takeSteps();
      assertThat(reports).hasValue(3);
    }
  }

  private void start(String name, Duration checkTimeout) {
    HealthChecks checks = new HealthChecks(OFTEN, checkTimeout);
    PlannerLoop loop =
        new PlannerLoop(client, name + "@" + zone.name(), directory, OFTEN, Duration.ZERO, checks);
    planners.add(
        Thread.ofPlatform()
            .start(() -> {
              try (loop) {
                loop.run();
              } catch (InterruptedException _) {
                // The test is over.
              }
            }));
  }

  private void writePool(String options) throws IOException {
    Files.writeString(
        directory.resolve(zone.name() + "yaml"),
        """
        www:
          type: A
          value: 127.0.0.1
          dynamic:
            pools: {main: {values: [{value: 127.0.0.1}, {value: 127.0.0.2}]}}
            rules: [{pool: main}]
          octodns: {healthcheck: {protocol: HTTP, port: %d}}
          holdfast: {%s}
        """
            .formatted(first.port(), options));
  }

  /// Enacts the plans of this test meanwhile; an enactor would take those of other tests too.
  private void awaitAddresses(String... expected) {
    await()
        .atMost(WAIT_LIMIT)
        .untilAsserted(() -> {
          client
              .plans()
              .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
              .filter(plan -> plan.getPlanner().endsWith("@" + zone.name()))
              .forEach(plan -> zone.enact(plan.getGeneration()));
          assertThat(zone.addresses("www")).containsExactly(expected);
        });
  }

  private Stream<Backend> backends() {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(backend -> backend.getPoolsList().contains(zone.endpoint("www") + " A main"));
  }
}
