package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.TestBackend;
import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.record.Digest;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanState;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A planner whose files name backends, on three real nodes. The backends are web servers on
/// loopback.
class PlannerHealthTest {

  private static final AtomicInteger COUNT = new AtomicInteger();

  private final int number = COUNT.incrementAndGet();
  private final String caller = "health-planner-" + number;
  private final HoldfastClient client = LiveCluster.shared().client(caller);
  private volatile Instant now = Instant.EPOCH;

  @TempDir Path folder;
  private TestBackend first;
  private TestBackend second;
  private HealthChecks checks;
  private Planner planner;

  @BeforeEach
  void start() throws IOException {
    first = new TestBackend("127.0.0.1", 0);
    second = new TestBackend("127.0.0.2", first.port());
    planner = planner(new StoredProposals(client, caller));
    write("");
  }

  @AfterEach
  void close() {
    planner.close();
    first.close();
    second.close();
    client.close();
  }

  @Test
  void leavesOutABackendWhileItIsDown() {
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.1", "127.0.0.2");
    assertThat(planner.look()).isInstanceOf(FolderCheck.Unchanged.class);
    first.answerWith(503);
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.2");
    first.answerWith(200);
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.1", "127.0.0.2");
  }

  @Test
  void followsABackendBeforeTheNextLookAtTheFiles() throws InterruptedException {
    awaitPlan();
    planner.awaitHealthChange(Duration.ZERO);
    assertThat(planner.awaitHealthChange(Duration.ofMillis(1))).isFalse();
    assertThat(planner.lookAtHealth()).isEmpty();

    first.answerWith(503);
    assertThat(planner.awaitHealthChange(Duration.ofSeconds(30))).isTrue();
    assertThat(planner.lookAtHealth()).get().isInstanceOf(FolderCheck.Proposed.class);
  }

  @Test
  void followsHealthWhileFilesAreInvalid() throws IOException {
    awaitPlan();
    write("api: {type: A, value: nowhere}");
    awaitLook(FolderCheck.Refused.class::isInstance);
    first.answerWith(503);
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.2");
  }

  @Test
  void followsHealthAfterRestartWhileAnotherFileIsInvalid() throws IOException {
    LiveZone zone = LiveZone.create(client);
    Files.move(folder.resolve("eu.example.yaml"), folder.resolve(zone.name() + "yaml"));
    zone.enact(awaitPlan().getGeneration());
    planner.close();
    Files.writeString(folder.resolve("us.example.yaml"), "api: {type: A, value: nowhere}");
    planner = planner(new StoredProposals(client, caller));
    awaitLook(FolderCheck.Refused.class::isInstance);
    first.answerWith(503);
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.2");
  }

  @Test
  void proposesNothingAfterRestartWhileSameBackendIsDown() {
    first.answerWith(503);
    assertThat(addresses(awaitPlan())).containsExactly("127.0.0.2");
    planner.close();
    planner = planner(new StoredProposals(client, caller));
    FolderCheck look = awaitLook(PlannerHealthTest::isDecided);
    assertThat(look).isInstanceOf(FolderCheck.NothingNew.class);
  }

  @Test
  void triesRefusedChangeAgainAfterPause() {
    RefusingProposals store = new RefusingProposals();
    planner.close();
    planner = planner(store);
    awaitPlan();
    store.refuses = true;
    first.answerWith(503);
    awaitLook(FolderCheck.HealthPlanRefused.class::isInstance);
    assertThat(planner.look()).isInstanceOf(FolderCheck.Unchanged.class);
    now = now.plus(PoolHealth.PAUSE);
    assertThat(planner.look()).isInstanceOf(FolderCheck.HealthPlanRefused.class);
    store.refuses = false;
    now = now.plus(PoolHealth.PAUSE);
    assertThat(planner.look()).isInstanceOf(FolderCheck.Proposed.class);
  }

