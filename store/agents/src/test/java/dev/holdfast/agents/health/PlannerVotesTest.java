package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.ReportedHealth.RENEWAL;
import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.v1.VoteState.VOTE_STATE_COUNTS;
import static dev.holdfast.v1.VoteState.VOTE_STATE_LOST;
import static dev.holdfast.v1.VoteState.VOTE_STATE_SILENT;
import static dev.holdfast.v1.VoteState.VOTE_STATE_UNCONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.directory.WatchedDirectory;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planner.ClusterStore;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.agents.planner.TestResolver;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannerResult;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.v1.VoteState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: planners that stop, start or wake up change no answer, and get their votes back.
///
/// Real planners check web servers on loopback, and report to a real node. The test takes the
/// planners' steps, and moves their clock together with that of the node.
@Tag("thorough")
class PlannerVotesTest {
  private static final int RISE = 4;
  private static final int FALL = 3;
  private static final String FIRST = "127.0.0.1";
  private static final String SECOND = "127.0.0.2";
  private static final String SPARE = "127.0.0.9";
  private static final String LOST_GAUGE =
      "holdfast_planner_votes_lost{planner=\"paused (paused)\"} ";

  private final TestCluster cluster = TestCluster.start();
  private final HoldfastClient client = cluster.client("operator");
  private final LiveZone zone = LiveZone.create(client);
  private final AtomicLong skippedNanos = new AtomicLong();
  private final List<TestBackend> servers = new ArrayList<>();
  private final List<Site> sites = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void close() {
    List.copyOf(sites).forEach(Site::stop);
    servers.forEach(TestBackend::close);
    client.close();
    cluster.close();
  }

  @Test
  void anOutvotedPlannerDoesNotWinWhenReportsExpire() throws Exception {
    writePool(1, "");
    Site good = new Site("good");
    publish(FIRST);
    servers.getFirst().answerOnly(0);
    Site mistaken = new Site("mistaken", Duration.ofMillis(20));
    runUntil(() -> mistaken.has(VOTE_STATE_COUNTS, FIRST));
    assertThat(backend(FIRST).getResultsList())
        .extracting(PlannerResult::getDown)
        .containsExactly(false, true);
    long generation = zone.generation("www");

    skipRenewals(1);
    good.stop();
    skipRenewals(2);
    mistaken.stop();
    for (int i = 0; i < 8; i++) {
      skipRenewals(1);
      assertThat(backend(FIRST).getDown()).isFalse();
      assertSettledAt(generation);
    }

    assertThat(backend(FIRST).getOld()).isTrue();
    assertThat(good.has(VOTE_STATE_SILENT, FIRST)).isTrue();
  }

  @Test
  void aPlannerThatWakesUpDoesNotBringADeadBackendBack() throws Exception {
    writePool(2, "");
    new Site("running");
    Site paused = new Site("paused");
    publish(FIRST, SECOND);
    runUntil(() -> paused.has(VOTE_STATE_COUNTS, FIRST));
    // After a return, its result is not tentative, and only its age keeps it from counting.
    servers.getFirst().answerWith(503);
    awaitAnswer(SECOND);
    servers.getFirst().answerWith(200);
    runUntil(() -> backend(FIRST).getResultsList().stream().noneMatch(PlannerResult::getDown));
    awaitAnswer(FIRST, SECOND);

    paused.pause();
    servers.getFirst().answerWith(503);
    skipRenewals(6);
    awaitAnswer(SECOND);
    assertThat(paused.has(VOTE_STATE_LOST, FIRST)).isTrue();
    assertThat(metrics()).contains(LOST_GAUGE + 1);
    long generation = zone.generation("www");

    paused.sendOldResult(FIRST);
    assertThat(backend(FIRST).getDown()).isTrue();
    paused.resumeChecks();
    runUntil(() -> paused.has(VOTE_STATE_COUNTS, FIRST));
    assertSettledAt(generation);
    assertThat(metrics()).contains(LOST_GAUGE + 0);

    servers.getFirst().answerWith(200);
    awaitAnswer(FIRST, SECOND);
  }

  @Test
  void aPlannerThatStartsDoesNotSendAllClientsToTheLastServer() throws Exception {
    String[] all = {FIRST, SECOND, "127.0.0.3", "127.0.0.4"};
    writePool(4, "");
    Site before = new Site("only");
    publish(all);
    List<TestBackend> dead = servers.subList(1, 4);
    dead.forEach(it -> it.answerWith(503));
    awaitAnswer(SPARE);
    long generation = zone.generation("www");

    before.stop();
    skipRenewals(5);
    assertThat(backend(SECOND).getProblem()).startsWith("status 503");
    assertThat(backend(SECOND).getPoolsList()).containsExactly(zone.endpoint("www") + " A main");
    assertThat(
            client.backends().list(ListBackendsRequest.newBuilder().setZone(zone.name()).build()))
        .hasSize(4)
        .allMatch(Backend::getOld);
    assertThat(metrics())
        .contains(
            "holdfast_backends 0.0", "holdfast_backends_down 3.0", "holdfast_backends_old 4.0");

    dead.forEach(it -> it.answerOnly(0));
    Site after = new Site("only");
    runUntil(() -> after.has(VOTE_STATE_COUNTS, FIRST));
    assertSettledAt(generation);

    dead.getFirst().answerWith(200);
    dead.getFirst().answerOnly(RISE - 1);
    runUntil(() -> after.reports(SECOND));
    assertThat(backend(SECOND).getDown()).as("before enough successes").isTrue();
    assertSettledAt(generation);

    dead.forEach(it -> it.answerWith(200));
    dead.forEach(TestBackend::answerAll);
    awaitAnswer(all);
  }

