package dev.holdfast.agents.enactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.Verdict;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Enactors on a real node: they enact new plans, and a delayed one never enacts an old plan.
class EnactorTest {

  private static final EnactorOptions SLICES_OF_3 = EnactorOptions.DEFAULT.withSliceSize(3);

  private final HoldfastClient client = TestCluster.shared().client("test");
  private final LiveZone zone = LiveZone.create(client);

  @BeforeAll
  static void setAwaitTimeout() {
    Awaitility.setDefaultTimeout(TestTimeouts.WAIT);
  }

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Test
  void enactsANewPlanInSlices() throws Exception {
    try (RunningEnactor enactor = RunningEnactor.start(SLICES_OF_3, StepHook.FREE)) {
      long generation = zone.seal(endpoints(10, "192.0.2.1"));
      await().until(() -> enactor.isDone(generation));
      assertThat(zone.addresses("e0")).containsExactly("192.0.2.1");
      assertThat(zone.generation("e9")).isEqualTo(generation);
      assertThat(enactor.steps(EnactorStep.BeforeWrite.class, generation))
          .extracting(EnactorStep.BeforeWrite::slice)
          .containsExactly(1, 2, 3, 4);
    }
  }

  @Test
  void writesAParentInTheFirstSliceOfTheNamesBelowIt() throws Exception {
    List<String> address = List.of("192.0.2.1");
    long generation =
        zone.seal(
            Map.of(
                "top", address, "a.top", address, "b.top", address, "c.top", address, "d.top",
                address));
    try (RunningEnactor enactor = RunningEnactor.start(SLICES_OF_3, StepHook.FREE)) {
      await().until(() -> enactor.isDone(generation));

      assertThat(
              enactor
                  .steps(EnactorStep.Wrote.class, generation)
                  .getFirst()
                  .response()
                  .getVerdictsList())
          .extracting(Verdict::getName)
          .contains(zone.endpoint("top"));
    }
  }

