package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planner.SubmittedFiles;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.Claim;
import dev.holdfast.v1.ClaimEnactmentRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.ForgetTargetRequest;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import dev.holdfast.v1.ListTargetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SetHistoryLimitRequest;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A zone of a real node, written to a real BIND. It needs `named` on the PATH.
@Tag("thorough")
class TargetEnactorTest {

  private final HoldfastClient client = TestCluster.shared().client("target");
  private final LiveZone live = LiveZone.create(client);
  private final DomainName zone = DomainName.of(live.name());

  @TempDir Path directory;

  private NameServer server;
  private Target target;

  @BeforeEach
  void start() throws Exception {
    server =
        NameServer.start(
            NameServer.Kind.BIND,
            directory,
            List.of(live.name()),
            """
            api A 192.0.2.99
            token A 192.0.2.98
            mail A 192.0.2.97
            """);
    Path key = Files.writeString(directory.resolve("key"), NameServer.KEY);
    target =
        new DnsUpdateTarget(
            live.name().replaceFirst("\\..*", ""), server.address(), TsigKey.read(key));
  }

  @AfterEach
  void stop() {
    server.close();
    client.close();
  }

  private DomainName name(String label) {
    return DomainName.of(live.endpoint(label));
  }

  private Endpoint held(String label) {
    return target.read(zone).at(name(label));
  }

  private long enact(String label, String... addresses) {
    long generation = live.seal(Map.of(label, List.of(addresses)));
    live.enact(generation);
    return generation;
  }

  private TargetPass.Summary pass(boolean repair) {
    return new TargetPass(client, target, zone, repair).run();
  }

  /// Changes the address of an endpoint and leaves its marker, as a person would.
  private void edit(String label, String address) {
    long generation = held(label).generation();
    target.write(
        zone,
        List.of(Samples.write(name(label), generation, generation, Samples.address(address))));
  }

  private long grantNeverEmpty(String label) {
    return grant("never-empty", live.endpoint(label));
  }

  private long grant(String rule, String overrideScope) {
    return grant(rule, overrideScope, false);
  }