  @Test
  void failsOverAfterAStartWithoutAnyExtraCheck() throws Exception {
    writePool(1, "");
    Site before = new Site("only");
    publish(FIRST);
    // Its vote gets a late revision, which the results of the next run have to reach.
    servers.getFirst().answerWith(503);
    awaitAnswer(SPARE);
    servers.getFirst().answerWith(200);
    awaitAnswer(FIRST);
    before.pause();
    before.stop();
    skipRenewals(5);
    servers.getFirst().answerWith(503);
    servers.getFirst().answerOnly(FALL);

    new Site("only");

    awaitAnswer(SPARE);
  }

  /// The paused planner's name sorts first, so its weight would be the one that counts.
  @Test
  void aPlannerThatWakesUpBringsNoOldWeightAndVotesAgain() throws Exception {
    writePool(1, ", capacity: {pointer: /free}");
    servers.getFirst().answerWith("{\"free\": 10}");
    Site paused = new Site("paused");
    publish(FIRST);
    new Site("running");
    runUntil(() -> backend(FIRST).getResultsCount() == 2);
    paused.pause();
    servers.getFirst().answerWith("{\"free\": 50}");
    skipRenewals(6);
    runUntil(() -> backend(FIRST).getWeight() == 50);

    servers.getFirst().answerWith("no weight");
    paused.sendOldResult(FIRST);
    paused.resumeChecks();
    runUntil(() -> paused.has(VOTE_STATE_COUNTS, FIRST));

    assertThat(backend(FIRST).getWeight()).isEqualTo(50);
  }

  @Test
  void aPlannerThatWakesUpBringsOnlyAddressesThatItHasLookedUpAgain() throws Exception {
    try (TestResolver near = new TestResolver();
        TestResolver far = new TestResolver()) {
      String lookup = "lb.example. A";
      near.has(lookup + " 192.0.2.1");
      far.has(lookup + " 192.0.2.2");
      write("www: {type: ALIAS, ttl: 60, value: lb.example.}");
      Site paused = new Site("paused");
      paused.checks.resolveWith(new TargetResolver(_ -> Map.of(), List.of(near.address())));
      publish("192.0.2.1");
      Site running = new Site("running");
      running.checks.resolveWith(new TargetResolver(_ -> Map.of(), List.of(far.address())));
      runUntil(() -> running.has(VOTE_STATE_COUNTS, lookup));
      paused.isRunning = false;
      skipRenewals(6);
      awaitAnswer("192.0.2.2");

      paused.sendOldResult(lookup);
      assertThat(paused.has(VOTE_STATE_UNCONFIRMED, lookup)).isTrue();

      awaitAnswer("192.0.2.1");
    }
  }

  @Test
  void keepsItsVotesUntilItHasReadTheNamesOfTheStore() throws Exception {
    writePool(2, "");
    Site before = new Site("only");
    publish(FIRST, SECOND);
    before.stop();
    write(pool(1, ""));
    Site after = new Site("only");
    BackendReport unused = BackendReport.newBuilder().setCheck("TCP unused").build();
    after
        .connection
        .backends()
        .update(UpdateBackendsRequest.newBuilder().setPlanner("only").addBackends(unused).build());
    after.planner.followFiles();

    for (int i = 0; i < 8; i++) {
      skippedNanos.addAndGet(RENEWAL.toNanos());
      after.health.exchange();
    }

    assertThat(after.has(VOTE_STATE_COUNTS, SECOND)).isTrue();
    skipRenewals(2);
    runUntil(() -> !after.reports("unused"));
    assertThat(after.has(VOTE_STATE_COUNTS, SECOND)).isTrue();
  }

  @Test
  void failsOverWhileTheStoreHasNoSpaceForNewChecks() throws Exception {
    writePool(1, "");
    Site site = new Site("only");
    publish(FIRST);
    IntStream.range(1, (int) Limit.CHECKS.usual())
        .mapToObj(i -> BackendReport.newBuilder().setCheck("z" + i).build())
        .gather(Gatherers.windowFixed(Limits.REPORTED_BACKENDS))
        .forEach(part ->
            site.connection
                .backends()
                .update(
                    UpdateBackendsRequest.newBuilder()
                        .setPlanner("only")
                        .addAllBackends(part)
                        .build()));
    write(pool(2, ""));
    runUntil(() -> site.health.trouble().isPresent());

    servers.getFirst().answerWith(503);

    awaitAnswer(SPARE);
    assertThat(site.health.trouble()).isPresent();
  }

