package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.agents.health.TestPools.check;
import static dev.holdfast.agents.health.TestPools.pools;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.backend.PlannerReport;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.GetAgreedHealthRequest;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.wanted.ProbeOptions.CheckAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real checks, reported to a real node.
@Tag("thorough")
class ReportedHealthTest {

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SELDOM = Duration.ofHours(1);

  private final HoldfastClient client = TestCluster.shared().client("reported-health");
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
      exchangeUntil(() -> isKnown(web) && isKnown(api));

      backend.answerWith(503);
      exchangeUntil(() -> isDown(web));

      assertThat(listed(web).orElseThrow().getPoolsList())
          .containsExactly("p0.example. A main", "p2.example. A main");

      backend.answerWith(200);
      exchangeUntil(() -> !isDown(web));
      assertThat(health.trouble()).isEmpty();
    }
  }

  @Test
  void aCheckWithoutResultDelaysNoOther() {
    backend.answerWith(503);
    HealthCheck slow = check(backend.port(), "/slow", new Schedule(Optional.of(SELDOM), 1, 3));

    health.check(pools(List.of(slow, web)));

    exchangeUntil(() -> isDown(web));
    assertThat(isKnown(slow)).isFalse();
  }

  @Test
  void votesBesideOtherPlanners() {
    report(other, result(web, ""));
    backend.answerWith(503);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> isKnown(web));
    assertThat(isDown(web)).isFalse();

    report(other, result(web, "refused").setWeight(7));
    health.exchange();

    assertThat(isDown(web)).isTrue();
    assertThat(listed(web).orElseThrow().getWeight()).isEqualTo(7);
  }

  /// The earlier run is that of a released planner. The check needs a second loopback address.
  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(strings = {"", "Network is unreachable"})
  void aMissingRouteCountsAgainstABackendOnWhichAnEarlierRunHasVoted(String earlierProblem)
      throws IOException {
    InetAddress site = InetAddress.ofLiteral("127.0.0.2");
    try (ServerSocket silent = new ServerSocket(0, 50, site)) {
      ProbeOptions elsewhere =
          new ProbeOptions(
              List.of(),
              "",
              List.of(),
              Optional.of(Duration.ofMillis(20)),
              false,
              List.of(
                  new CheckAddress(
                      Rdata.of(web.address().getAddress()), Rdata.of(site.getAddress()))));
      HealthCheck dead = ProbeTest.with(check(silent.getLocalPort(), "/", OFTEN), elsewhere);
      report(planner, result(dead, earlierProblem));
      health.close();
      Probe probe = new Probe(() -> TrustedAuthorities.OF_JAVA, Map.of(), it -> !it.equals(site));
      health = new ReportedHealth(new HealthChecks(OFTEN, LONG, probe), client, planner);

      health.check(pools(List.of(dead, web)));

      exchangeUntil(
          () -> listed(dead).filter(it -> it.getProblem().contains("lost its route")).isPresent());
    }
  }

  @Test
  void removesAChangedCheckFromItsReport() {
    HealthCheck changed = check(backend.port(), "/changed", OFTEN);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> isKnown(web));

    health.check(pools(List.of(changed)));

    exchangeUntil(() -> isKnown(changed) && listed(web).isEmpty());
    assertThat(isKnown(web)).isFalse();
  }

  @Test
  void sendsItsResultsAgainIfTheStoreHasLostThem() {
    health.check(pools(List.of(web)));
    exchangeUntil(() -> isKnown(web));

    report(planner);
    skippedNanos.addAndGet(ReportedHealth.RENEWAL.toNanos());

    exchangeUntil(() -> listed(web).isPresent());
  }

  @Test
  void reportsAsManyChecksAsAReportHolds() {
    health.close();
    health = start(1);
    HealthCheck second = check(backend.port(), "/second", OFTEN);
    health.check(pools(List.of(web, second)));
    backend.answerWith(503);
    exchangeUntil(() -> isDown(web));
    assertThat(isKnown(second)).isFalse();
    assertThat(health.trouble().orElseThrow()).contains("it has 2 checks, and a report holds 1");

    health.check(pools(List.of(second)));
    exchangeUntil(() -> isDown(second));
    assertThat(health.trouble()).isEmpty();
  }

  @Test
  void neitherContactsNorJudgesABackendOutsideItsNetworks() {
    checks.limitTo(List.of(Network.of("127.0.1.0/24")));
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.trouble().isPresent());
    assertThat(health.trouble().orElseThrow()).contains("--check-networks");
    assertThat(backend.requests()).isEmpty();
    assertThat(isKnown(web)).isFalse();

    checks.limitTo(List.of(Network.of("127.0.0.0/24")));
    exchangeUntil(() -> isKnown(web));
  }

  @Test
  void withdrawsItsVoteWhileItCannotCheckSoThatOtherPlannersDecide() {
    health.check(pools(List.of(web)));
    exchangeUntil(() -> isKnown(web));
    report(other, result(web, "refused").setCheckedAfter(revision()));
    assertThat(isDown(web)).isFalse();

    checks.limitTo(List.of(Network.of("127.0.1.0/24")));
    exchangeUntil(() -> !isKnown(web));
    assertThat(isDown(web)).isTrue();

    checks.limitTo(List.of());
    exchangeUntil(() -> isKnown(web) && !isDown(web));
  }

  @Test
  void withdrawsTheVoteOfItsEarlierRunIfItCannotCheck() {
    report(planner, result(web, "refused"));
    checks.limitTo(List.of(Network.of("127.0.1.0/24")));

    health.check(pools(List.of(web)));

    exchangeUntil(() -> !isKnown(web));
    assertThat(health.trouble().orElseThrow()).contains("is not checked by this planner");
  }

  @Test
  void hasTroubleWhileTheStoreHasTooManyPlanners() {
    for (int i = 0; i < 32; i++) {
      reporters.add(other + i);
      report(other + i, result(web, ""));
    }
    backend.answerWith(503);
    health.check(pools(List.of(web)));
    exchangeUntil(() -> health.trouble().isPresent());
    assertThat(health.trouble().orElseThrow()).contains("planners of reported-health");

    report(other + 0);
    skippedNanos.addAndGet(ReportedHealth.AFTER_REFUSAL.toNanos());
    exchangeUntil(() -> isKnown(web));
    assertThat(health.trouble()).isEmpty();
  }

  /// Together these checks take twice the limit of a request.
  @Test
  void sendsLongChecksInPartsAndABackendThatWentDownBeforeThem() throws IOException {
    List<HealthCheck> all = new ArrayList<>(List.of(web));
    health.check(pools(all));
    exchangeUntil(() -> isKnown(web));
    int closed = FreePorts.next();
    for (int i = 0; i < 2_200; i++) {
      all.add(check(closed, "/" + i + "x".repeat(930), Duration.ofSeconds(3)));
    }
    health.check(pools(all));
    awaitOwnResults(all);
    backend.answerWith(503);
    await().atMost(LONG).until(() -> checks.result(web).orElseThrow().isDown());
    long before = revision();
    await()
        .atMost(LONG)
        .until(() -> {
          health.exchange();
          return own().count() == all.size();
        });
    assertThat(own().map(ReportedHealthTest::since).min(Comparator.naturalOrder()))
        .contains(since(listed(web).orElseThrow()));
    assertThat(own()).allMatch(Backend::getDown);

    assertThat(health.trouble()).isEmpty();
    assertThat(revision() - before).as("writes").isLessThan(100);
  }

  @Test
  void keepsItsVotesOverARestartAndThenRemovesChecksThatAreGone() {
    HealthCheck slow = check(backend.port(), "/slow", new Schedule(Optional.of(SELDOM), 1, 3));
    HealthCheck gone = check(backend.port(), "/gone", OFTEN);
    report(planner, result(slow, ""), result(gone, ""));
    report(other, result(slow, "refused"));
    backend.answerWith(503);

    health.check(pools(List.of(slow, web)));
    health.markComplete();
    exchangeUntil(() -> isDown(web));
    assertThat(listed(slow).orElseThrow().getDown()).isFalse();

    skippedNanos.addAndGet(PlannerReport.VALID_FOR.toNanos());
    exchangeUntil(() -> listed(gone).isEmpty());
    assertThat(listed(slow).orElseThrow().getResultsCount()).isEqualTo(2);
  }

  @Test
  void writesNothingWhileNothingIsDue() {
    health.check(pools(List.of(web)));
    exchangeUntil(() -> isKnown(web));
    var before = listed(web).orElseThrow().getResults(0).getReportedAt();
    // However slow this machine is, no renewal is due.
    skippedNanos.addAndGet(-SELDOM.toNanos());

    health.exchange();

    assertThat(listed(web).orElseThrow().getResults(0).getReportedAt()).isEqualTo(before);
  }

  @Test
  void hasTroubleWhileTheStoreDoesNotAnswer() throws IOException {
    Duration brief = Duration.ofMillis(200);
    try (HoldfastClient nowhere =
        HoldfastClient.connect(
            List.of("127.0.0.1:" + FreePorts.next()), new ClientOptions("planner", brief, brief))) {
      health.close();
      health = new ReportedHealth(new HealthChecks(OFTEN, LONG), nowhere, planner);
      health.check(pools(List.of(web)));

      health.exchange();

      assertThat(health.trouble().orElseThrow()).contains("could not be reported");
      assertThat(isKnown(web)).isFalse();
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
          health.exchange();
          return condition.getAsBoolean();
        });
  }

  private static BackendReport.Builder result(HealthCheck check, String problem) {
    return BackendReport.newBuilder().setCheck(check.key()).setProblem(problem);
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
        .filter(found -> found.getCheck().equals(check.key()))
        .findFirst();
  }

  private Stream<Backend> own() {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(found ->
            found.getResultsList().stream().anyMatch(it -> it.getPlanner().equals(planner)));
  }

  /// Whether the store has this planner's result.
  private boolean isKnown(HealthCheck check) {
    return own().anyMatch(found -> found.getCheck().equals(check.key()));
  }

  private boolean isDown(HealthCheck check) {
    return listed(check).filter(Backend::getDown).isPresent();
  }

  private static Instant since(Backend backend) {
    var time = backend.getResults(0).getSince();
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }
}
