package dev.holdfast.browser;

import com.google.protobuf.Duration;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportGateRequest;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedDrift;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.v1.Variant;
import dev.holdfast.wanted.HealthCheck;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Fills a store with something to see in every view.
record ExampleData(HoldfastClient client) {

  static final int MANY = 100_000;
  static final String HOSTILE = "<img src=x onerror=document.title='hostile'>";

  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(
          HealthCheck.Protocol.HTTP,
          80,
          "pool.eu.example",
          "/",
          HealthCheck.Schedule.STANDARD,
          Optional.empty());

  /// Creates the zone with many endpoints, and returns the generation of a plan that is sealed and
  /// not live.
  long create() {
    long first = importZone();
    enact(
        "more capacity",
        plan("two more addresses", "api.eu.example.", "192.0.2.1", "192.0.2.2", "192.0.2.3"));
    enact(
        "a slow backend is replaced",
        plan("health checks", "api.eu.example.", "192.0.2.1", "192.0.2.4"));
    enact(HOSTILE, plan(HOSTILE, "hostile.eu.example.", "192.0.2.9"));
    try {
      enact("a late retry", first);
    } catch (RefusedException tooLate) {
      // The overview lists what was refused.
    }
    client
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(reason("maintenance of the network"))
                .addEndpoints("name-7.eu.example.")
                .build());
    return plan("two more regions", "web.eu.example.", "198.51.100.1", "198.51.100.2");
  }

  private long importZone() {
    List<PlannedEndpoint> endpoints =
        new ArrayList<>(
            IntStream.range(0, MANY)
                .mapToObj(i -> endpoint("name-" + i + ".eu.example.", "192.0.2." + i % 250))
                .toList());
    endpoints.add(endpoint("api.eu.example.", "192.0.2.1"));
    endpoints.add(endpoint("web.eu.example.", "198.51.100.1"));
    endpoints.add(endpoint("hostile.eu.example.", "192.0.2.8"));
    endpoints.add(endpoint("pool.eu.example.", "192.0.2.1", "192.0.2.3"));
    endpoints.add(
        PlannedEndpoint.newBuilder()
            .setName("eu.example.")
            .addRecordSets(set("NS", "ns1.eu.example."))
            .build());
    long generation = client.plans().submit("the zone as it was", () -> endpoints).getGeneration();
    client
        .zones()
        .importPlan(
            ImportZoneRequest.newBuilder()
                .setHeader(reason("move to Holdfast"))
                .setZone("eu.example.")
                .setSoa(
                    Soa.newBuilder()
                        .setPrimaryNameServer("ns1.eu.example.")
                        .setResponsibleMailbox("hostmaster.eu.example.")
                        .setRefreshSeconds(3600)
                        .setRetrySeconds(600)
                        .setExpireSeconds(604_800)
                        .setMinimumSeconds(60)
                        .setTtlSeconds(3600))
                .setGeneration(generation)
                .build());
    return generation;
  }

  /// Seals a plan for one endpoint and returns its generation.
  long plan(String reason, String name, String... addresses) {
    return client.plans().submit(reason, () -> List.of(endpoint(name, addresses))).getGeneration();
  }

  /// Seals a plan for several endpoints of one address and returns its generation.
  long planAll(String reason, String address, List<String> names) {
    return client
        .plans()
        .submit(reason, () -> names.stream().map(name -> endpoint(name, address)).toList())
        .getGeneration();
  }

  /// Lets one change break a rule, and returns the override's id.
  long grantOverride(String rule, String name) {
    return client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(reason("an exception"))
                .addRules(rule)
                .addEndpoints(name)
                .setUses(1)
                .setExpiresIn(Duration.newBuilder().setSeconds(60))
                .build())
        .getOverride()
        .getId();
  }

  void enact(String reason, long generation) {
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setHeader(reason(reason))
                .setGeneration(generation)
                .setAllEndpoints(true)
                .build());
  }

  /// Gives `pool.eu.example.` the pool whose backends [#reportBackends] reports.
  void definePool() {
    definePool("pool.eu.example.", "192.0.2.1", "192.0.2.2", "192.0.2.3");
  }

  void definePool(String name, String... addresses) {
    PlannedEndpoint.Builder endpoint = endpoint(name, addresses).toBuilder();
    var pooled =
        endpoint
            .getDefinitionBuilder()
            .addPooledBuilder()
            .setType("A")
            .setTtlSeconds(60)
            .addValues(addresses[0])
            .setMinHealthyPercent(50)
            .setPolicy(PooledRecordSet.Policy.POLICY_FAIL_OPEN);
    pooled
        .getCheckBuilder()
        .setProtocol(BackendCheck.Protocol.PROTOCOL_HTTP)
        .setPort(CHECK.port())
        .setHost(CHECK.host())
        .setPath(CHECK.path())
        .setRise(CHECK.schedule().rise())
        .setFall(CHECK.schedule().fall());
    var pool = pooled.addPoolsBuilder().setName("main");
    endpoint
        .getRecordSets(0)
        .getValuesList()
        .forEach(value ->
            pool.addMembersBuilder()
                .setValue(value)
                .setWeight(1)
                .setStatus(PoolMember.Status.STATUS_OBEY));
    define("a pool", endpoint);
  }

  void defineAlias(String name, String target) {
    PlannedEndpoint.Builder endpoint = PlannedEndpoint.newBuilder().setName(name);
    endpoint
        .getDefinitionBuilder()
        .addAliasesBuilder()
        .setType("A")
        .setTtlSeconds(60)
        .setTarget(target);
    define("an ALIAS", endpoint);
  }

  private void define(String reason, PlannedEndpoint.Builder endpoint) {
    long plan =
        client
            .plans()
            .open(
                OpenPlanRequest.newBuilder()
                    .setHeader(reason(reason))
                    .setPlanner("planner-1")
                    .setSource(PlanSource.PLAN_SOURCE_FILES)
                    .setStatesDefinitions(true)
                    .build())
            .getGeneration();
    client.plans().seal(reason, client.plans().stage(plan, List.of(endpoint.build())));
    enact(reason, plan);
  }

  /// Reports two of three backends as up. The report counts for one minute.
  void reportBackends() {
    reportBackends("status 503");
  }

  /// @param problem of the third backend; empty if it is up
  void reportBackends(String problem) {
    ReportBackendsRequest.Builder report =
        ReportBackendsRequest.newBuilder()
            .setHeader(reason("health checks"))
            .setPlanner("planner-1");
    for (int i = 1; i <= 3; i++) {
      report.addBackends(
          BackendReport.newBuilder()
              .setCheck(new HealthCheck(InetAddress.ofLiteral("192.0.2." + i), CHECK).toString())
              .addPools("pool.eu.example. A main")
              .setProblem(i == 3 ? problem : ""));
    }
    client.backends().report(report.build());
  }

  /// Reports so many backends of one pool, in parts that fit into a request.
  void reportManyBackends(int count) {
    for (int from = 0; from < count; from += 5000) {
      UpdateBackendsRequest.Builder part =
          UpdateBackendsRequest.newBuilder()
              .setHeader(reason("health checks"))
              .setPlanner("planner-1");
      IntStream.range(from, Math.min(count, from + 5000))
          .forEach(i ->
              part.addBackendsBuilder()
                  .setCheck("backend " + i)
                  .addPools("pool.eu.example. A main"));
      client.backends().update(part.build());
    }
  }

  /// Creates a zone in which a plan has changed one of three names, and whose gate is unclear. No
  /// enactor runs, so nothing contacts the gate.
  ///
  /// @return the generation of the plan
  long beginRollOut(String zone) {
    client.zones().create(EmptyZone.named(zone));
    List<String> names = List.of("a." + zone, "b." + zone, "c." + zone);
    enact("the first addresses", planAll("the first addresses", "192.0.2.1", names));
    RollOutPolicy.Builder policy =
        RollOutPolicy.newBuilder()
            .addStagePercents(25)
            .addStagePercents(100)
            .setWait(Duration.newBuilder().setSeconds(3600))
            .setGate(GateKind.GATE_KIND_HTTP)
            .setGateUrl("http://127.0.0.1:9/gate");
    client
        .rollOuts()
        .setPolicy(SetRollOutPolicyRequest.newBuilder().setZone(zone).setPolicy(policy).build());
    long plan = planAll("other addresses", "192.0.2.2", names);
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setGeneration(plan)
                .addEndpoints(names.getFirst())
                .build());
    long step =
        client
            .rollOuts()
            .get(GetRollOutRequest.newBuilder().setZone(zone).build())
            .getZone()
            .getRollout()
            .getStep();
    client
        .rollOuts()
        .reportGate(
            ReportGateRequest.newBuilder()
                .setZone(zone)
                .setStep(step)
                .setAnswer(
                    GateAnswer.newBuilder()
                        .setVerdict(GateVerdict.GATE_VERDICT_UNCLEAR)
                        .setText(HOSTILE))
                .build());
    return plan;
  }

  /// Gives clients in 10.0.0.0/8 another address than all others.
  void putVariants(String name) {
    Variant.Builder office = Variant.newBuilder().addSubnets("10.0.0.0/8").addValues("192.0.2.3");
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set("A", "192.0.2.5").toBuilder().setName(name).addVariants(office))
                .build());
  }

  /// Changes an endpoint without a plan, and returns the generation of the change.
  long put(String name, String address) {
    return put(name, "A", address);
  }

  long put(String name, String type, String value) {
    return client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set(type, value).toBuilder().setName(name))
                .build())
        .getGeneration();
  }

  /// Reports a planner with a file that has an error, and a name that was changed by hand.
  void reportDrift() {
    client
        .planners()
        .report(
            ReportPlannerRequest.newBuilder()
                .setKnowsSources(true)
                .setPlanner("planner-1")
                .addZones(ReportedZone.newBuilder().setName("eu.example."))
                .addZones(
                    ReportedZone.newBuilder()
                        .setName("us.example.")
                        .setProblem("us.example.yaml:3: there is no type " + HOSTILE))
                .addDrifts(
                    ReportedDrift.newBuilder()
                        .setName("name-8.eu.example.")
                        .setCause(DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND))
                .build());
  }

  private static RequestHeader reason(String text) {
    return RequestHeader.newBuilder().setReason(text).build();
  }

  static PlannedEndpoint endpoint(String name, String... addresses) {
    return PlannedEndpoint.newBuilder().setName(name).addRecordSets(set("A", addresses)).build();
  }

  private static RecordSet set(String type, String... values) {
    return RecordSet.newBuilder()
        .setType(type)
        .setTtlSeconds(60)
        .addAllValues(List.of(values))
        .build();
  }
}
