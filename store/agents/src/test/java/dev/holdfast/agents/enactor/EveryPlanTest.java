package dev.holdfast.agents.enactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.LogLines;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.UnfreezeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An enactor makes every waiting plan live that it can, whatever holds up another one. Each test
/// has a node of its own, because roles and alarms count for the whole store.
@Tag("thorough")
class EveryPlanTest {

  private static final List<String> OLD = List.of("192.0.2.1");
  private static final List<String> NEW = List.of("192.0.2.2");
  private static final List<String> NEWEST = List.of("192.0.2.3");
  private static final RequestHeader REASON = RequestHeader.newBuilder().setReason("test").build();

  /// So long that only an event can start another pass.
  private static final EnactorOptions PATIENT =
      EnactorOptions.DEFAULT.withRecheck(Duration.ofDays(1));

  private static final EnactorOptions ATOMIC = PATIENT.withAtomic(true);

  private final TestCluster cluster = TestCluster.start();
  private final List<HoldfastClient> clients = new ArrayList<>();

  private HoldfastClient client;
  private LiveZone zone;

  @BeforeEach
  void startWithAZone() {
    client = client("ada");
    zone = LiveZone.create(client);
    zone.enact(zone.seal(Map.of("api", OLD, "db", OLD)));
  }

  private HoldfastClient client(String caller) {
    clients.add(cluster.client(caller));
    return clients.getLast();
  }

  @AfterEach
  void stop() {
    clients.forEach(HoldfastClient::close);
    cluster.close();
  }