  @Test
  void reportsWhileALookTakesLong() throws InterruptedException {
    CountDownLatch busy = new CountDownLatch(1);
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    replacePlanner(
        "propose",
        () -> {
          busy.countDown();
          return done.join();
        });
    Thread loop =
        Thread.startVirtualThread(() -> {
          try {
            new PlannerLoop(planner, Duration.ofMillis(50)).run();
          } catch (InterruptedException _) {
            // The test is over.
          }
        });
    try {
      assertThat(busy.await(30, TimeUnit.SECONDS)).isTrue();
      first.answerWith(503);
      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> {
            now = now.plus(ReportSender.OVERDUE);
            return isFirstReportedDown();
          });
      done.complete(true);
      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptionsInstanceOf(HoldfastException.class) // Other tests clean up.
          .untilAsserted(() -> assertThat(addresses(lastPlan())).containsExactly("127.0.0.2"));
    } finally {
      done.complete(true);
      loop.interrupt();
      loop.join();
    }
  }

  @Test
  void replacesAReportWhoseResponseWasLost() {
    AtomicBoolean loses = new AtomicBoolean();
    // Any failure of the client stands for the lost response.
    replacePlanner(
        "reportBackends",
        () -> loses.get() && client.plans().contents(Long.MAX_VALUE).findAny().isPresent());
    awaitPlan();
    loses.set(true);
    first.answerWith(503);
    awaitLook(_ -> isFirstReportedDown());
    loses.set(false);
    first.answerWith(200);
    awaitLook(_ -> checks.problems().isEmpty());
    now = now.plus(PoolHealth.REPORT_INTERVAL);
    planner.look();
    assertThat(isFirstReportedDown()).isFalse();
  }

  /// Uses the real store, and runs `after` when the named method of [Proposals] has returned.
  private void replacePlanner(String method, Callable<?> after) {
    Proposals store = new StoredProposals(client, caller);
    InvocationHandler calls =
        (_, called, arguments) -> {
          try {
            Object result = called.invoke(store, arguments);
            if (called.getName().equals(method)) {
              after.call();
            }
            return result;
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        };
    planner.close();
    planner =
        planner(
            (Proposals)
                Proxy.newProxyInstance(
                    Proposals.class.getClassLoader(), new Class<?>[] {Proposals.class}, calls));
  }

  private boolean isFirstReportedDown() {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .filter(
            backend -> backend.getCheck().contains("127.0.0.1 port %d,".formatted(first.port())))
        .anyMatch(Backend::getDown);
  }

  private Plan lastPlan() {
    return client
        .plans()
        .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
        .filter(plan -> plan.getAuthor().equals(caller))
        .findFirst()
        .orElseThrow();
  }

  private static final class RefusingProposals implements Proposals {

    private boolean refuses;

    @Override
    public Optional<Digest> lastSealed() {
      return Optional.empty();
    }

    @Override
    public Plan propose(String reason, Source source) throws IOException {
      source.read(0);
      if (refuses) {
        throw new ProposalRefusedException("refused by a test");
      }
      return Plan.getDefaultInstance();
    }
  }

  private Planner planner(Proposals proposals) {
    checks = new HealthChecks(Duration.ofMillis(50), Duration.ofSeconds(2));
    return new Planner(
        folder,
        proposals,
        new Completeness(Duration.ZERO, () -> now),
        new PoolHealth(checks, () -> now));
  }

  private Plan awaitPlan() {
    return ((FolderCheck.Proposed) awaitLook(PlannerHealthTest::isDecided)).plan();
  }

  private static boolean isDecided(FolderCheck look) {
    return !(look instanceof FolderCheck.Settling
        || look instanceof FolderCheck.AwaitingHealth
        || look instanceof FolderCheck.Unchanged);
  }

  private FolderCheck awaitLook(Predicate<FolderCheck> expected) {
    return await().atMost(Duration.ofSeconds(30)).until(planner::look, expected);
  }

  private List<String> addresses(Plan plan) {
    return client
        .plans()
        .contents(plan.getGeneration())
        .findFirst()
        .orElseThrow()
        .getRecordSets(0)
        .getValuesList();
  }

  /// Each test has an endpoint of its own, since all use one cluster.
  private void write(String more) throws IOException {
    Files.writeString(
        folder.resolve("eu.example.yaml"),
        """
        www-%d:
          type: A
          value: 127.0.0.1
          dynamic:
            pools: {main: {values: [{value: 127.0.0.1}, {value: 127.0.0.2}]}}
            rules: [{pool: main}]
          octodns: {healthcheck: {protocol: HTTP, port: %d}}
        %s
        """
            .formatted(number, first.port(), more));
  }
}