  /// Starts web servers at 127.0.0.1 and the following addresses, and writes their pool.
  private void writePool(int count, String options) throws IOException {
    int port = FreePorts.next();
    for (int i = 1; i <= count; i++) {
      servers.add(new TestBackend("127.0.0." + i, port));
    }
    write(pool(count, options));
  }

  private String pool(int count, String options) {
    List<String> values =
        IntStream.rangeClosed(1, count).mapToObj("{value: 127.0.0.%d}"::formatted).toList();
    return """
    www:
      type: A
      value: 127.0.0.1
      dynamic:
        pools:
          main: {values: %s, fallback: spare}
          spare: {values: [{value: %s, status: up}]}
        rules: [{pool: main}]
      octodns: {healthcheck: {protocol: HTTP, port: %d}}
      holdfast: {rise: %d, fall: %d%s}
    """
        .formatted(values, SPARE, servers.getFirst().port(), RISE, FALL, options);
  }

  private void write(String yaml) throws IOException {
    Files.move(
        Files.writeString(directory.resolve(".new"), yaml),
        directory.resolve(zone.name() + "yaml"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private void publish(String... answer) {
    runUntil(() -> {
      client
          .plans()
          .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
          .forEach(plan -> zone.enact(plan.getGeneration()));
      return zone.addresses("www").equals(List.of(answer));
    });
  }

  private void awaitAnswer(String... answer) {
    runUntil(() -> zone.addresses("www").equals(List.of(answer)));
  }

  /// The answer has not changed, and the node is not about to change it.
  private void assertSettledAt(long generation) {
    // This call makes the node look at its newest state.
    client.conditions().list(ListConditionsRequest.getDefaultInstance());
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> metrics().contains("holdfast_refresh_due_names 0.0"));
    assertThat(zone.generation("www")).isEqualTo(generation);
  }

  private void runUntil(BooleanSupplier condition) {
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInSameThread()
        .pollInterval(OFTEN)
        .until(() -> {
          step();
          return condition.getAsBoolean();
        });
  }

  /// Lets the time between two reports pass so many times.
  private void skipRenewals(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      cluster.leader().skip(RENEWAL);
      skippedNanos.addAndGet(RENEWAL.toNanos());
      step();
    }
  }

  private void step() throws InterruptedException {
    for (Site site : sites) {
      if (site.isRunning) {
        site.planner.followFiles();
        site.planner.followHealth();
        site.planner.report();
      }
    }
  }

  private String metrics() {
    return cluster.leader().currentMetrics();
  }

  private Backend backend(String part) {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(it -> it.getCheck().contains(part))
        .findFirst()
        .orElse(Backend.getDefaultInstance());
  }

  private long nanos() {
    return System.nanoTime() + skippedNanos.get();
  }

  /// A planner with a caller of its own.
  private final class Site {
    private static final int SOCKETS = 100;

    /// Each check has to pass it before it connects.
    private final Semaphore gate = new Semaphore(1);

    final String name;
    final HoldfastClient connection;
    final HealthChecks checks;
    final ReportedHealth health;
    final WatchedDirectory files = new WatchedDirectory(PlanSource.of(directory), Duration.ZERO);
    final ClusterStore store;
    final Planner planner;
    boolean isRunning = true;

    Site(String name) {
      this(name, Duration.ofHours(1));
    }

    Site(String name, Duration timeout) {
      this.name = name;
      connection = cluster.client(name);
      checks = new HealthChecks(OFTEN, timeout, new Probe(), SOCKETS, this::nanosAfterGate);
      health =
          new ReportedHealth(
              checks, connection, name, PlannerVotesTest.this::nanos, Long.MAX_VALUE);
      store = new ClusterStore(connection);
      planner =
          new Planner(
              new Planner.Identity(name, "plans", ""),
              files::poll,
              files.history(),
              health,
              store,
              () -> Instant.EPOCH.plusNanos(nanos()));
      sites.add(this);
    }

    /// Ends its steps and its checks, which keep their last results.
    void pause() {
      isRunning = false;
      gate.acquireUninterruptibly();
      long backends = client.backends().list(ListBackendsRequest.getDefaultInstance()).count();
      await().atMost(TestTimeouts.WAIT).until(() -> gate.getQueueLength() >= backends);
    }

    private long nanosAfterGate() {
      try {
        gate.acquire();
        gate.release();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return System.nanoTime();
    }

    /// Takes steps again, until the store has its result from before the pause.
    void sendOldResult(String backend) {
      isRunning = true;
      runUntil(() -> reports(backend));
    }

    void resumeChecks() {
      gate.release();
    }

    boolean reports(String backend) {
      return has(VOTE_STATE_COUNTS, backend) || has(VOTE_STATE_UNCONFIRMED, backend);
    }

    boolean has(VoteState vote, String backend) {
      Backend listed = backend(backend);
      return Stream.concat(listed.getResultsList().stream(), listed.getNotCountedList().stream())
          .anyMatch(it -> it.getPlanner().equals(name) && it.getVote() == vote);
    }

    void stop() {
      sites.remove(this);
      health.close();
      files.close();
      store.close();
      connection.close();
    }
  }
}
