package dev.holdfast.agents.enactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import dev.holdfast.v1.UnfreezeRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Automatic repair on a real node: from any state, the next pass enacts the newest sealed plan of
/// each endpoint, without manual steps.
@Tag("thorough")
class RepairTest {

  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("a test holds it").build();

  private final HoldfastClient client = TestCluster.shared().client("test");
  private final LiveZone zone = LiveZone.create(client);
  private final EnactorPass pass =
      new EnactorPass(new StoredPlans(client), EnactorOptions.DEFAULT, StepHook.FREE);
  private long walked;

  @AfterEach
  void closeClient() {
    client.close();
  }

  private void pass() throws InterruptedException {
    walked = pass.run(walked);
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

  private void unfreeze(String label) {
    client
        .freezes()
        .unfreeze(UnfreezeRequest.newBuilder().addEndpoints(zone.endpoint(label)).build());
  }

  private long grant(String rule, String name) {
    return client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(REASON)
                .addRules(rule)
                .addEndpoints(name)
                .setExpiresIn(Duration.newBuilder().setSeconds(600))
                .build())
        .getOverride()
        .getId();
  }

  private void setGuards(GuardSettings.Builder settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(zone.name()).setSettings(settings).build());
  }

  private void enact(long generation, long override, String label) {
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setGeneration(generation)
                .addEndpoints(zone.endpoint(label))
                .addOverrideIds(override)
                .build());
  }

  private void assertLive(String label, long generation, String... addresses) {
    assertThat(zone.generation(label)).as(label).isEqualTo(generation);
    assertThat(zone.addresses(label)).as(label).containsExactly(addresses);
  }

  @Test
  void completesAPartlyEnactedPlan() throws Exception {
    long plan = zone.seal(Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1")));
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setGeneration(plan)
                .addEndpoints(zone.endpoint("a"))
                .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
                .build());

    pass();

    assertLive("a", plan, "192.0.2.1");
    assertLive("b", plan, "192.0.2.1");
  }

  @Test
  void logsAFrozenEndpointOnceAndRepairsItWhenUnfrozen() throws Exception {
    zone.enact(zone.seal(Map.of("held", List.of("192.0.2.1"))));
    freeze("held");
    long plan = zone.seal(Map.of("held", List.of("192.0.2.2"), "other", List.of("192.0.2.2")));

    try (LogLines log = LogLines.of(Enactor.class)) {
      pass();
      pass();
      assertLive("other", plan, "192.0.2.2");
      assertThat(zone.addresses("held")).containsExactly("192.0.2.1");
      assertThat(log.lines())
          .filteredOn(line -> line.contains(zone.endpoint("held")))
          .singleElement()
          .asString()
          .contains("frozen by test", "a test holds it");
    }
    unfreeze("held");
    pass();

    assertLive("held", plan, "192.0.2.2");
  }

  @Test
  void keepsARollBackUntilItIsUnfrozenAndANewerPlanExists() throws Exception {
    zone.enact(zone.seal(Map.of("api", List.of("192.0.2.1"))));
    long bad = zone.seal(Map.of("api", List.of("192.0.2.2")));
    pass();
    assertLive("api", bad, "192.0.2.2");
    long back =
        client
            .plans()
            .rollBack(RollBackRequest.newBuilder().addEndpoints(zone.endpoint("api")).build())
            .getGeneration();
    long newer = zone.seal(Map.of("api", List.of("192.0.2.3")));

    pass();
    assertLive("api", back, "192.0.2.1");
    unfreeze("api");
    pass();

    assertLive("api", newer, "192.0.2.3");
  }

  @Test
  void keepsAChangeThatAnOverrideAllowed() throws Exception {
    setGuards(GuardSettings.newBuilder().setMinAddresses(2));
    zone.enact(zone.seal(Map.of("few", List.of("192.0.2.1", "192.0.2.2"))));
    long plan =
        zone.seal(Map.of("few", List.of("192.0.2.1"), "many", List.of("192.0.2.1", "192.0.2.2")));
    pass();
    assertThat(zone.addresses("few")).hasSize(2);
    assertThat(zone.generation("many")).isEqualTo(plan);

    enact(plan, grant("min-addresses", zone.endpoint("few")), "few");
    pass();

    assertLive("few", plan, "192.0.2.1");
  }

  @Test
  void enactsARefusedPlanOnceTheGuardIsRemoved() throws Exception {
    setGuards(GuardSettings.newBuilder().setMinAddresses(2));
    long plan = zone.seal(Map.of("few", List.of("192.0.2.1")));
    pass();
    assertThat(zone.generation("few")).isZero();

    setGuards(GuardSettings.newBuilder());
    pass();

    assertLive("few", plan, "192.0.2.1");
  }

  @Test
  void logsATooLargePlanOnceAndEnactsItOnceAllowed() throws Exception {
    Map<String, List<String>> before =
        Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1"), "c", List.of("192.0.2.1"));
    zone.enact(zone.seal(before));
    setGuards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));
    LiveZone elsewhere = LiveZone.create(client);
    long other = elsewhere.seal(Map.of("x", List.of("192.0.2.9")));
    long plan =
        zone.seal(
            Map.of(
                "a", List.of("192.0.2.2"), "b", List.of("192.0.2.2"), "c", List.of("192.0.2.2")));

    try (LogLines log = LogLines.of(Enactor.class)) {
      pass();
      pass();
      assertThat(elsewhere.generation("x")).isEqualTo(other);
      assertThat(zone.addresses("a")).containsExactly("192.0.2.1");
      assertThat(log.lines())
          .filteredOn(line -> line.contains("max-endpoints-changed") && line.contains(zone.name()))
          .hasSize(1);
    }
    setGuards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(100));
    pass();

    assertLive("a", plan, "192.0.2.2");
    assertLive("c", plan, "192.0.2.2");
  }

  /// Seals a plan for all three endpoints of a zone in which only one at a time may change.
  private long sealATooLargePlan() {
    zone.enact(
        zone.seal(
            Map.of(
                "a", List.of("192.0.2.1"), "b", List.of("192.0.2.1"), "c", List.of("192.0.2.1"))));
    setGuards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));
    return zone.seal(
        Map.of("a", List.of("192.0.2.2"), "b", List.of("192.0.2.2"), "c", List.of("192.0.2.2")));
  }

  private long lastAuditSequence() throws InterruptedException {
    StreamAuditRequest all = StreamAuditRequest.getDefaultInstance();
    try (Watch<StreamAuditResponse> watch = client.audit().follow(all)) {
      return watch.next(TestTimeouts.WAIT).orElseThrow().getNewestSequence();
    }
  }

  @Test
  void doesNotRepeatARefusedPlanWhileNothingChanges() throws Exception {
    long plan = sealATooLargePlan();
    pass();
    pass();
    long audited = lastAuditSequence();

    pass();
    pass();

    assertThat(lastAuditSequence()).isEqualTo(audited);
    setGuards(GuardSettings.newBuilder());
    pass();
    assertLive("a", plan, "192.0.2.2");
  }

  @Test
  void slicesOfOneNameDoNotGetAPlanPastTheGuard() throws Exception {
    sealATooLargePlan();

    new EnactorPass(new StoredPlans(client), EnactorOptions.DEFAULT.withSliceSize(1), StepHook.FREE)
        .run(walked);

    assertThat(List.of(zone.addresses("a"), zone.addresses("b"), zone.addresses("c")))
        .containsOnly(List.of("192.0.2.1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPlanOverTheBudgetGoesLiveOnceTheWindowHasPassed(boolean atomic) throws Exception {
    zone.enact(zone.seal(Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1"))));
    setGuards(
        GuardSettings.newBuilder()
            .setMaxEndpointsChangedPercent(10)
            .setMaxEndpointsChangedWindow(Duration.newBuilder().setSeconds(2)));
    zone.enact(zone.seal(Map.of("a", List.of("192.0.2.2"))));
    long plan = zone.seal(Map.of("b", List.of("192.0.2.2")));
    EnactorPass pass =
        new EnactorPass(
            new StoredPlans(client), EnactorOptions.DEFAULT.withAtomic(atomic), StepHook.FREE);

    await()
        .atMost(java.time.Duration.ofMinutes(1))
        .pollInSameThread()
        .until(() -> pass.run(0) == plan && zone.generation("b") == plan);
  }

  @Test
  void enactsANewPlanForARetiredEndpoint() throws Exception {
    zone.enact(zone.seal(Map.of("api", List.of("192.0.2.1"))));
    long retiring = zone.seal(Map.of("api", List.of()));
    enact(retiring, grant("never-empty", zone.endpoint("api")), "api");
    assertLive("api", retiring);
    long again = zone.seal(Map.of("api", List.of("192.0.2.2")));

    pass();

    assertLive("api", again, "192.0.2.2");
  }

  @Test
  void fillsARecreatedZoneOnlyFromNewPlans() throws Exception {
    zone.enact(zone.seal(Map.of("api", List.of("192.0.2.1"))));
    zone.seal(Map.of("api", List.of("192.0.2.2")));
    client
        .zones()
        .delete(
            DeleteZoneRequest.newBuilder()
                .setName(zone.name())
                .addOverrideIds(grant("zone-not-empty", zone.name()))
                .build());
    zone.make();
    pass();
    assertThat(zone.generation("api")).isZero();
    long next = zone.seal(Map.of("api", List.of("192.0.2.3")));

    pass();

    assertLive("api", next, "192.0.2.3");
  }

  @Test
  void cleanUpKeepsPlansThatAreStillNeeded() throws Exception {
    long older = zone.seal(Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1")));
    freeze("a");
    long newer = zone.seal(Map.of("b", List.of("192.0.2.2")));
    pass();
    new StoredPlans(client).cleanUp(1);
    assertThat(zone.generation("a")).isZero();
    unfreeze("a");

    pass();

    assertLive("a", older, "192.0.2.1");
    assertLive("b", newer, "192.0.2.2");
  }
}
