package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.agents.health.TestPools.check;
import static dev.holdfast.agents.health.TestPools.owner;
import static dev.holdfast.agents.health.TestPools.pools;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthCheck.Schedule;
import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.testing.FreePorts;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.GetAgreedHealthRequest;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Real checks, reported to three real nodes.
@Tag("thorough")
class ReportedHealthTest {

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SELDOM = Duration.ofHours(1);

  private final HoldfastClient client = LiveCluster.shared().client("reported-health");
  private final String planner = "planner-" + UUID.randomUUID();
  private final String other = "other-" + planner;
  private final List<String> reporters = new ArrayList<>(List.of(planner, other));

  /// How far the planner's clock is ahead.
  private final AtomicLong skippedNanos = new AtomicLong();

  private HealthChecks checks;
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

  /// Together these checks take twice the limit of a request.
  @Test
  void sendsLongChecksInPartsAndABackendThatWentDownBeforeThem() throws IOException {
    List<HealthCheck> all = new ArrayList<>(List.of(web));
    health.check(pools(all));
    exchangeUntil(() -> health.results().isKnown(web));
    int closed = FreePorts.next();
    for (int i = 0; i < 2_200; i++) {
      all.add(check(closed, "/" + i + "x".repeat(930), Duration.ofSeconds(3)));
    }
    health.check(pools(all));
    awaitOwnResults(all);
    backend.answerWith(503);
    await().atMost(LONG).until(() -> checks.result(web).orElseThrow().isDown());
    await()
        .atMost(LONG)
        .until(() -> {
          health.exchange(true);
          return health.results().isDown(web);
        });
    assertThat(all).filteredOn(health.results()::isKnown).containsExactly(web);

    long before = revision();
    exchangeUntil(() -> all.stream().allMatch(health.results()::isDown));

    assertThat(health.trouble()).isEmpty();
    assertThat(revision() - before).as("writes").isLessThan(100);
    assertThat(client.backends().list(ListBackendsRequest.getDefaultInstance()))
        .filteredOn(found -> found.getResults(0).getPlanner().equals(planner))
        .hasSize(all.size());
  }

  @Test
  void keepsItsVotesOverARestartAndThenRemovesChecksThatAreGone() {
    HealthCheck slow = check(backend.port(), "/slow", new Schedule(Optional.of(SELDOM), 1, 3));
    HealthCheck gone = check(backend.port(), "/gone", OFTEN);
    report(planner, result(slow, ""), result(gone, ""));
    report(other, result(slow, "refused"));
    backend.answerWith(503);

    health.check(pools(List.of(slow, web)));
    exchangeUntil(() -> health.results().isDown(web));
    assertThat(listed(slow).orElseThrow().getDown()).isFalse();

    skippedNanos.addAndGet(PlannerReport.VALID_FOR.toNanos());
    exchangeUntil(() -> listed(gone).isEmpty());
    assertThat(listed(slow).orElseThrow().getResultsCount()).isEqualTo(2);
  }

  @Test
  void confirmsWithoutAWrite() {
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.results().isKnown(web));
    var before = listed(web).orElseThrow().getResults(0).getReportedAt();
    // However slow this machine is, no renewal is due.
    skippedNanos.addAndGet(-SELDOM.toNanos());

    health.exchange(true);

    assertThat(listed(web).orElseThrow().getResults(0).getReportedAt()).isEqualTo(before);
  }

  @Test
  void doesNotFollowItsOwnResultsWhileTheStoreDoesNotAnswer() throws IOException {
    Duration brief = Duration.ofMillis(200);
    try (HoldfastClient nowhere =
        HoldfastClient.connect(
            List.of("127.0.0.1:" + FreePorts.next()), new ClientOptions("planner", brief, brief))) {
      health.close();
      health = new ReportedHealth(new HealthChecks(OFTEN, LONG), nowhere, planner);
      health.check(pools(List.of(web)));
      await().atMost(LONG).until(() -> backend.requests().size() > 1);

      health.exchange(true);

      assertThat(health.trouble().orElseThrow()).contains("could not be reported");
      assertThat(health.results().isKnown(web)).isFalse();
    }
  }

  private void awaitOwnResults(List<HealthCheck> all) {
    await().atMost(LONG).until(() -> all.stream().allMatch(it -> checks.result(it).isPresent()));
  }

  private long revision() {
    return client
        .backends()
        .agreed(GetAgreedHealthRequest.newBuilder().setPlanner("nobody").build())
        .getHeader()
        .getRevision();
  }

  private ReportedHealth start(long mostChecks) {
    checks = new HealthChecks(OFTEN, LONG);
    return new ReportedHealth(
        checks, client, planner, () -> System.nanoTime() + skippedNanos.get(), mostChecks);
  }

  private void exchangeUntil(BooleanSupplier condition) {
    await()
        .atMost(LONG)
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