  private long grant(String rule, String overrideScope, boolean forEnactors) {
    return client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test"))
                .addRules(rule)
                .addEndpoints(overrideScope)
                .setForEnactors(forEnactors)
                .setExpiresIn(com.google.protobuf.Duration.newBuilder().setSeconds(60))
                .build())
        .getOverride()
        .getId();
  }

  private void putMx(String owner, String host) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    dev.holdfast.v1.RecordSet.newBuilder()
                        .setName(owner)
                        .setType("MX")
                        .setTtlSeconds(60)
                        .addValues("10 " + host))
                .build());
  }

  @Test
  void followsAFailOverAndAnOlderPlanWithoutPublishingTheDeadAddress() throws Exception {
    String yaml =
        "api: {type: A, ttl: 60, value: 127.0.0.1, dynamic: {rules: [{pool: a}], pools: {a: {fallback: b, values: [{value: 127.0.0.1}]}, b: {values: [{value: 127.0.0.2}]}}}}";
    SubmittedFiles plans = new SubmittedFiles(client, List.of(), _ -> {});
    Path file = directory.resolve(live.name() + "yaml");
    PlannedContents first = PlanDirectory.read(Files.writeString(file, yaml));
    live.enact(plans.submit("a test", () -> first).getGeneration());
    new Adoption(client, target, zone).adopt();
    PlannedContents second =
        PlanDirectory.read(Files.writeString(file, yaml.replace("127.0.0.2", "127.0.0.3")));
    long waiting = plans.submit("a test", () -> second).getGeneration();

    ReportBackendsRequest.Builder report = ReportBackendsRequest.newBuilder().setPlanner("one");
    Stream.concat(PlannedViews.checks(first).stream(), PlannedViews.checks(second).stream())
        .distinct()
        .forEach(check ->
            report
                .addBackendsBuilder()
                .setCheck(check.key())
                .setProblem(check.address().getHostAddress().equals("127.0.0.1") ? "refused" : ""));
    client.backends().report(report.build());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> live.addresses("api").equals(List.of("127.0.0.2")));
    assertThat(pass(false).notices()).noneMatch(notice -> notice.contains(live.endpoint("api")));
    assertThat(held("api").contents()).isEqualTo(Samples.address("127.0.0.2"));

    live.enact(waiting);
    pass(false);
    assertThat(held("api").contents()).isEqualTo(Samples.address("127.0.0.3"));
  }

  @Test
  void adoptsAZoneWhoseMailServersAreInTheZone() {
    enact("mx1", "192.0.2.25");
    enact("mx2", "192.0.2.26");
    putMx(live.name(), live.endpoint("mx1"));
    putMx(live.endpoint("mx1"), live.endpoint("mx2"));

    TargetPass.Summary summary = new Adoption(client, target, zone).adopt();

    assertThat(summary).isEqualTo(new TargetPass.Summary(3, List.of()));
    assertThat(target.read(zone).at(zone).text()).contains("MX 10 " + live.endpoint("mx1"));
  }

  @Test
  void followsARollOutStageByStageAndItsAbort() {
    List<String> labels = List.of("a", "b", "c");
    labels.forEach(label -> enact(label, "192.0.2.1"));
    new Adoption(client, target, zone).adopt();
    RollOutPolicy policy =
        RollOutPolicy.newBuilder()
            .addStagePercents(25)
            .addStagePercents(100)
            .setWait(com.google.protobuf.Duration.newBuilder().setSeconds(60))
            .setGate(GateKind.GATE_KIND_APPROVAL)
            .build();
    client
        .rollOuts()
        .setPolicy(
            SetRollOutPolicyRequest.newBuilder().setZone(live.name()).setPolicy(policy).build());
    List<String> wrong = List.of("192.0.2.66");

    live.enact(live.seal(Map.of("a", wrong, "b", wrong, "c", wrong)));
    pass(false);
    assertThat(labels)
        .map(label -> held(label).contents())
        .containsExactly(
            Samples.address("192.0.2.66"),
            Samples.address("192.0.2.1"),
            Samples.address("192.0.2.1"));

    long id =
        client
            .rollOuts()
            .get(GetRollOutRequest.newBuilder().setZone(live.name()).build())
            .getZone()
            .getRollout()
            .getId();
    client
        .rollOuts()
        .abort(
            AbortRollOutRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test"))
                .setZone(live.name())
                .setId(id)
                .build());
    pass(false);
    assertThat(labels)
        .map(label -> held(label).contents())
        .containsOnly(Samples.address("192.0.2.1"));
  }

  @Test
  void writesNothingBeforeTheZoneIsAdopted() {
    enact("api", "192.0.2.1");

    assertThatThrownBy(() -> pass(true)).hasMessageContaining("not adopted");
    assertThat(held("api")).isEqualTo(new Endpoint(0, Samples.address("192.0.2.99")));
  }

  @Test
  void adoptionWritesTheEndpointsOfTheStoreAndKeepsOtherNames() {
    long generation = enact("api", "192.0.2.1");

    new Adoption(client, target, zone).adopt();

    assertThat(held("api")).isEqualTo(new Endpoint(generation, Samples.address("192.0.2.1")));
    assertThat(held("mail")).isEqualTo(new Endpoint(0, Samples.address("192.0.2.97")));
  }

  @Test
  void aRunningEnactorWritesEachNewPlanAndReportsIt() throws InterruptedException {
    new Adoption(client, target, zone).adopt();
    TargetEnactor enactor =
        new TargetEnactor(client, target, List.of(zone), true, Duration.ofSeconds(30));
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try {
                enactor.run();
              } catch (InterruptedException end) {
                // The test is over.
              }
            });
    try {
      long generation = enact("api", "192.0.2.2");

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> held("api").equals(new Endpoint(generation, Samples.address("192.0.2.2"))));
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() ->
              client
                  .targets()
                  .held(ListHeldEndpointsRequest.newBuilder().setTarget(target.name()).build())
                  .map(HeldEndpoint::getGeneration)
                  .toList()
                  .contains(generation));
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  @Test
  void writesAPlanForWhichTheStoreHasNoRoomForAClaim() {
    new Adoption(client, target, zone).adopt();
    List<String> busy = List.of("busy-1", "busy-2", "busy-3", "busy-4");
    try {
      assertThatThrownBy(() -> claimWithoutEnd(busy)).hasMessageContaining("too-many-claims");
      long generation = enact("api", "192.0.2.2");

      pass(true);

      assertThat(held("api")).isEqualTo(new Endpoint(generation, Samples.address("192.0.2.2")));
    } finally {
      busy.forEach(name ->
          client.targets().forget(ForgetTargetRequest.newBuilder().setTarget(name).build()));
    }
  }

  private void claimWithoutEnd(List<String> targets) {
    while (true) {
      long generation = live.seal(Map.of("api", List.of("192.0.2.1")));
      for (String name : targets) {
        client
            .targets()
            .claim(
                ClaimEnactmentRequest.newBuilder()
                    .setHeader(RequestHeader.newBuilder().setRequestId(name + "-" + generation))
                    .setTarget(name)
                    .setGeneration(generation)
                    .setValidFor(com.google.protobuf.Duration.newBuilder().setSeconds(600))
                    .build());
      }
    }
  }

  @Test
  void aManualChangeIsRepairedOrLeftAsConfigured() {
    long generation = enact("api", "192.0.2.1");
    new Adoption(client, target, zone).adopt();
    edit("api", "192.0.2.66");

    List<String> left = pass(false).notices();
    Endpoint edited = held("api");
    List<String> repaired = pass(true).notices();

    assertThat(left).singleElement().asString().contains("changed manually", "A 192.0.2.66");
    assertThat(edited.contents()).isEqualTo(Samples.address("192.0.2.66"));
    assertThat(repaired).singleElement().asString().contains("is repaired");
    assertThat(held("api")).isEqualTo(new Endpoint(generation, Samples.address("192.0.2.1")));
  }

  @Test
  void neverEmptyProtectsAddressesThatOnlyTheTargetHasUntilAnOverride() {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(live.endpoint("token"))
                        .setType("TXT")
                        .addValues("text"))
                .build());
    Adoption adoption = new Adoption(client, target, zone);

    List<String> refused = adoption.adopt().notices();
    Endpoint kept = held("token");
    grantNeverEmpty("token");
    List<String> allowed = adoption.adopt().notices();

    assertThat(refused).singleElement().asString().contains("change of token.", "never-empty");
    assertThat(kept).isEqualTo(new Endpoint(0, Samples.address("192.0.2.98")));
    assertThat(allowed).isEmpty();
    assertThat(held("token").contents().has(RecordType.TXT)).isTrue();
  }

  /// `api` and `token` have other addresses at the target, which the store never had.
  @Test
  void guardsProtectRecordsThatOnlyTheTargetHas() {
    enact("api", "192.0.2.1");
    guard(GuardSettings.newBuilder().setMaxRemovalPercent(50));
    List<String> removal = new Adoption(client, target, zone).adopt().notices();
    enact("token", "192.0.2.2");
    guard(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));
    List<String> changed = pass(true).notices();

    assertThat(removal)
        .singleElement()
        .asString()
        .contains("change of api.", "max-removal", "1 of 1");
    assertThat(changed).hasSize(2).allMatch(notice -> notice.contains("max-endpoints-changed"));
    assertThat(held("api")).isEqualTo(new Endpoint(0, Samples.address("192.0.2.99")));
  }

  @Test
  void guardsPassALargeChangeOfTheStoreInAZoneWithoutHistory() {
    client
        .zones()
        .setHistoryLimit(
            SetHistoryLimitRequest.newBuilder().setZone(live.name()).setContents(0).build());
    live.enact(live.seal(Map.of("a", List.of("192.0.2.1"), "b", List.of("192.0.2.1"))));
    new Adoption(client, target, zone).adopt();
    TargetPass enactor = new TargetPass(client, target, zone, true);
    enactor.run();

    live.enact(live.sealFailOver(Map.of("a", List.of("192.0.2.2"), "b", List.of("192.0.2.2"))));
    guard(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10));

    assertThat(enactor.run()).isEqualTo(new TargetPass.Summary(2, List.of()));
  }

  @Test
  void usesOnlyOverridesForEnactors() {
    enact("api", "192.0.2.1");
    guard(GuardSettings.newBuilder().setMaxRemovalPercent(50));
    new Adoption(client, target, zone).adopt();

    grant("max-removal", live.endpoint("api"), false);
    assertThat(pass(true).notices()).anyMatch(notice -> notice.endsWith("--for-enactors'"));
    assertThat(held("api").contents()).isEqualTo(Samples.address("192.0.2.99"));

    grant("max-removal", live.endpoint("api"), true);
    pass(true);
    assertThat(held("api").contents()).isEqualTo(Samples.address("192.0.2.1"));
  }

  private void guard(GuardSettings.Builder settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(live.name()).setSettings(settings).build());
  }

  @Test
  void emptiesAnEndpointThatTheStoreRetired() {
    enact("api", "192.0.2.1");
    new Adoption(client, target, zone).adopt();
    long override = grantNeverEmpty("api");
    client
        .recordSets()
        .delete(
            DeleteRecordSetsRequest.newBuilder()
                .addKeys(RecordSetKey.newBuilder().setName(live.endpoint("api")))
                .addOverrideIds(override)
                .build());

    assertThat(pass(true).notices()).isEmpty();
    assertThat(held("api").contents()).isEqualTo(RecordSets.NONE);
    assertThat(held("api").generation()).isEqualTo(live.generation("api"));
  }

  /// A watch sends the endpoints of a deleted zone without records, as if they were retired.
  @Test
  void keepsWhatTheTargetHasWhenTheZoneIsDeletedInTheStore() {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(live.endpoint("text"))
                        .setType("TXT")
                        .addValues("kept"))
                .build());
    new Adoption(client, target, zone).adopt();
    Endpoint before = held("text");
    client
        .zones()
        .delete(
            DeleteZoneRequest.newBuilder()
                .setName(live.name())
                .addOverrideIds(grant("zone-not-empty", live.name()))
                .build());

    TargetPass.Summary summary =
        new TargetPass(client, target, zone, true)
            .run(
                Map.of(
                    name("text"),
                    LiveEndpoint.newBuilder()
                        .setName(live.endpoint("text"))
                        .setZone(live.name())
                        .setGeneration(before.generation() + 1)
                        .build()));

    assertThat(summary.written()).isZero();
    assertThat(held("text")).isEqualTo(before);
  }

  /// The enactors of that version require the marker of the zone's top in each update.
  @Test
  void takesOverAZoneFromAnEarlierVersionAndStopsItsEnactors() {
    long generation = enact("api", "192.0.2.1");
    DnsUpdateTarget server = (DnsUpdateTarget) target;
    Update adoption = new Update(DnsjavaRecords.name(zone));
    Map.of(zone, 1L, name("api"), 1L, name("mail"), generation + 9)
        .forEach((owner, held) ->
            DnsjavaRecords.records(
                    EndpointMarker.of(owner, zone).orElseThrow(),
                    OldMarkerText.recordSet(owner, held))
                .forEach(adoption::add));
    Update late = new Update(DnsjavaRecords.name(zone));
    late.present(DnsjavaRecords.name(EndpointMarker.root(zone)), Type.TXT);
    assertThat(server.isOvertaken(zone, server.send(adoption))).isFalse();
    assertThat(server.isOvertaken(zone, server.send(late))).isFalse();

    List<String> notices = pass(true).notices();

    assertThat(server.isOvertaken(zone, server.send(late))).isTrue();
    assertThat(notices).singleElement().asString().contains("mail.", "stale-generation");
    assertThat(held("api")).isEqualTo(new Endpoint(generation, Samples.address("192.0.2.1")));
    assertThat(held("mail")).isEqualTo(new Endpoint(generation + 9, Samples.address("192.0.2.97")));
    assertThat(target.read(zone).markerNames()).containsExactly(Markers.root(zone));
  }

  @Test
  void releaseRemovesTheMarkersAndKeepsTheRecords() {
    enact("api", "192.0.2.1");
    Adoption adoption = new Adoption(client, target, zone);
    adoption.adopt();

    int removed = adoption.release();

    assertThat(removed).isEqualTo(1);
    assertThat(held("api")).isEqualTo(new Endpoint(0, Samples.address("192.0.2.1")));
    assertThat(target.read(zone).at(zone)).isEqualTo(new Endpoint(0, RecordSets.NONE));
  }

  @Test
  void endsItsOldestClaimsBeforeTheStoreRunsOutOfThem() {
    TargetReports reports = new TargetReports(client, target.name(), zone);
    List<Long> plans = new ArrayList<>();
    try {
      for (int i = 0; i < TargetReports.CLAIM_THRESHOLD + 3; i++) {
        plans.add(live.seal(Map.of("api", List.of("192.0.2.1"))));
        reports.claim(List.of(Samples.write(name("api"), 0, plans.getLast(), RecordSets.NONE)));
      }

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(
                      client
                          .targets()
                          .list(ListTargetsRequest.getDefaultInstance())
                          .filter(it -> it.getName().equals(target.name()))
                          .flatMap(it -> it.getClaimsList().stream()))
                  .filteredOn(claim -> !claim.getExpired())
                  .map(Claim::getGeneration)
                  .contains(plans.getLast())
                  .doesNotContainAnyElementsOf(plans.subList(0, 3)));
    } finally {
      client.targets().forget(ForgetTargetRequest.newBuilder().setTarget(target.name()).build());
      plans.forEach(plan ->
          client.plans().abandon(AbandonPlanRequest.newBuilder().setGeneration(plan).build()));
    }
  }
}