  private EnactorPass pass(EnactorOptions options) {
    return new EnactorPass(new StoredPlans(client), options, StepHook.FREE);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).until(condition);
  }

  private void freeze(String label) {
    client
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(REASON)
                .addEndpoints(zone.endpoint(label))
                .build());
  }

  private void setGuards(GuardSettings.Builder settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(zone.name()).setSettings(settings).build());
  }

  private void grantNeverEmpty(boolean forEnactors, String... labels) {
    GrantOverrideRequest.Builder request =
        GrantOverrideRequest.newBuilder()
            .setHeader(REASON)
            .addRules("never-empty")
            .setUses(1)
            .setForEnactors(forEnactors)
            .setExpiresIn(com.google.protobuf.Duration.newBuilder().setSeconds(600));
    List.of(labels).forEach(label -> request.addEndpoints(zone.endpoint(label)));
    client.overrides().grant(request.build());
  }

  @Test
  void anAtomicEnactorEnactsTheRestOfARefusedPlanOnceANewerOneCorrectsIt() throws Exception {
    EnactorPass pass = pass(ATOMIC);
    long refused = zone.seal(Map.of("api", NEW, "db", List.of()));
    pass.run(0);
    assertThat(zone.addresses("api")).isEqualTo(OLD);

    zone.seal(Map.of("db", NEW));
    pass.runNew(refused, () -> false);

    assertThat(zone.addresses("db")).isEqualTo(NEW);
    assertThat(zone.generation("api")).isEqualTo(refused);
  }

  @Test
  void anOrdinaryEnactorWritesALargeAtomicPlanInOneStepOnceNothingRefusesIt() throws Exception {
    List<PlannedEndpoint> names = new ArrayList<>();
    names.add(PlannedEndpoint.newBuilder().setName(zone.endpoint("db")).build());
    for (int host = 0; host < Limits.NAMES_PER_CALL; host++) {
      PlannedEndpoint.Builder name =
          PlannedEndpoint.newBuilder().setName(zone.endpoint("h" + host));
      name.addRecordSetsBuilder().setType("A").setTtlSeconds(60).addAllValues(NEW);
      names.add(name.build());
    }
    OpenPlanRequest atomic = OpenPlanRequest.newBuilder().setAtomic(true).build();
    long plan = client.plans().submit(atomic, _ -> names).getGeneration();
    zone.seal(Map.of("api", NEW));
    EnactorPass pass = pass(PATIENT);

    pass.run(0);
    assertThat(zone.live("h0")).isEmpty();
    assertThat(zone.addresses("api")).isEqualTo(NEW);
    assertThat(new StoredPlans(client).progress(plan, false, () -> false).kind())
        .isEqualTo(PlanProgress.PLAN_PROGRESS_BLOCKED);

    grantNeverEmpty(true, "db");
    pass.run(0);
    assertThat(zone.generation("h0")).isEqualTo(plan);
    assertThat(zone.addresses("db")).isEmpty();
  }

  @Test
  void aParentBelowAWildcardGoesBeforeItsChildrenInAPlanOfSeveralSlices() throws Exception {
    zone.enact(zone.seal(Map.of("*", OLD)));
    zone.seal(Map.of("shop", NEW, "a.shop", NEW, "b.shop", NEW));

    pass(PATIENT.withSliceSize(1)).run(0);

    assertThat(List.of("shop", "a.shop", "b.shop"))
        .allSatisfy(label -> assertThat(zone.addresses(label)).isEqualTo(NEW));
  }

  @Test
  void anInvalidNameHoldsUpNoPlanOfAnotherZone() throws Exception {
    LiveZone later = LiveZone.notYetCreated(client);
    later.seal(Map.of("www", NEW));
    PlannedEndpoint.Builder invalid = PlannedEndpoint.newBuilder().setName(zone.endpoint("app"));
    invalid
        .addRecordSetsBuilder()
        .setType("A")
        .setTtlSeconds(60)
        .addAllValues(NEW)
        .addVariantsBuilder()
        .addSubnets("10.0.0.0/8")
        .addAllValues(NEWEST);
    invalid
        .addRecordSetsBuilder()
        .setType("RRSIG")
        .setTtlSeconds(60)
        .addValues("A 13 3 60 20300101000000 20200101000000 1 test. AAAA");
    long plan = client.plans().submit("a test", () -> List.of(invalid.build())).getGeneration();
    EnactorPass pass = pass(PATIENT);
    pass.run(0);
    later.make();

    pass.run(plan);

    assertThat(later.addresses("www")).isEqualTo(NEW);
    var diff = client.plans().diff(DiffPlanRequest.newBuilder().setGeneration(plan).build());
    assertThat(diff.getEndpoints(0).getRefusals(0).getRule()).isEqualTo("bad-record-set");
  }

  @Test
  void aCallThatFailsForOnePlanHoldsUpNoOlderPlan() throws Exception {
    zone.seal(Map.of("api", NEW));
    long failing = zone.seal(Map.of("db", NEW));
    StepHook sendsInvalidCall =
        step -> {
          if (step.equals(new EnactorStep.BeforeWrite(failing, 1, 1))) {
            client.plans().diff(DiffPlanRequest.getDefaultInstance());
          }
        };

    new EnactorPass(new StoredPlans(client), PATIENT, sendsInvalidCall).run(0);

    assertThat(zone.addresses("db")).isEqualTo(OLD);
    assertThat(zone.addresses("api")).isEqualTo(NEW);
  }

  @Test
  void theRestOfAPlanIsAtomicEvenIfNoCallCanListIt() throws Exception {
    Map<String, List<String>> many = new TreeMap<>(Map.of("api", NEW, "db", NEW));
    for (int i = 0; i <= Limits.NAMES_PER_CALL; i++) {
      many.put("e" + i, NEW);
    }
    long large = zone.seal(many);
    zone.enact(zone.seal(Map.of("api", NEWEST)));
    zone.seal(Map.of("db", List.of()));
    freeze("e999");
    EnactorPass pass = pass(ATOMIC);
    pass.run(0);
    assertThat(zone.generation("e0")).isZero();

    client
        .freezes()
        .unfreeze(UnfreezeRequest.newBuilder().addEndpoints(zone.endpoint("e999")).build());
    pass.run(0);

    assertThat(List.of(zone.generation("e0"), zone.generation("e999"))).containsOnly(large);
    assertThat(zone.addresses("api")).isEqualTo(NEWEST);
    assertThat(zone.addresses("db")).as("a newer plan waits for it").isEqualTo(OLD);
  }

  @Test
  void anAtomicWriteThatWasOvertakenIsRepeatedWithoutThatEndpoint() throws Exception {
    long plan = zone.seal(Map.of("api", NEW, "db", NEW));
    AtomicBoolean isFirst = new AtomicBoolean(true);
    StepHook overtaking =
        step -> {
          if (step instanceof EnactorStep.BeforeWrite && isFirst.getAndSet(false)) {
            zone.enact(zone.seal(Map.of("db", NEWEST)));
          }
        };

    new EnactorPass(new StoredPlans(client), ATOMIC, overtaking).run(0);

    assertThat(zone.generation("api")).isEqualTo(plan);
  }

  @Test
  void aFrozenNameHoldsUpNoOtherFailOverOfAnAtomicEnactor() throws Exception {
    freeze("db");
    zone.sealFailOver(Map.of("api", NEW, "db", NEW));

    pass(ATOMIC).run(0);

    assertThat(zone.addresses("api")).isEqualTo(NEW);
  }

  @Test
  void theLimitOfOneZoneHoldsUpNoOtherZoneOfTheSamePlan() throws Exception {
    LiveZone other = LiveZone.create(client);
    setGuards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));
    List<PlannedEndpoint> endpoints = new ArrayList<>();
    for (String name : List.of(zone.endpoint("api"), zone.endpoint("db"), other.endpoint("www"))) {
      RecordSet.Builder addresses =
          RecordSet.newBuilder().setType("A").setTtlSeconds(60).addAllValues(NEW);
      endpoints.add(PlannedEndpoint.newBuilder().setName(name).addRecordSets(addresses).build());
    }
    client.plans().submit("two zones", () -> endpoints);

    pass(PATIENT).run(0);

    assertThat(other.addresses("www")).isEqualTo(NEW);
    assertThat(List.of(zone.addresses("api"), zone.addresses("db"))).containsOnly(OLD);
  }

  @Test
  void anEnactorOfOneZoneIsNotStoppedByPlansOfOthersOrByCleanUp() throws Exception {
    LiveZone other = LiveZone.create(client);
    long own = zone.seal(Map.of("api", NEW));
    long foreign = other.seal(Map.of("www", NEW));
    client
        .access()
        .grant(
            GrantRoleRequest.newBuilder()
                .setPrincipal("ada")
                .setRole(AccessRole.ACCESS_ROLE_ADMIN)
                .setScope(AccessScope.newBuilder().setStore(true))
                .build());
    client
        .access()
        .grant(
            GrantRoleRequest.newBuilder()
                .setPrincipal("local")
                .setRole(AccessRole.ACCESS_ROLE_ENACTOR)
                .setScope(AccessScope.newBuilder().setZone(zone.name()))
                .build());
    client.access().enable(EnableAccessRequest.getDefaultInstance());

    long walked =
        new EnactorPass(new StoredPlans(client("local")), PATIENT.withKeepPlans(1), StepHook.FREE)
            .run(0);

    assertThat(walked).isEqualTo(foreign);
    assertThat(zone.generation("api")).isEqualTo(own);
    assertThat(other.generation("www")).isZero();
  }

  @Test
  void failsOverDuringAnAlarmThatRefusesANewerPlan() throws Exception {
    long older = zone.sealFailOver(Map.of("api", NEW));
    zone.seal(Map.of("api", NEWEST, "db", NEWEST));
    cluster.restart(file -> file.with("replication.free_space_alarm", "1024GiB"));
    until(() -> client.cluster().status(StatusRequest.getDefaultInstance()).getAlarmsCount() > 0);
    EnactorPass pass = pass(PATIENT);

    pass.run(0);
    assertThat(zone.generation("api")).isEqualTo(older);
    assertThat(zone.addresses("db")).isEqualTo(OLD);

    long newer = zone.sealFailOver(Map.of("db", NEW));
    pass.run(0);
    assertThat(zone.generation("db")).isEqualTo(newer);
  }

  @Test
  void triesAgainAfterAnUnfreezeAChangeOfGuardsAndAnOverrideForEnactors() throws Exception {
    zone.enact(zone.seal(Map.of("a", OLD, "b", OLD)));
    freeze("api");
    zone.seal(Map.of("api", NEW));
    long newest = zone.seal(Map.of("a", List.of(), "b", List.of()));
    grantNeverEmpty(false, "a", "b");
    AtomicLong done = new AtomicLong();
    StepHook passes =
        step -> {
          if (step instanceof EnactorStep.PassDone) {
            done.set(step.generation());
          }
        };
    Enactor enactor = new Enactor(client("enactor"), PATIENT.withSliceSize(1), passes);
    Thread thread = Thread.ofPlatform().start(() -> run(enactor));
    try (LogLines log = LogLines.of(Enactor.class)) {
      until(() -> done.get() == newest);
      client
          .freezes()
          .unfreeze(UnfreezeRequest.newBuilder().addEndpoints(zone.endpoint("api")).build());
      until(() -> zone.addresses("api").equals(NEW));
      assertThat(zone.addresses("a")).as("with an override for a person").isEqualTo(OLD);

      grantNeverEmpty(true, "a", "b");
      until(() -> zone.addresses("a").isEmpty() && zone.addresses("b").isEmpty());

      setGuards(GuardSettings.newBuilder().setMinAddresses(2));
      long few = zone.seal(Map.of("few", NEW));
      until(() -> done.get() == few);
      assertThat(log.lines())
          .filteredOn(line -> line.contains(zone.endpoint("few")))
          .singleElement()
          .asString()
          .contains(
              "(min-addresses)",
              "holdfast override grant --plan %d --rule min-addresses --at %s --reason TEXT"
                  .formatted(few, zone.endpoint("few")));
      setGuards(GuardSettings.newBuilder());
      until(() -> zone.generation("few") == few);
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  private static void run(Enactor enactor) {
    try {
      enactor.run();
    } catch (InterruptedException _) {
      // The test is over.
    }
  }
}
