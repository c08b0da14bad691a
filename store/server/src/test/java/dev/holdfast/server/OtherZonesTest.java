package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.DefinedName;
import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.v1.FollowDefinitionsResponse;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GetOutcomeRequest;
import dev.holdfast.v1.GetOutcomeResponse;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OutcomeServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A caller with a role over one zone gets no data of others.
class OtherZonesTest {

  private static final Scope THIS = new Scope.OneZone(DomainName.of("example."));
  private static final Scope OTHER = new Scope.OneZone(DomainName.of("other."));

  @RegisterExtension private final OneNode one = new OneNode();

  @BeforeEach
  void enableAccess() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
    new Planner(one.node(), "other.").importZone(address("api.other.", "192.0.2.1"));
    grant("tester", Role.ADMIN, Scope.STORE);
    grant("ada", Role.OPERATOR, THIS);
    grant("bob", Role.OPERATOR, OTHER);
    grant("eve", Role.READER, Scope.STORE);
    change(new Command.EnableAccess());
  }

  @Test
  void returnsOutcomeToItsSenderAndToReadersOfTheStoreOnly() {
    freeze("bob", "accepted", "api.other.");
    Failures.of(Failure.Refused.class, () -> freeze("bob", "refused", "api.other."));

    for (String id : new String[] {"accepted", "refused"}) {
      assertThat(outcome("bob", id).hasUnknown()).as(id).isFalse();
      assertThat(outcome("eve", id)).as(id).isEqualTo(outcome("bob", id));
      assertThat(outcome("ada", id)).as(id).isEqualTo(outcome("ada", "never-sent"));
    }
    assertThat(outcome("ada", "accepted").hasUnknown()).isTrue();
  }

  @Test
  void checksTheRoleAgainAfterWaitingForARevision() {
    Planner planner = new Planner(one.node(), "other.");
    long next = planner.open() + 1;
    long revision = one.replica().applied().state().revision();
    // Metrics are for callers with some role.
    grant(CallMetadata.ANONYMOUS, Role.READER, THIS);
    CompletableFuture<Failure> early =
        CompletableFuture.supplyAsync(
            () -> Failures.of(() -> plan("ada", next, revision + 4)),
            call -> Thread.ofVirtual().start(call));
    await().atMost(Duration.ofMinutes(1)).until(this::isReading);

    planner.seal(address("api.other.", "192.0.2.2"));

    assertThat(early.join()).isInstanceOf(Failure.NotPermitted.class);
  }

  @Test
  void givesAPlannerOnlyTheDefinitionsOfItsNamesAndThenOnlyChanges() {
    grant("pat", Role.PLANNER, THIS);
    define(Planner.pooled("www.example.", "127.0.0.1"), Planner.pooled("www.other.", "127.0.0.2"));
    FollowDefinitionsResponse first = definitions("");
    assertThat(first.getNamesList())
        .extracting(DefinedName::getName)
        .containsExactly("www.example.");
    assertThat(first.getDefinitionsList())
        .containsExactly(Planner.pooled("www.example.", "127.0.0.1").getDefinition());

    define(Planner.pooled("new.example.", "127.0.0.1"));
    FollowDefinitionsResponse second = definitions(first.getPosition());
    assertThat(second.getNamesList())
        .extracting(DefinedName::getName)
        .containsExactly("new.example.");

    FollowDefinitionsResponse repeated = definitions(first.getPosition());
    assertThat(repeated.getFromStart()).as("after a lost response").isTrue();
    assertThat(repeated.getNamesList()).hasSize(2);

    grant("pat", Role.PLANNER, OTHER);
    assertThat(definitions(repeated.getPosition()).getNamesList()).hasSize(3);
  }

  @Test
  void countsAPlannersReportOnlyWhereItsCallerMayPlan() {
    grant("pat", Role.PLANNER, OTHER);
    change(
        new Command.ReportPlanner(
            new Reporter("stray", "pat").key(),
            new PlannerStatus.Summary("in trouble", 0, 0),
            false,
            List.of(new Command.ReportedZone(DomainName.of("example."), "a typo")),
            List.of(),
            List.of(
                new Command.ReportedDrift(
                    DomainName.of("api.example."), new Drift(Drift.Cause.NOT_PROPOSED, ""))),
            List.of()));
    var planners = PlannerServiceGrpc.newBlockingStub(one.node().channel());
    ListDriftRequest ofZone = ListDriftRequest.newBuilder().setZone("example.").build();

    assertThat(planners.listDrift(ofZone).getEntriesList()).isEmpty();
    assertThat(planners.listDrift(ofZone).getPlannersList()).isEmpty();
    assertThat(planners.listDrift(ListDriftRequest.getDefaultInstance()).getEntriesList())
        .hasSize(2);

    grant("pat", Role.PLANNER, THIS);
    assertThat(planners.listDrift(ofZone).getEntriesList()).hasSize(2);
    assertThat(planners.listDrift(ofZone).getPlannersList()).hasSize(1);
  }

  @Test
  void asksForALookupOnceTheTargetOfAnAliasLeavesTheStore() {
    grant("pat", Role.PLANNER, THIS);
    PlannedEndpoint.Builder alias = PlannedEndpoint.newBuilder().setName("www.example.");
    alias.getDefinitionBuilder().addAliasesBuilder().setType("A").setTarget("api.other.");
    define(alias.build());
    FollowDefinitionsResponse inside = definitions("");
    assertThat(inside.getDefinitionsList()).isEmpty();

    define(Planner.endpoint("api.other.", Planner.set("", "CNAME", "lb.invalid.")));

    assertThat(definitions(inside.getPosition()).getDefinitionsList())
        .containsExactly(alias.getDefinition());
  }

  @Test
  void listsASharedBackendWithOnlyThePoolsOfTheCallersZone() {
    define(Planner.pooled("www.example.", "127.0.0.1"));
    ReportBackendsRequest.Builder report = ReportBackendsRequest.newBuilder().setPlanner("one");
    report
        .addBackendsBuilder()
        .setCheck("HTTP 127.0.0.1 port 80, shared/")
        .addPools("www.other. A main");
    report
        .addBackendsBuilder()
        .setCheck("HTTP 127.0.0.2 port 80, shared/")
        .addPools("www.other. A main");
    BackendServiceGrpc.newBlockingStub(one.node().channel()).reportBackends(report.build());

    try (RunningNode.Connection connection = one.node().connectAs("ada")) {
      var backends = BackendServiceGrpc.newBlockingStub(connection.channel());
      assertThat(
              backends
                  .listBackends(ListBackendsRequest.newBuilder().setZone("example.").build())
                  .getBackendsList())
          .singleElement()
          .satisfies(it -> assertThat(it.getPoolsList()).containsExactly("www.example. A main"));
      Failures.of(
          Failure.NotPermitted.class,
          () -> backends.listBackends(ListBackendsRequest.newBuilder().setZone("other.").build()));
    }
  }

  private void define(PlannedEndpoint... endpoints) {
    long generation =
        one.node()
            .plans()
            .openPlan(OpenPlanRequest.newBuilder().setStatesDefinitions(true).build())
            .getGeneration();
    one.planner().seal(generation, endpoints);
    one.planner().enactAll(generation);
  }

  private FollowDefinitionsResponse definitions(String position) {
    try (RunningNode.Connection connection = one.node().connectAs("pat")) {
      return PlannerServiceGrpc.newBlockingStub(connection.channel())
          .followDefinitions(
              FollowDefinitionsRequest.newBuilder()
                  .setPlanner("one")
                  .setPosition(position)
                  .build());
    }
  }

  /// Whether a read has been admitted and not yet answered.
  private boolean isReading() {
    return one.node()
        .get("/metrics")
        .body()
        .lines()
        .anyMatch(line -> line.matches("holdfast_grpc_open_request_octets.*reads.* [1-9].*"));
  }

  private void plan(String caller, long generation, long revision) {
    try (RunningNode.Connection connection = one.node().connectAs(caller)) {
      PlanServiceGrpc.newBlockingStub(connection.channel())
          .getPlan(
              GetPlanRequest.newBuilder()
                  .setGeneration(generation)
                  .setWithContents(true)
                  .setRead(ReadOptions.newBuilder().setMinRevision(revision))
                  .build());
    }
  }

  private void freeze(String caller, String id, String name) {
    try (RunningNode.Connection connection = one.node().connectAs(caller)) {
      FreezeServiceGrpc.newBlockingStub(connection.channel())
          .freeze(
              FreezeRequest.newBuilder()
                  .setHeader(RequestHeader.newBuilder().setRequestId(id).setReason("a test"))
                  .addEndpoints(name)
                  .build());
    }
  }

  private GetOutcomeResponse outcome(String caller, String id) {
    try (RunningNode.Connection connection = one.node().connectAs(caller)) {
      return OutcomeServiceGrpc.newBlockingStub(connection.channel())
          .getOutcome(GetOutcomeRequest.newBuilder().setRequestId(id).build())
          .toBuilder()
          .clearHeader()
          .build();
    }
  }

  private void grant(String name, Role role, Scope scope) {
    change(new Command.GrantRole(new Grant(new Principal(name), role, scope)));
  }

  private void change(Command command) {
    one.replica().submit(Request.of("tester", command)).join();
  }
}
