package dev.holdfast.server;

import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.PlanObstacles;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.RestoredBackends;
import dev.holdfast.server.translation.plan.PlanRequests;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: an edit waits visibly for dead backends, and an undo does not wait but names them.
class DeadBackendsTest {
  private static final String WEB = "web.example.";
  private static final String OLD = "192.0.2.1";
  private static final String NEW = "192.0.2.2";
  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("it is meant").build();

  @RegisterExtension private final OneNode one = new OneNode();
  private final PooledNames names = new PooledNames(one);

  @BeforeEach
  void planAPool() {
    one.planner().importZone();
    names.up(OLD, NEW);
    names.enact(pooled(WEB, OLD));
  }

  @Test
  void anEditThatWaitsIsDriftAndTheOverrideInItsRefusalLetsItPass() {
    names.down(NEW);
    long plan = names.seal(pooled(WEB, NEW), pooled("api.example.", OLD));
    var enact =
        EnactPlanRequest.newBuilder()
            .setGeneration(plan)
            .addEndpoints(WEB)
            .addEndpoints("api.example.")
            .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
            .build();

    assertThat(
            one.node().plans().enactPlan(enact).getVerdictsList().stream()
                .flatMap(it -> it.getRefusalsList().stream())
                .map(it -> it.getMessage()))
        .singleElement()
        .asString()
        .contains(
            NEW,
            "holdfast override grant --plan %d --rule dead-answer --at %s --reason TEXT"
                .formatted(plan, WEB));
    assertThat(names.answer("api.example.")).containsExactly(OLD);
    assertThat(names.drift())
        .extracting(DriftEntry::getName, DriftEntry::getCause)
        .containsExactly(tuple(WEB, DriftCause.DRIFT_CAUSE_DEAD_ANSWER));
    names.awaitMetric("holdfast_drift_names.cause=\"dead-answer\". 1.0");

    one.node()
        .overrides()
        .grantOverride(
            GrantOverrideRequest.newBuilder()
                .setHeader(REASON)
                .addRules("dead-answer")
                .addEndpoints(WEB)
                .setForEnactors(true)
                .setExpiresIn(TimeMessages.message(Duration.ofHours(1)))
                .build());
    one.node().plans().enactPlan(enact);
    assertThat(names.answer(WEB)).containsExactly(NEW);
  }

  /// Each search tries the first name again, so only the new verdict can show that the second one
  /// is free.
  @Test
  void aBlockedPlanIsDueOnceTheBackendOfAnyOfItsNamesWorks() {
    names.enact(pooled("api.example.", OLD));
    names.down(NEW, "192.0.2.3");
    names.seal(pooled("api.example.", "192.0.2.3"), pooled(WEB, NEW));
    WaitingNames index = new WaitingNames();
    PlanObstacles.Finding blocked = search(index);
    assertThat(blocked.progress()).isEqualTo(PlanProgress.PLAN_PROGRESS_BLOCKED);
    assertThat(blocked.waitingForBackends())
        .map(DomainName::toString)
        .containsExactly("api.example.", WEB);

    names.up(NEW);

    assertThat(search(index).progress()).isEqualTo(PlanProgress.PLAN_PROGRESS_DUE);
  }

  private PlanObstacles.Finding search(WaitingNames index) {
    State state = one.replica().applied().state();
    return new PlanObstacles(
            index, state, state.clock(), state.plans().sealedNewestFirst().getFirst())
        .find(Command.Mode.INDEPENDENT, DomainName.ROOT);
  }

  @Test
  void aRollBackAndItsPreviewsNameTheDeadBackendsOfOnlyTheRestoredNames() {
    names.enact(pooled("api.example.", OLD, NEW), pooled("other.example.", OLD));
    long plan = names.seal(pooled(WEB, NEW), pooled("api.example.", NEW));
    one.planner().enactAll(plan);
    var request = RollBackRequest.newBuilder().setAllOfPlan(plan).build();
    assertThat(one.node().plans().previewRollBack(request).getHeader().getWarningsList()).isEmpty();

    names.down(OLD);

    assertThat(
            List.of(
                one.node().plans().previewRollBack(request).getHeader(),
                OverviewServiceGrpc.newBlockingStub(one.node().channel())
                    .previewAction(
                        PreviewActionRequest.newBuilder()
                            .setAction(OperatorAction.newBuilder().setRollBack(request))
                            .build())
                    .getHeader(),
                one.node().plans().rollBack(request).getHeader()))
        .allSatisfy(header ->
            assertThat(header.getWarningsList())
                .containsExactly(
                    "These restored backends are down, and clients get them: 192.0.2.1 (at web.example.). See 'holdfast conditions'.",
                    "These restored backends are down, and stay out of the answers: 192.0.2.1 (at api.example.). See 'holdfast conditions'."));
  }

  @Test
  void theWarningsLeaveOutNamesThatTheCallerMayNotRead() {
    names.down(OLD);
    var access = AccessServiceGrpc.newBlockingStub(one.node().channel());
    access.grantRole(
        GrantRoleRequest.newBuilder()
            .setPrincipal("tester")
            .setRole(AccessRole.ACCESS_ROLE_ADMIN)
            .setScope(AccessScope.newBuilder().setStore(true))
            .build());
    access.enableAccess(EnableAccessRequest.getDefaultInstance());
    names.enact(pooled(WEB, NEW));
    Command command = PlanRequests.rollBack(RollBackRequest.newBuilder().addEndpoints(WEB).build());

    Outcome outcome = one.replica().submit(Request.of("tester", command)).join().reply().outcome();

    State after = one.replica().applied().state();
    assertThat(RestoredBackends.warnings(command, outcome, after, "tester")).hasSize(1);
    assertThat(RestoredBackends.warnings(command, outcome, after, "stranger")).isEmpty();
  }

  @Test
  void anAbortNamesTheBackendsThatNobodyChecks() {
    var rollOuts = RollOutServiceGrpc.newBlockingStub(one.node().channel());
    var stages = SetRollOutPolicyRequest.newBuilder().setZone("example.");
    stages
        .getPolicyBuilder()
        .addAllStagePercents(List.of(50, 100))
        .setGate(GateKind.GATE_KIND_APPROVAL)
        .getWaitBuilder()
        .setSeconds(3600);
    rollOuts.setRollOutPolicy(stages.build());
    names.enact(pooled(WEB, NEW));
    one.replica().skip(Duration.ofMinutes(2));
    long id =
        rollOuts
            .getRollOut(GetRollOutRequest.newBuilder().setZone("example.").build())
            .getZone()
            .getRollout()
            .getId();

    var aborted =
        rollOuts.abortRollOut(
            AbortRollOutRequest.newBuilder()
                .setHeader(REASON)
                .setZone("example.")
                .setId(id)
                .build());

    assertThat(aborted.getHeader().getWarningsList())
        .singleElement()
        .asString()
        .contains("unchecked", OLD, WEB);
    assertThat(names.answer(WEB)).containsExactly(OLD);
  }
}
