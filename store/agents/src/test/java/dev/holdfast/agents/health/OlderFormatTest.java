package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.agents.health.TestPools.check;
import static dev.holdfast.agents.health.TestPools.pools;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.agents.planner.SubmittedFiles;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A planner reports to a real node in an older format, and goes on when it is upgraded.
class OlderFormatTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  private final AtomicLong skippedNanos = new AtomicLong();

  @TempDir Path directory;

  @Test
  void sendsWholeReportsAndHasTroubleBeyondTheirLimit() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        TestCluster cluster = TestCluster.startInFormat(5);
        HoldfastClient client = cluster.client("planner");
        ReportedHealth health =
            new ReportedHealth(
                new HealthChecks(OFTEN, LONG),
                client,
                "planner",
                () -> System.nanoTime() + skippedNanos.get(),
                Long.MAX_VALUE)) {
      HealthCheck web = check(backend.port(), "/", OFTEN);
      List<HealthCheck> all = new ArrayList<>(List.of(web));
      health.check(pools(all));

      backend.answerWith(503);
      exchangeUntil(health, () -> isListedAsDown(client, web));
      assertThat(health.trouble()).isEmpty();
      assertThat(isListedAsDown(client, web)).isTrue();

      for (int i = 0; i < Limits.REPORTED_BACKENDS; i++) {
        all.add(check(backend.port(), "/" + i, Duration.ofHours(1)));
      }
      health.check(pools(all));
      backend.answerWith(200);
      exchangeUntil(health, () -> health.trouble().isPresent());
      assertThat(health.trouble().orElseThrow()).contains("10001 checks", "upgrade");
      assertThat(isListedAsDown(client, web)).isTrue();

      cluster.restart(file -> file);
      exchangeUntil(
          health,
          () -> {
            skippedNanos.addAndGet(ReportedHealth.AFTER_REFUSAL.toNanos());
            return health.trouble().isEmpty() && !isListedAsDown(client, web);
          });
      assertThat(isListedAsDown(client, web)).isFalse();
    }
  }

  @Test
  @Tag("thorough")
  void onlyVotesUntilTheStoreHasSources() throws Exception {
    Path plans = Files.createDirectory(directory.resolve("plans"));
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        TestCluster cluster = TestCluster.startInFormat(6);
        HoldfastClient client = cluster.client("planner");
        PlannerLoop planner =
            new PlannerLoop(
                client, "one", plans, OFTEN, Duration.ZERO, new HealthChecks(OFTEN, LONG))) {
      LiveZone zone = LiveZone.notYetCreated(client);
      Files.writeString(
          plans.resolve(zone.name() + "yaml"),
          "'': {type: A, value: 127.0.0.1, dynamic: {rules: [{pool: a}], pools: {a: {values: [{value: 127.0.0.1}]}}}, octodns: {healthcheck: {protocol: HTTP, port: %d}}}"
              .formatted(backend.port()));
      zone.make();
      await()
          .atMost(LONG)
          .ignoreException(RefusedException.class)
          .until(() -> {
            planner.runOnce();
            return client.backends().list(ListBackendsRequest.getDefaultInstance()).count() == 1;
          });
      assertThat(client.plans().list(ListPlansRequest.getDefaultInstance())).isEmpty();
      assertThat(
              client
                  .planners()
                  .drift(ListDriftRequest.getDefaultInstance())
                  .getPlanners(0)
                  .getTrouble())
          .contains("format 8");

      PlannedContents files = PlanDirectory.read(plans);
      zone.enact(
          new SubmittedFiles(client, List.of(), _ -> {})
              .submit("a test", () -> files)
              .getGeneration());
      assertThat(client.recordSets().find(zone.name()).orElseThrow().getRecordSetsList())
          .extracting(it -> it.getType())
          .containsExactly("A", "NS");

      cluster.restart(file -> file);
      await()
          .atMost(LONG)
          .until(() -> {
            planner.runOnce();
            return client
                .planners()
                .drift(ListDriftRequest.getDefaultInstance())
                .getPlanners(0)
                .getTrouble()
                .isEmpty();
          });
    }
  }

  @Test
  @Tag("thorough")
  void onlyANameWithAHostHeaderWaitsForTheFormatThatStoresIt() throws Exception {
    Path plans = Files.createDirectory(directory.resolve("plans"));
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        TestCluster cluster = TestCluster.startInFormat(Feature.HOST_HEADERS.format() - 1);
        HoldfastClient client = cluster.client("planner");
        PlannerLoop planner =
            new PlannerLoop(
                client, "one", plans, OFTEN, Duration.ZERO, new HealthChecks(OFTEN, LONG))) {
      LiveZone zone = LiveZone.create(client);
      Files.writeString(
          plans.resolve(zone.name() + "yaml"),
          """
          mail: {type: A, value: 192.0.2.1}
          www: {type: A, value: 127.0.0.1, healthcheck: 'http://:%d/', holdfast: {headers: {Host: shop}}}
          """
              .formatted(backend.port()));

      await().atMost(LONG).until(() -> publishes(planner, client, zone, "mail"));
      assertThat(zone.addresses("www")).isEmpty();
      await()
          .atMost(LONG)
          .untilAsserted(() -> {
            planner.runOnce();
            assertThat(client.planners().drift(ListDriftRequest.getDefaultInstance()).toString())
                .contains("needs format version 10");
          });

      cluster.restart(file -> file);
      await().atMost(LONG).until(() -> publishes(planner, client, zone, "www"));
      assertThat(backend.requests()).containsOnly("shop/");
    }
  }

  private static boolean publishes(
      PlannerLoop planner, HoldfastClient client, LiveZone zone, String label)
      throws InterruptedException {
    planner.runOnce();
    client
        .plans()
        .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
        .forEach(plan -> zone.enact(plan.getGeneration()));
    return !zone.addresses(label).isEmpty();
  }

  private static boolean isListedAsDown(HoldfastClient client, HealthCheck check) {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .anyMatch(found -> found.getCheck().equals(check.key()) && found.getDown());
  }

  private static void exchangeUntil(PoolHealth health, BooleanSupplier condition) {
    await()
        .atMost(LONG)
        .until(() -> {
          health.exchange();
          return condition.getAsBoolean();
        });
  }
}
