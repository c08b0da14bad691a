package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GetOutcomeRequest;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListZoneSummariesRequest;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OutcomeServiceGrpc;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc.PlanServiceBlockingStub;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RevokeRoleRequest;
import dev.holdfast.v1.SealPlanRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a refusal or a repeated request contains nothing that its caller may not read.
class DisclosureTest {

  private static final AccessScope STORE = AccessScope.newBuilder().setStore(true).build();
  private static final AccessScope OTHER = AccessScope.newBuilder().setZone("other.").build();

  @RegisterExtension private final OneNode one = new OneNode();

  private long secret;

  private AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(one.node().channel());
  }

  private void grant(String principal, AccessRole role, AccessScope scope) {
    access()
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setPrincipal(principal)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  @BeforeEach
  void planSecretly() {
    new Planner(one.node(), "other.").importZone();
    one.planner().importZone(address("api.example.", "192.0.2.1"));
    secret = one.planner().seal(address("merger.example.", "192.0.2.2"));
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN, STORE);
    grant("stranger", AccessRole.ACCESS_ROLE_OPERATOR, OTHER);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
  }

  @Test
  void refusalsNameNothingOfAPlanThatTheCallerMayNotRead() {
    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      PlanServiceBlockingStub plans = PlanServiceGrpc.newBlockingStub(other.channel());
      List<Runnable> calls =
          List.of(
              () -> plans.getPlan(GetPlanRequest.newBuilder().setGeneration(secret).build()),
              () -> plans.diffPlan(DiffPlanRequest.newBuilder().setGeneration(secret).build()),
              () -> plans.sealPlan(seal()),
              () ->
                  plans.abandonPlan(AbandonPlanRequest.newBuilder().setGeneration(secret).build()),
              () -> plans.enactPlan(enact()));
      for (Runnable call : calls) {
        Failure.NotPermitted refused = Failures.of(Failure.NotPermitted.class, call::run);
        assertThat(refused.refusals()).hasSize(1);
        assertThat(refused.toString())
            .contains("over all names in the request")
            .doesNotContain("merger");
      }
    }
  }

  private SealPlanRequest seal() {
    return SealPlanRequest.newBuilder()
        .setGeneration(secret)
        .setDigest(ByteString.copyFrom(new byte[32]))
        .setEndpointCount(1)
        .setRecordSetCount(1)
        .build();
  }

  private EnactPlanRequest enact() {
    return EnactPlanRequest.newBuilder().setGeneration(secret).setAllEndpoints(true).build();
  }

  private static PutRecordSetsRequest put(String name) {
    return PutRecordSetsRequest.newBuilder()
        .setHeader(RequestHeader.newBuilder().setRequestId("same-id"))
        .addRecordSets(Planner.set(name, "A", "192.0.2.9"))
        .build();
  }

  @Test
  void aRefusalThatWasStoredAsTextShowsOnlyRuleAndSubjectToOthersThanReadersOfAll() {
    one.replica().continueFrom(one.replica().applied().state().with(Rules.of(5)));
    one.node()
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("merger"))
                .addEndpoints("www.other.")
                .build());
    GetOutcomeRequest outcome = GetOutcomeRequest.newBuilder().setRequestId("same-id").build();
    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      var recordSets = RecordSetServiceGrpc.newBlockingStub(other.channel());

      Refusal fresh = Failures.refusal(() -> recordSets.putRecordSets(put("www.other.")));
      Refusal repeated = Failures.refusal(() -> recordSets.putRecordSets(put("www.other.")));
      Refusal remembered =
          OutcomeServiceGrpc.newBlockingStub(other.channel())
              .getOutcome(outcome)
              .getRefused()
              .getRefusals(0);

      assertThat(fresh.getMessage()).startsWith("www.other. was frozen by tester at");
      assertThat(fresh.getFieldsMap()).containsEntry("author", "tester");
      assertThat(List.of(repeated, remembered))
          .allSatisfy(refusal -> {
            assertThat(refusal.getRule()).isEqualTo("frozen");
            assertThat(refusal.getSubject()).isEqualTo("www.other.");
            assertThat(refusal.toString()).doesNotContain("tester", "merger");
          });
    }
    Refusal ofAdmin =
        OutcomeServiceGrpc.newBlockingStub(one.node().channel())
            .getOutcome(outcome)
            .getRefused()
            .getRefusals(0);
    assertThat(ofAdmin.getMessage())
        .startsWith("frozen at www.other.: the rule asks for no freeze in force")
        .endsWith(": merger");
  }

  @Test
  void aRefusalNamesWhatTheRequestDid() {
    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      var recordSets = RecordSetServiceGrpc.newBlockingStub(other.channel());

      var denial =
          Failures.of(
                  Failure.NotPermitted.class, () -> recordSets.putRecordSets(put("www.example.")))
              .refusals()
              .getFirst();

      assertThat(denial.getMessage()).contains("role writer over www.example.");
      // Programs that were written before the role writer get the values that they know.
      assertThat(denial.getLimit()).isEqualTo("role operator over www.example.");
      assertThat(denial.getFieldsMap())
          .containsEntry("role", "operator")
          .containsEntry("least_role", "writer");
    }
  }

  @Test
  void theOutcomeOfARequestBelongsToItsCaller() {
    grant("ada", AccessRole.ACCESS_ROLE_OPERATOR, OTHER);
    try (RunningNode.Connection ada = one.node().connectAs("ada");
        RunningNode.Connection other = one.node().connectAs("stranger")) {
      var own = RecordSetServiceGrpc.newBlockingStub(ada.channel());
      long revision = own.putRecordSets(put("www.other.")).getHeader().getRevision();
      assertThat(own.putRecordSets(put("www.other.")).getHeader().getRevision())
          .isEqualTo(revision);

      Refused.of(
              one,
              () ->
                  RecordSetServiceGrpc.newBlockingStub(other.channel())
                      .putRecordSets(put("www.other.")))
          .by("request-id-reused");

      access()
          .revokeRole(
              RevokeRoleRequest.newBuilder()
                  .setPrincipal("ada")
                  .setRole(AccessRole.ACCESS_ROLE_OPERATOR)
                  .setScope(OTHER)
                  .build());
      Failures.of(Failure.NotPermitted.class, () -> own.putRecordSets(put("www.other.")));
    }
  }

  @Test
  void refusalsAndDriftHideTheAliasOfAnotherTeam() {
    one.planner()
        .enactAll(
            one.planner()
                .seal(
                    address("www.other.", "192.0.2.1", "192.0.2.2"),
                    Planner.endpoint("merger.example.", Planner.set("", "CNAME", "www.other."))));
    TestRequests.setGuards(one.node(), GuardSettings.newBuilder().setMinAddresses(2));
    PooledNames names = new PooledNames(one);
    names.up("192.0.2.1");
    long plan = names.seal(pooled("www.other.", "192.0.2.1"));
    var diff = DiffPlanRequest.newBuilder().setGeneration(plan).build();

    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      var recordSets = RecordSetServiceGrpc.newBlockingStub(other.channel());
      var plans = PlanServiceGrpc.newBlockingStub(other.channel());
      List<Object> responses =
          List.of(
              Failures.refusal(() -> recordSets.putRecordSets(put("www.other."))),
              OutcomeServiceGrpc.newBlockingStub(other.channel())
                  .getOutcome(GetOutcomeRequest.newBuilder().setRequestId("same-id").build()),
              plans.diffPlan(diff),
              plans.enactPlan(
                  enact().toBuilder()
                      .setGeneration(plan)
                      .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
                      .build()),
              PlannerServiceGrpc.newBlockingStub(other.channel())
                  .listDrift(ListDriftRequest.newBuilder().setZone("other.").build()));

      assertThat(responses)
          .allSatisfy(
              it -> assertThat(it.toString()).contains("min-addresses").doesNotContain("merger"));
    }
    assertThat(one.node().plans().diffPlan(diff).toString()).contains("merger.example.");
  }

  @Test
  void aTeamSeesOnlyTheConditionsOfItsOwnNames() {
    PooledNames names = new PooledNames(one);
    names.down("192.0.2.1");
    names.enact(pooled("merger.example.", "192.0.2.1"), pooled("www.other.", "192.0.2.1"));

    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      var conditions = ConditionServiceGrpc.newBlockingStub(other.channel());
      var request = ListConditionsRequest.newBuilder();
      ListConditionsResponse all = conditions.listConditions(request.build());

      assertThat(all.getNamesList())
          .extracting(NameCondition::getName)
          .containsExactly("www.other.");
      assertThat(all.getCounts(0).getCount()).isOne();
      assertThat(all.getPartial()).isTrue();
      request.addNames("merger.example.");
      Failures.of(Failure.NotPermitted.class, () -> conditions.listConditions(request.build()));
      assertThat(conditions.listConditions(request.setZone("other.").build()).getNamesList())
          .isEmpty();
    }
  }

  @Test
  void theOverviewOfATeamHasOnlyItsOwnNames() {
    PooledNames names = new PooledNames(one);
    names.down("192.0.2.1");
    long plan =
        names.seal(pooled("merger.example.", "192.0.2.1"), pooled("www.other.", "192.0.2.1"));
    one.planner().enactAll(plan);
    names.seal(pooled("merger.example.", "192.0.2.2"));
    var rollBack = PreviewActionRequest.newBuilder();
    rollBack.getActionBuilder().getRollBackBuilder().setAllOfPlan(plan);

    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      var service = OverviewServiceGrpc.newBlockingStub(other.channel());

      assertThat(service.getOverview(GetOverviewRequest.getDefaultInstance()).toString())
          .contains("1 name answers with dead backends", "www.other.", "partial: true")
          .doesNotContain("example.");
      assertThat(
              service.listZoneSummaries(ListZoneSummariesRequest.getDefaultInstance()).toString())
          .contains("other.")
          .doesNotContain("\"example.");
      assertThat(service.previewAction(rollBack.build()).toString())
          .contains("not-permitted")
          .doesNotContain("merger");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"geo.example.", "own.other."})
  void thePreviewOfAnAliasShowsVariantsOnlyToReadersOfItsTarget(String target) {
    var varied = Planner.set("geo.example.", "A", "192.0.2.7").toBuilder();
    varied.addVariantsBuilder().addSubnets("10.9.0.0/16").addValues("10.9.0.1");
    one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(varied)
                .addRecordSets(Planner.set("own.other.", "CNAME", "geo.example."))
                .build());
    var alias = Planner.endpoint("shop.other.").toBuilder();
    alias.getDefinitionBuilder().addAliasesBuilder().setType("A").setTarget(target);
    long plan =
        one.node()
            .plans()
            .openPlan(OpenPlanRequest.newBuilder().setStatesDefinitions(true).build())
            .getGeneration();
    one.planner().seal(plan, alias.build());
    DiffPlanRequest diff = DiffPlanRequest.newBuilder().setGeneration(plan).build();

    assertThat(one.node().plans().diffPlan(diff).toString()).contains("10.9.0.0/16", "10.9.0.1");
    try (RunningNode.Connection other = one.node().connectAs("stranger")) {
      assertThat(PlanServiceGrpc.newBlockingStub(other.channel()).diffPlan(diff).toString())
          .contains("192.0.2.7")
          .doesNotContain("10.9.");
    }
  }
}
