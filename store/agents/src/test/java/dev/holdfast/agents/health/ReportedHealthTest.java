package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.agents.health.TestPools.check;
import static dev.holdfast.agents.health.TestPools.owner;
import static dev.holdfast.agents.health.TestPools.pools;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthCheck.Schedule;
import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Real checks, reported to three real nodes.
class ReportedHealthTest {

  private static final Duration SELDOM = Duration.ofHours(1);

  private final HoldfastClient client = LiveCluster.shared().client("reported-health");
  private final String planner = "planner-" + UUID.randomUUID();
  private final String other = "other-" + planner;
  private final List<String> reporters = new ArrayList<>(List.of(planner, other));

  /// How far the planner's clock is ahead.
  private final AtomicLong skippedNanos = new AtomicLong();

  private ReportedHealth health = start(250_000);
  private TestBackend backend;
  private HealthCheck web;

  @BeforeEach
  void startBackend() throws IOException {
    backend = new TestBackend("127.0.0.1", 0);
    web = check(backend.port(), "/" + planner, OFTEN);
  }

  @AfterEach
  void close() {
    health.close();
    backend.close();
    reporters.forEach(this::report);
    client.close();
  }

  @Test
  void followsABackendDownAndUpAndNamesOnlyItsOwners() throws IOException {
    try (TestBackend steady = new TestBackend("127.0.0.1", 0)) {
      HealthCheck api = check(steady.port(), "/", OFTEN);
      health.check(pools(List.of(web, api, web)));
      exchangeUntil(() -> health.results().isKnown(web) && health.results().isKnown(api));
      assertThat(health.takeChanged()).containsOnly(owner(0), owner(1), owner(2));
      HealthResults before = health.results();
      health.exchange(true);
      assertThat(health.results()).isSameAs(before);

      backend.answerWith(503);
      exchangeUntil(() -> health.results().isDown(web));
      assertThat(health.takeChanged()).containsOnly(owner(0), owner(2));
      assertThat(before.isDown(web)).isFalse();
      assertThat(listed(web).orElseThrow().getPoolsList())
          .containsExactly("p0.example. A main", "p2.example. A main");

      backend.answerWith(200);
      exchangeUntil(() -> !health.results().isDown(web));
      assertThat(health.trouble()).isEmpty();
    }
  }

  @Test
  void aCheckWithoutResultDelaysNoOther() {
    backend.answerWith(503);
    HealthCheck slow = check(backend.port(), "/slow", new Schedule(Optional.of(SELDOM), 1, 3));

    health.check(pools(List.of(slow, web)));

    exchangeUntil(() -> health.results().isDown(web));
    assertThat(health.results().isKnown(slow)).isFalse();
  }

  @Test
  void followsMostPlannersAndSeesTheirChangeWhenItConfirms() {
    report(other, result(web, ""));
    backend.answerWith(503);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isKnown(web));
    assertThat(health.results().isDown(web)).isFalse();

    report(other, result(web, "refused").setWeight(7));
    health.exchange(true);

    assertThat(health.results().isDown(web)).isTrue();
    assertThat(health.results().weight(web)).hasValue(7);
  }

  @Test
  void asksAgainByItselfWhileItIsOutvoted() {
    report(other, result(web, ""));
    backend.answerWith(503);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isKnown(web));

    report(other, result(web, "refused"));
    skippedNanos.addAndGet(ReportedHealth.READ_WHILE_OUTVOTED.toNanos());
    health.exchange(false);

    assertThat(health.results().isDown(web)).isTrue();
  }

  @Test
  void removesAChangedCheckFromItsReport() {
    HealthCheck changed = check(backend.port(), "/changed", OFTEN);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isKnown(web));

    health.check(pools(List.of(changed)));

    exchangeUntil(() -> health.results().isKnown(changed) && listed(web).isEmpty());
    assertThat(health.results().isKnown(web)).isFalse();
  }

  @Test
  void sendsItsResultsAgainIfTheStoreHasLostThem() {
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isKnown(web));

    report(planner);
    skippedNanos.addAndGet(ReportedHealth.RENEWAL.toNanos());

    exchangeUntil(() -> listed(web).isPresent());
  }

  @Test
  void followsItsOwnResultsWhileItHasMoreChecksThanAReportHolds() {
    health.close();
    health = start(1);
    report(other, result(web, ""));
    health.check(pools(List.of(web, check(backend.port(), "/second", OFTEN))));
    exchangeUntil(() -> health.results().isKnown(web));
    backend.answerWith(503);
    exchangeUntil(() -> health.results().isDown(web));
    assertThat(health.trouble().orElseThrow()).contains("it has 2 checks, and a report holds 1");

    health.check(pools(List.of(web)));
    skippedNanos.addAndGet(ReportedHealth.AFTER_REFUSAL.toNanos());

    exchangeUntil(() -> !health.results().isDown(web));
    assertThat(health.trouble()).isEmpty();
  }

  @Test
  void followsItsOwnResultsWhileTheStoreHasTooManyPlanners() {
    for (int i = 0; i < 32; i++) {
      reporters.add(other + i);
      report(other + i, result(web, ""));
    }
    backend.answerWith(503);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isDown(web));
    assertThat(health.trouble().orElseThrow()).contains("alone", "planners of reported-health");

    report(other + 0);
    skippedNanos.addAndGet(ReportedHealth.AFTER_REFUSAL.toNanos());

    exchangeUntil(() -> !health.results().isDown(web));
    assertThat(health.trouble()).isEmpty();
  }

  private ReportedHealth start(long mostChecks) {
    return new ReportedHealth(
        new HealthChecks(OFTEN, Duration.ofSeconds(30)),
        client,
        planner,
        () -> System.nanoTime() + skippedNanos.get(),
        mostChecks);
  }

  private void exchangeUntil(BooleanSupplier condition) {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          health.awaitChange(OFTEN);
          health.exchange(false);
          return condition.getAsBoolean();
        });
  }

  private static BackendReport.Builder result(HealthCheck check, String problem) {
    return BackendReport.newBuilder().setCheck(ReportedHealth.name(check)).setProblem(problem);
  }

  /// A whole report, as released planners send it.
  private void report(String name, BackendReport.Builder... results) {
    ReportBackendsRequest.Builder request = ReportBackendsRequest.newBuilder().setPlanner(name);
    List.of(results).forEach(request::addBackends);
    client.backends().report(request.build());
  }

  private Optional<Backend> listed(HealthCheck check) {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(found -> found.getCheck().equals(ReportedHealth.name(check)))
        .findFirst();
  }
}
