package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.ErrorInfo;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.Precondition;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.Verdict;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: each refusal has the rule, the subject, the limit, the figure and the next step, in fields
/// that a program can read.
class RefusalTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");
  private final String www = planner.name("www");

  @BeforeEach
  void importZone() {
    planner.importZone(address(api, "192.0.2.1"), address(www, "192.0.2.1"));
  }

  @Test
  void refusesAnOlderPlanWithBothGenerations() {
    long late = planner.seal(address(api, "192.0.2.2"));
    long newer = planner.seal(address(api, "192.0.2.3"));
    planner.enactAll(newer);

    Refusal refusal = Failures.refusal(() -> planner.enactAll(late));

    assertThat(refusal.getRule()).isEqualTo("stale-generation");
    assertThat(refusal.getSubject()).isEqualTo(api);
    assertThat(refusal.getLimit()).isEqualTo("a generation above " + newer);
    assertThat(refusal.getFigure()).isEqualTo("generation " + late);
    assertThat(refusal.getOfferedGeneration()).isEqualTo(late);
    assertThat(refusal.getLiveGeneration()).isEqualTo(newer);
    assertThat(refusal.getMessage()).contains(api).endsWith("enact that");
  }

  @Test
  void aRefusalHasStatusErrorInfoAndLogIndex() {
    long open = planner.open();

    StatusRuntimeException thrown =
        Assertions.catchThrowableOfType(StatusRuntimeException.class, () -> planner.enactAll(open));

    assertThat(thrown.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    assertThat(StatusProto.fromThrowable(thrown).getDetailsList())
        .filteredOn(detail -> detail.is(ErrorInfo.class))
        .singleElement()
        .satisfies(detail -> {
          ErrorInfo info = detail.unpack(ErrorInfo.class);
          assertThat(info.getDomain()).isEqualTo("holdfast");
          assertThat(info.getReason()).isEqualTo("PLAN_NOT_SEALED");
          assertThat(info.getMetadataMap()).containsEntry("subject", "plan " + open);
        });
    assertThat(Failure.of(thrown))
        .isInstanceOfSatisfying(
            Failure.Refused.class,
            refused -> {
              assertThat(refused.header()).isPresent();
              assertThat(refused.header().get().getLogIndex())
                  .isEqualTo(one.replica().applied().index());
              assertThat(refused.header().get().getRevision())
                  .isEqualTo(one.replica().applied().state().revision());
            });
  }

  @Test
  void anAtomicEnactmentReturnsTheRefusalsOfAllEndpoints() {
    long emptying =
        planner.seal(
            Planner.endpoint(api),
            Planner.endpoint(www),
            address(planner.name("new"), "192.0.2.7"));

    Failure.Refused refused = Failures.of(Failure.Refused.class, () -> planner.enactAll(emptying));

    assertThat(refused.refusals()).extracting(Refusal::getSubject).containsOnly(api, www);
    assertThat(refused.refusals()).extracting(Refusal::getRule).containsOnly("never-empty");
  }

  @Test
  void anIndependentEnactmentReturnsAVerdictForEachEndpoint() {
    long plan =
        planner.seal(
            Planner.endpoint(api),
            address(www, "192.0.2.8"),
            address(planner.name("new"), "192.0.2.9"));
    planner.enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, planner.name("new"));

    EnactPlanResponse response =
        planner.enact(
            plan,
            EnactMode.ENACT_MODE_INDEPENDENT,
            www,
            planner.name("nowhere"),
            planner.name("new"),
            api);

    assertThat(response.getVerdictsList())
        .extracting(Verdict::getName)
        .containsExactly(www, planner.name("nowhere"), planner.name("new"), api);
    assertThat(response.getVerdictsList())
        .extracting(Verdict::getOutcome)
        .containsExactly(
            Verdict.Outcome.OUTCOME_ENACTED,
            Verdict.Outcome.OUTCOME_REFUSED,
            Verdict.Outcome.OUTCOME_ALREADY_LIVE,
            Verdict.Outcome.OUTCOME_REFUSED);
    assertThat(response.getVerdictsList())
        .extracting(Verdict::getLiveGeneration)
        .containsExactly(plan, 0L, plan, response.getVerdicts(3).getLiveGeneration());
    assertThat(response.getVerdicts(1).getRefusals(0).getRule()).isEqualTo("not-in-plan");
    assertThat(response.getVerdicts(3).getRefusals(0).getRule()).isEqualTo("never-empty");
    assertThat(response.getVerdicts(3).getLiveGeneration()).isPositive().isLessThan(plan);
    assertThat(response.getEnactedCount()).isEqualTo(1);
    assertThat(response.getAlreadyLiveCount()).isEqualTo(1);
    assertThat(response.getRefusedCount()).isEqualTo(2);
  }

  @Test
  void aRefusedChunkLeavesEarlierChunksStaged() {
    long generation = planner.open();

    Refusal refusal =
        Failures.refusal(() ->
            planner.stage(
                chunk(generation, 0, planner.name("a")),
                chunk(generation, 1, planner.name("b")),
                chunk(generation, 3, planner.name("c"))));

    assertThat(refusal.getRule()).isEqualTo("chunk-gap");
    assertThat(refusal.getMessage()).endsWith("Plan %d holds 2 chunks".formatted(generation));
    assertThat(planner.stage(chunk(generation, 2, planner.name("c"))).getStagedEndpointCount())
        .isEqualTo(3);
  }

  @Test
  void returnsTheFirstRefusalOfManyChunks() {
    long generation = planner.open();

    Refusal refusal =
        Failures.refusal(() ->
            planner.stage(
                chunk(generation, 0, planner.name("a")),
                chunk(generation, 1, planner.name("a")),
                chunk(generation, 2, planner.name("b")),
                chunk(generation, 3, planner.name("c")),
                chunk(generation, 4, planner.name("d")),
                chunk(generation, 5, planner.name("e"))));

    assertThat(refusal.getRule()).isEqualTo("endpoint-twice");
    assertThat(planner.stage(chunk(generation, 1, planner.name("b"))).getStagedEndpointCount())
        .isEqualTo(2);
  }

  private static StageRecordSetsRequest chunk(long generation, int index, String name) {
    return StageRecordSetsRequest.newBuilder()
        .setGeneration(generation)
        .setChunkIndex(index)
        .addEndpoints(address(name, "192.0.2.1"))
        .build();
  }

  @Test
  void aFailedPreconditionNamesTheLiveGeneration() {
    PutRecordSetsRequest request =
        PutRecordSetsRequest.newBuilder()
            .addRecordSets(set(api, "A", "192.0.2.4"))
            .addPreconditions(Precondition.newBuilder().setName(api).setGeneration(1_000_000))
            .build();

    Refusal refusal = Failures.refusal(() -> one.node().recordSets().putRecordSets(request));

    assertThat(refusal.getRule()).isEqualTo("precondition");
    assertThat(refusal.getLimit()).isEqualTo("live generation 1000000");
    assertThat(refusal.getFigure()).startsWith("live generation ");
  }

  @Test
  void aRepeatedRequestIsExecutedOnce() {
    PutRecordSetsRequest request =
        PutRecordSetsRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setRequestId("once"))
            .addRecordSets(set(api, "A", "192.0.2.4"))
            .build();

    PutRecordSetsResponse first = one.node().recordSets().putRecordSets(request);
    PutRecordSetsResponse second = one.node().recordSets().putRecordSets(request);

    assertThat(first.getHeader().getRepeat()).isFalse();
    assertThat(second.getHeader().getRepeat()).isTrue();
    assertThat(second.getGeneration()).isEqualTo(first.getGeneration());
    assertThat(second.getHeader().getRevision()).isEqualTo(first.getHeader().getRevision());
  }

  @Test
  void refusesARequestIdUsedForAnotherRequest() {
    RequestHeader header = RequestHeader.newBuilder().setRequestId("mine").build();
    one.node().plans().openPlan(OpenPlanRequest.newBuilder().setHeader(header).build());
    PutRecordSetsRequest other =
        PutRecordSetsRequest.newBuilder()
            .setHeader(header)
            .addRecordSets(set(api, "A", "192.0.2.4"))
            .build();
    OpenPlanRequest otherReason =
        OpenPlanRequest.newBuilder().setHeader(header.toBuilder().setReason("another")).build();

    assertThat(Failures.refusal(() -> one.node().recordSets().putRecordSets(other)).getRule())
        .isEqualTo("request-id-reused");
    assertThat(Failures.refusal(() -> one.node().plans().openPlan(otherReason)).getRule())
        .isEqualTo("request-id-reused");
  }
}