  @Test
  void writesTheApexInTheLastSlice() throws Exception {
    List<PlannedEndpoint> names = new ArrayList<>();
    for (String label : List.of("a", "b", "c")) {
      PlannedEndpoint.Builder name = PlannedEndpoint.newBuilder().setName(zone.endpoint(label));
      name.addRecordSetsBuilder().setType("A").addValues("192.0.2.1");
      names.add(name.build());
    }
    PlannedEndpoint.Builder apex = PlannedEndpoint.newBuilder().setName(zone.name());
    apex.addRecordSetsBuilder().setType("NS").addValues("ns2.test.");
    names.add(apex.build());
    long generation = client.plans().submit("a test", () -> names).getGeneration();

    try (RunningEnactor enactor = RunningEnactor.start(SLICES_OF_3, StepHook.FREE)) {
      await().until(() -> enactor.isDone(generation));

      assertThat(
              enactor
                  .steps(EnactorStep.Wrote.class, generation)
                  .getLast()
                  .response()
                  .getVerdictsList())
          .extracting(Verdict::getName)
          .containsExactly(zone.name());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesAnUncheckedNameAgainOnlyWhenItsCheckHasAResult(boolean atomic) throws Exception {
    PlannedEndpoint.Builder alias = PlannedEndpoint.newBuilder().setName(zone.endpoint("www"));
    String target = zone.name() + "invalid.";
    alias.getDefinitionBuilder().addAliasesBuilder().setType("A").setTarget(target);
    PlannedEndpoint.Builder plain = PlannedEndpoint.newBuilder().setName(zone.endpoint("api"));
    plain.addRecordSetsBuilder().setType("A").addValues("192.0.2.2");
    OpenPlanRequest open =
        OpenPlanRequest.newBuilder()
            .setSource(PlanSource.PLAN_SOURCE_FILES)
            .setStatesDefinitions(true)
            .build();
    long generation =
        client.plans().submit(open, _ -> List.of(plain.build(), alias.build())).getGeneration();
    EnactorOptions options =
        EnactorOptions.DEFAULT.withAtomic(atomic).withRecheck(Duration.ofHours(1));
    try (RunningEnactor enactor = RunningEnactor.start(options, StepHook.FREE)) {
      await().until(() -> enactor.isDone(generation));
      int passes = enactor.steps(EnactorStep.PassDone.class, generation).size();
      reportLookup("other." + target);
      await().until(() -> enactor.steps(EnactorStep.PassDone.class, generation).size() > passes);
      assertThat(zone.addresses("www")).isEmpty();

      reportLookup(target);

      await().until(() -> zone.addresses("www").equals(List.of("192.0.2.1")));
      assertThat(enactor.steps(EnactorStep.BeforeWrite.class, generation)).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  void anEditGoesLiveWithoutAnEventOnceItsBackendWorks(boolean atomic) throws Exception {
    zone.enact(zone.seal(Map.of("www", List.of("192.0.2.1"))));
    Rdata server = RdataText.parse(RecordType.A, "192.0.2.2");
    var check = new HealthCheck.Options(HealthCheck.Protocol.TCP, atomic ? 81 : 82, "", "");
    PooledSet set =
        new PooledSet(
            RecordSet.of(RecordType.A, 30, server),
            List.of(new Pool("main", List.of(new Pool.Member(server, 1, Pool.Status.OBEY)))),
            FailurePolicy.STANDARD,
            List.of(),
            check);
    PlannedEndpoint edit =
        EndpointMessages.planned(
            new Command.Desired(
                DomainName.of(zone.endpoint("www")),
                RecordSets.of(set.whole()),
                Intent.of(new Definition(List.of(set), List.of()))));
    var report = ReportBackendsRequest.newBuilder().setPlanner("one");
    report.addBackendsBuilder().setCheck(check.at(server).key()).setProblem("refused");
    client.backends().report(report.build());
    long generation =
        client
            .plans()
            .submit(
                OpenPlanRequest.newBuilder().setStatesDefinitions(true).build(), _ -> List.of(edit))
            .getGeneration();
    EnactorOptions options =
        EnactorOptions.DEFAULT.withAtomic(atomic).withRecheck(Duration.ofHours(1));

    try (RunningEnactor enactor = RunningEnactor.start(options, StepHook.FREE)) {
      await().until(() -> enactor.isDone(generation));
      long other = zone.seal(Map.of("api", List.of("192.0.2.3")));
      await().until(() -> enactor.isDone(other));
      assertThat(zone.addresses("api")).containsExactly("192.0.2.3");
      assertThat(zone.addresses("www")).containsExactly("192.0.2.1");

      report.getBackendsBuilder(0).clearProblem();
      client.backends().report(report.build());

      await().until(() -> zone.addresses("www").equals(List.of("192.0.2.2")));
      assertThat(enactor.steps(EnactorStep.BeforeWrite.class, generation)).hasSize(2);
    }
  }

  @Test
  void pollsTakeTurnsAndStaySmallHoweverManyNamesWait() {
    int most = BackendWaits.NAMES_PER_BATCH * BackendWaits.BATCHES_PER_TURN;
    List<String> names = IntStream.range(0, 2 * most).mapToObj(i -> "n" + i).toList();
    BackendWaits waits = new BackendWaits();
    waits.add(1, names);

    for (int from : List.of(0, most, 0)) {
      assertThat(waits.nextTurn())
          .flatExtracting(BackendWaits.Batch::names)
          .isEqualTo(names.subList(from, from + most));
    }
  }

  private void reportLookup(String target) {
    ReportBackendsRequest.Builder report = ReportBackendsRequest.newBuilder().setPlanner("one");
    report
        .addBackendsBuilder()
        .setCheck("lookup of " + target + " A")
        .getFoundBuilder()
        .addAddresses("192.0.2.1");
    client.backends().report(report.build());
  }

  /// As when a backend fails during a deployment.
  @Test
  void aSmallPlanDoesNotWaitUntilALargeOneIsRead() throws Exception {
    EnactorPass pass =
        new EnactorPass(new StoredPlans(client), EnactorOptions.DEFAULT, StepHook.FREE);
    int more = Limits.PAGE_SIZE_MAX + 1;
    long large = zone.seal(endpoints(more, "192.0.2.1"));
    pass.run(0, () -> true);
    assertThat(zone.generation("e0")).as("while it is read").isZero();

    long small = zone.seal(endpoints(1, "192.0.2.2"));
    pass.runNew(0, () -> true);
    assertThat(zone.generation("e0")).isEqualTo(small);

    pass.runNew(0, () -> false);
    assertThat(zone.generation("e" + (more - 1))).isEqualTo(large);
    assertThat(zone.generation("e0")).isEqualTo(small);
  }

  @Test
  void enactsAPlanSealedBeforeItsStart() throws Exception {
    long generation = zone.seal(endpoints(10, "192.0.2.1"));
    try (RunningEnactor enactor = RunningEnactor.start()) {
      await().until(() -> enactor.isDone(generation));
      assertThat(zone.generation("e5")).isEqualTo(generation);
    }
  }

  @Test
  void theStoreRefusesALateWriteOfAnOlderPlan() throws Exception {
    PausingHook holding = new PausingHook(step -> step instanceof EnactorStep.BeforeWrite);
    long old = zone.seal(Map.of("api", List.of("192.0.2.1")));
    try (RunningEnactor late = RunningEnactor.start(EnactorOptions.DEFAULT, holding)) {
      holding.awaitHeld();
      long newer = zone.seal(Map.of("api", List.of("192.0.2.2")));
      zone.enact(newer);
      holding.release();
      await().until(() -> !late.steps(EnactorStep.Wrote.class, old).isEmpty());
      Verdict verdict =
          late.steps(EnactorStep.Wrote.class, old).getFirst().response().getVerdicts(0);
      assertThat(verdict.getRefusalsList())
          .extracting(Refusal::getRule)
          .containsExactly("stale-generation");
      assertThat(zone.generation("api")).isEqualTo(newer);
      assertThat(zone.addresses("api")).containsExactly("192.0.2.2");
    }
  }

  @Test
  void skipsAPlanThatWasCleanedUpMeanwhile() throws Exception {
    PausingHook holding = new PausingHook(step -> step instanceof EnactorStep.BeforeWrite);
    long old = zone.seal(Map.of("api", List.of("192.0.2.1")));
    try (RunningEnactor late =
        RunningEnactor.start(EnactorOptions.DEFAULT.withKeepPlans(1), holding)) {
      holding.awaitHeld();
      long newer = zone.seal(Map.of("api", List.of("192.0.2.2")));
      zone.enact(newer);
      new StoredPlans(client).cleanUp(1);
      assertThat(client.plans().find(old).orElseThrow().getState())
          .isEqualTo(PlanState.PLAN_STATE_CLEANED);
      holding.release();
      await().until(() -> late.isDone(newer));
      assertThat(zone.addresses("api")).containsExactly("192.0.2.2");
    }
  }

  @Test
  void enactsAnOlderPlanForEndpointsThatTheNewerOneLacks() throws Exception {
    long older = zone.seal(Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1")));
    long newer = zone.seal(Map.of("b", List.of("192.0.2.2")));
    try (RunningEnactor enactor = RunningEnactor.start()) {
      await().until(() -> enactor.isDone(newer));
      assertThat(zone.generation("a")).isEqualTo(older);
      assertThat(zone.generation("b")).isEqualTo(newer);
    }
  }

  @Test
  void neverEnactsAnOlderPlanIfTheNewestIsRefused() throws Exception {
    long first = zone.seal(Map.of("api", List.of("192.0.2.1")));
    zone.enact(first);
    zone.seal(Map.of("api", List.of("192.0.2.2")));
    long emptying = zone.seal(Map.of("api", List.of()));
    try (RunningEnactor enactor = RunningEnactor.start()) {
      await().until(() -> enactor.isDone(emptying));
      assertThat(zone.generation("api")).isEqualTo(first);
      assertThat(zone.addresses("api")).containsExactly("192.0.2.1");
    }
  }

  @Test
  void oneRefusedEndpointDoesNotHoldUpTheOthers() throws Exception {
    zone.enact(zone.seal(Map.of("kept", List.of("192.0.2.1"))));
    long generation = zone.seal(Map.of("kept", List.of(), "new", List.of("192.0.2.2")));
    try (RunningEnactor enactor = RunningEnactor.start()) {
      await().until(() -> enactor.isDone(generation));
      assertThat(zone.addresses("kept")).containsExactly("192.0.2.1");
      assertThat(zone.generation("new")).isEqualTo(generation);
    }
  }

  @Test
  void logsOneLineForEachRefusal() throws Exception {
    zone.enact(zone.seal(Map.of("kept", List.of("192.0.2.1"))));
    long generation = zone.seal(Map.of("kept", List.of()));
    try (LogLines log = LogLines.of(Enactor.class);
        RunningEnactor enactor = RunningEnactor.start()) {
      await().until(() -> enactor.isDone(generation));
      assertThat(log.lines())
          .filteredOn(line -> line.contains(zone.endpoint("kept")))
          .singleElement()
          .asString()
          .contains("Plan " + generation, "would have no address left", "never-empty");
    }
  }

  @Test
  void atomicModeEnactsAllEndpointsOrNone() throws Exception {
    zone.enact(zone.seal(Map.of("kept", List.of("192.0.2.1"))));
    long refused = zone.seal(Map.of("kept", List.of(), "new", List.of("192.0.2.2")));
    try (RunningEnactor enactor =
        RunningEnactor.start(EnactorOptions.DEFAULT.withAtomic(true), StepHook.FREE)) {
      await().until(() -> enactor.isDone(refused));
      assertThat(zone.generation("new")).isZero();
      long whole = zone.seal(Map.of("kept", List.of("192.0.2.3"), "new", List.of("192.0.2.3")));
      await().until(() -> enactor.isDone(whole));
      assertThat(zone.generation("kept")).isEqualTo(whole);
      assertThat(zone.generation("new")).isEqualTo(whole);
    }
  }

  @Test
  void enactsEndpointsOfAZoneThatIsCreatedLater() throws Exception {
    LiveZone later = LiveZone.notYetCreated(client);
    long generation = later.seal(Map.of("api", List.of("192.0.2.1")));
    try (RunningEnactor enactor =
        RunningEnactor.start(
            EnactorOptions.DEFAULT.withRecheck(Duration.ofMillis(200)), StepHook.FREE)) {
      await().until(() -> enactor.isDone(generation));
      assertThat(later.generation("api")).isZero();
      later.make();
      await().until(() -> later.generation("api") == generation);
    }
  }

  @Test
  void injectedFaultsOnlyDelay() throws Exception {
    StepHook faults = StepHook.losingTurns(2).and(StepHook.delayBeforeWrite(Duration.ofMillis(50)));
    long generation = zone.seal(Map.of("api", List.of("192.0.2.1")));
    try (RunningEnactor enactor = RunningEnactor.start(EnactorOptions.DEFAULT, faults)) {
      await().until(() -> enactor.isDone(generation));
      assertThat(zone.generation("api")).isEqualTo(generation);
    }
  }

  private static Map<String, List<String>> endpoints(int count, String address) {
    Map<String, List<String>> endpoints = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      endpoints.put("e" + i, List.of(address));
    }
    return endpoints;
  }
}
