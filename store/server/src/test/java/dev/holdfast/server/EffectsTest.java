package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.PooledNames.pooled;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_COMPARISON_FAILS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_DOES_NOT_EXIST;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_DRAIN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_FAILS_OVER_AGAIN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_FROZEN_FOR_PLANS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_GAINS_WILDCARD;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_HELD_BY_HAND;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_LOSES_WILDCARD;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_NOTHING_CHANGES;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_NOT_RESTORED;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_ONLY_APEX;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_ONLY_COUNTED;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_PLAN_OVERTAKEN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_PLAN_WAITS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_POOL_STAYS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_REJECTED;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_REJECTION_ENDS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_ROLL_OUT_GOES_ON;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_ROLL_OUT_RESTARTS;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_STILL_ANSWERED;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_STILL_FROZEN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_STILL_OUT;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_STOPS_FAILING_OVER;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_UNFROZEN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_UNKNOWN;
import static dev.holdfast.v1.EffectKind.EFFECT_KIND_ZONE_HELD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.Effect;
import dev.holdfast.v1.EffectKind;
import dev.holdfast.v1.EffectNote;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.NameEffect;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSetEffect;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UnfreezeRequest;
import io.grpc.Channel;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: an act reports what it has really done, and its preview reports the same and changes
/// nothing.
class EffectsTest {
  private static final String WEB = "web.example.";
  private static final String API = "api.example.";
  private static final String FIRST = "192.0.2.1";
  private static final String SECOND = "192.0.2.2";
  private static final String WRONG = "192.0.2.66";
  private static final RequestHeader ASKING =
      RequestHeader.newBuilder().setWithEffect(true).setReason("an incident").build();

  @RegisterExtension private final OneNode one = new OneNode();
  private final PooledNames names = new PooledNames(one);
  private Channel channel;

  @BeforeEach
  void planAPoolAndAnAddress() {
    channel = one.node().channel();
    one.planner().importZone(address(API, FIRST));
    names.up(FIRST, SECOND);
    names.enact(pooled(WEB, FIRST + " " + SECOND));
  }

  @Test
  void aPutShowsWhatItRemovesAndAdds() {
    Effect effect = act(put(API, 5, SECOND));
    assertThat(effect.getNames(0).getRecordSetsList())
        .containsExactly(
            RecordSetEffect.newBuilder()
                .setType("A")
                .addRemoved(FIRST)
                .addAdded(SECOND)
                .setTtlSecondsBefore(60)
                .setTtlSecondsAfter(5)
                .build());
    assertThat(kinds(effect)).isEmpty();
    assertThat(kinds(act(put(API, 5, SECOND)))).containsExactly(EFFECT_KIND_NOTHING_CHANGES);
  }

  @Test
  void aPutShowsWhetherThePoolStays() {
    var lowerTtl = put(WEB, 5, FIRST, SECOND);
    assertThat(kinds(act(lowerTtl)))
        .containsExactly(EFFECT_KIND_POOL_STAYS, EFFECT_KIND_HELD_BY_HAND);

    lowerTtl.getPutBuilder().setMakeStatic(true);
    Effect pinned = act(lowerTtl);
    assertThat(kinds(pinned))
        .containsExactly(EFFECT_KIND_STOPS_FAILING_OVER, EFFECT_KIND_HELD_BY_HAND);
    assertThat(pinned.getNames(0).getRecordSets(0).getDefinitionBefore())
        .contains("{values: [{value: %s}, {value: %s}]}".formatted(FIRST, SECOND));
    assertThat(names.condition(WEB).getNextStep()).contains("give-back");

    assertThat(kinds(act(rollBack(WEB))))
        .contains(EFFECT_KIND_FAILS_OVER_AGAIN, EFFECT_KIND_FROZEN_FOR_PLANS)
        .doesNotContain(EFFECT_KIND_REJECTED);
  }

  @Test
  void aNewNameLosesTheWildcardAndItsDeletionBringsItBack() {
    act(put("*.example.", 60, FIRST));
    Effect added =
        act(
            action()
                .setPut(
                    PutRecordSetsRequest.newBuilder()
                        .setHeader(ASKING)
                        .addRecordSets(Planner.set("_acme.shop.example.", "TXT", "token"))));
    assertThat(note(added, EFFECT_KIND_LOSES_WILDCARD).getText())
        .contains("A from *.example.; also for shop.example.");

    var delete =
        DeleteRecordSetsRequest.newBuilder()
            .setHeader(ASKING)
            .addKeys(RecordSetKey.newBuilder().setName("_acme.shop.example."))
            .addOverrideIds(TestRequests.grant(one.node(), "never-empty", "_acme.shop.example."));
    assertThat(kinds(act(action().setDelete(delete)))).containsExactly(EFFECT_KIND_GAINS_WILDCARD);
  }

  @Test
  void aTransactionShowsTheBranchThatItTakes() {
    var transact = TransactRequest.newBuilder().setHeader(ASKING);
    transact.addComparisonsBuilder().setName(API).setExists(false);
    transact.getThenBuilder().addPut(Planner.set(API, "A", WRONG));
    assertThat(kinds(act(action().setTransact(transact))))
        .containsExactly(EFFECT_KIND_COMPARISON_FAILS, EFFECT_KIND_NOTHING_CHANGES);
  }

  @Test
  void aPutShowsThePlanThatItOvertakes() {
    long plan = one.planner().seal(address(API, WRONG));
    assertThat(note(act(put(API, 60, SECOND)), EFFECT_KIND_PLAN_OVERTAKEN).getText())
        .contains("(plan %d)".formatted(plan));
  }

  @Test
  void aFreezeShowsWhatItDoesNotCover() {
    Effect effect = act(freeze("example.", "wbe.example.", WEB));
    assertThat(note(effect, EFFECT_KIND_ONLY_APEX).getNamesList()).containsExactly("example.");
    assertThat(note(effect, EFFECT_KIND_DOES_NOT_EXIST).getNamesList())
        .containsExactly("wbe.example.");
    assertThat(
            kinds(
                act(
                    action()
                        .setFreeze(
                            FreezeRequest.newBuilder().setHeader(ASKING).setZone("exmaple.")))))
        .contains(EFFECT_KIND_DOES_NOT_EXIST);
  }

  @Test
  void theEndOfAFreezeShowsTheFailOverAndThePlanThatWaited() {
    act(freeze(API));
    act(action().setFreeze(FreezeRequest.newBuilder().setHeader(ASKING).setZone("example.")));
    names.down(FIRST);
    one.planner().seal(address(API, SECOND));

    Effect effect =
        act(
            action()
                .setUnfreeze(UnfreezeRequest.newBuilder().setHeader(ASKING).setZone("example.")));

    assertThat(effect.getNames(0).getRecordSets(0).getRemovedList()).containsExactly(FIRST);
    assertThat(note(effect, EFFECT_KIND_STILL_FROZEN).getNamesList()).containsExactly(API);
    assertThat(note(effect, EFFECT_KIND_PLAN_WAITS).getNamesList()).containsExactly(API);
    names.awaitAnswer(WEB, SECOND);
  }

  @Test
  void aDrainAndItsEndShowTheAnswersThatFollow() {
    names.enact(PooledNames.alias("alias.example.", WEB));
    Effect drained = act(drain(FIRST));
    assertThat(drained.getNamesList())
        .extracting(NameEffect::getName)
        .containsExactly("alias.example.", WEB);
    assertThat(note(drained, EFFECT_KIND_STILL_ANSWERED).getNamesList()).containsExactly(API);
    names.awaitAnswer("alias.example.", SECOND);

    names.down(FIRST);
    Effect ended =
        act(
            action()
                .setUndrain(
                    UndrainRequest.newBuilder()
                        .setHeader(ASKING)
                        .setId(state().drains().byId().firstKey())));
    assertThat(kinds(ended)).containsExactly(EFFECT_KIND_DRAIN, EFFECT_KIND_STILL_OUT);
  }

  @Test
  void aRollBackRejectsTheRestOfItsPlanAndDriftShowsThatWithoutAPlanner() {
    act(put("db.example.", 60, FIRST));
    long plan = one.planner().seal(address(API, WRONG), address("db.example.", WRONG));
    one.planner().enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, API);
    var back = rollBack(plan);
    var previewed = one.node().plans().previewRollBack(back.getRollBack());

    Effect effect = act(back);

    assertThat(previewed.getHeader().getEffect()).isEqualTo(effect);
    assertThat(previewed.getScope().getRestoredNamesList()).containsExactly(API);
    assertThat(kinds(effect)).containsExactly(EFFECT_KIND_REJECTED, EFFECT_KIND_FROZEN_FOR_PLANS);
    assertThat(note(effect, EFFECT_KIND_REJECTED).getNamesList())
        .containsExactly(API, "db.example.");
    assertThat(names.drift())
        .hasSize(2)
        .allMatch(it ->
            it.getCause() == DriftCause.DRIFT_CAUSE_ROLLED_BACK && it.getGeneration() == plan);

    assertThat(kinds(act(giveBack(plan))))
        .containsExactly(EFFECT_KIND_REJECTION_ENDS, EFFECT_KIND_UNFROZEN);
    assertThat(names.drift()).isEmpty();
  }

  @Test
  void aRepairAnAbortAndAResumptionShowWhatBecomesOfTheRollOut() {
    act(put("db.example.", 60, FIRST));
    setStages();
    long plan =
        one.planner().seal(address(API, WRONG), address("db.example.", WRONG), address(WEB, WRONG));
    one.planner().enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, API, "db.example.");
    long id =
        state().zones().find(DomainName.of("example.")).orElseThrow().rollOut().orElseThrow().id();

    assertThat(kinds(act(put(API, 60, SECOND))))
        .containsExactly(
            EFFECT_KIND_NOT_RESTORED, EFFECT_KIND_ROLL_OUT_RESTARTS, EFFECT_KIND_PLAN_WAITS);
    act(freeze("db.example."));
    Effect aborted =
        act(
            action()
                .setAbort(
                    AbortRollOutRequest.newBuilder()
                        .setHeader(ASKING)
                        .setZone("example.")
                        .setId(id)));
    assertThat(kinds(aborted))
        .containsExactly(EFFECT_KIND_NOT_RESTORED, EFFECT_KIND_ZONE_HELD, EFFECT_KIND_PLAN_WAITS);
    assertThat(
            kinds(
                act(
                    action()
                        .setResume(
                            ResumeRollOutRequest.newBuilder()
                                .setHeader(ASKING)
                                .setZone("example.")
                                .setId(id)))))
        .containsExactly(EFFECT_KIND_ROLL_OUT_GOES_ON, EFFECT_KIND_PLAN_WAITS);
  }

  @Test
  @Tag("thorough")
  void theEffectsOfLargeActsAreSmallAndCountAllNames() {
    int count = 3_000;
    names.enact(many(count, FIRST + " " + SECOND));
    long plan = names.seal(many(count, SECOND + " " + FIRST));
    one.planner().enactAll(plan);

    Effect back = act(rollBack(plan));
    Effect given = act(giveBack(plan));
    Effect drained = act(drain(FIRST));

    assertThat(back.getChangedCount()).isEqualTo(count);
    assertThat(note(given, EFFECT_KIND_REJECTION_ENDS).getCount()).isEqualTo(count);
    assertThat(drained.getChangedCount()).isEqualTo(count + 1);
    assertThat(kinds(drained)).contains(EFFECT_KIND_ONLY_COUNTED);
    assertThat(List.of(back, given, drained)).allMatch(it -> it.getSerializedSize() < 16_000);
  }

  @Test
  void anEffectHasOnlyNamesThatItsCallerMayRead() {
    new Planner(one.node(), "other.").importZone(address("www.other.", FIRST));
    names.enact(PooledNames.alias("merger.example.", "www.other."));
    var access = AccessServiceGrpc.newBlockingStub(channel);
    access.grantRole(
        GrantRoleRequest.newBuilder()
            .setPrincipal("tester")
            .setRole(AccessRole.ACCESS_ROLE_ADMIN)
            .setScope(AccessScope.newBuilder().setStore(true))
            .build());
    access.grantRole(
        GrantRoleRequest.newBuilder()
            .setPrincipal("team")
            .setRole(AccessRole.ACCESS_ROLE_OPERATOR)
            .setScope(AccessScope.newBuilder().setZone("other."))
            .build());
    access.enableAccess(EnableAccessRequest.getDefaultInstance());
    assertThat(preview(put("www.other.", 60, SECOND)).getChangedCount()).isEqualTo(2);

    try (RunningNode.Connection team = one.node().connectAs("team")) {
      channel = team.channel();
      Effect effect = act(put("www.other.", 60, SECOND));
      assertThat(effect.getChangedCount()).isOne();
      assertThat(effect.toString()).doesNotContain("merger");
      var refused = preview(put(API, 60, SECOND));
      assertThat(refused.getRefusals(0).getRule()).isEqualTo("not-permitted");
      assertThat(refused.getHeader().hasEffect()).isFalse();
    }
  }

  @Test
  void aRepeatGetsTheFirstEffectOrLearnsThatItIsUnknown() {
    var asked = put(API, 60, SECOND);
    asked.getPutBuilder().getHeaderBuilder().setRequestId("asked");
    Effect first = send(asked).getEffect();
    var unasked = put(API, 60, WRONG);
    unasked.getPutBuilder().getHeaderBuilder().setRequestId("unasked").setWithEffect(false);
    assertThat(send(unasked).hasEffect()).isFalse();

    assertThat(first.getChangedCount()).isOne();
    assertThat(send(asked).getEffect()).isEqualTo(first);
    unasked.getPutBuilder().getHeaderBuilder().setWithEffect(true);
    assertThat(kinds(send(unasked).getEffect())).containsExactly(EFFECT_KIND_UNKNOWN);
  }

  @Test
  void aRetryGetsTheEffectOfAnAttemptThatWasAppliedAfterItsCallHadFailed() {
    var put = put(API, 60, SECOND);
    put.getPutBuilder().getHeaderBuilder().setRequestId("slow");
    CompletableFuture<Request> inLog = new CompletableFuture<>();
    one.replica()
        .fail(request ->
            request
                .key()
                .filter(_ -> inLog.complete(request))
                .map(_ -> CompletableFuture.failedFuture(new TimeoutException())));
    Failures.of(Failure.OutcomeUnknown.class, () -> send(put));
    one.replica().submit(inLog.join()).join();

    ResponseHeader retry = send(put);

    assertThat(retry.getRepeat()).isTrue();
    assertThat(retry.getEffect().getChangedCount()).isOne();
  }

  @Test
  void aRollBackThatChangesOnlyWhatAnAbortRestoresShowsThat() {
    long wrong = one.planner().seal(address(API, WRONG));
    one.planner().enactAll(wrong);
    setStages();
    one.planner().enactAll(one.planner().seal(address(API, SECOND)));

    assertThat(kinds(act(rollBack(wrong))))
        .containsExactly(EFFECT_KIND_NOT_RESTORED, EFFECT_KIND_REJECTED);
  }

  @Test
  void aPreviewIsRefusedLikeItsActUntilTheFormatIsRaised() {
    one.replica().continueFrom(state().with(Rules.of(7)));
    var pin = put(WEB, 30, FIRST, SECOND);
    pin.getPutBuilder().setMakeStatic(true);
    assertThat(preview(pin).getRefusals(0).getRule()).isEqualTo("format-not-yet");
  }

  @Test
  @Tag("thorough")
  void concurrentPutsThroughAFollowerEachGetTheirOwnEffect() {
    RunningNode follower = TestCluster.sharedThree().follower();
    new Planner(follower, "effects.test.").importZone(address("www.effects.test.", "192.0.2.0"));
    channel = follower.channel();

    List<CompletableFuture<ResponseHeader>> puts =
        IntStream.rangeClosed(1, 8)
            .mapToObj(i ->
                CompletableFuture.supplyAsync(
                    () -> send(put("www.effects.test.", 60, "192.0.2." + i)),
                    Thread::startVirtualThread))
            .toList();

    String live = "192.0.2.0";
    for (var put :
        puts.stream().sorted(Comparator.comparingLong(it -> it.join().getRevision())).toList()) {
      RecordSetEffect effect = put.join().getEffect().getNames(0).getRecordSets(0);
      assertThat(effect.getRemovedList()).containsExactly(live);
      live = "192.0.2." + (puts.indexOf(put) + 1);
      assertThat(effect.getAddedList()).containsExactly(live);
    }
  }

  private static Command.Desired[] many(int count, String pool) {
    return IntStream.range(0, count)
        .mapToObj(i -> pooled("n" + i + ".example.", pool))
        .toArray(Command.Desired[]::new);
  }

  private void setStages() {
    var policy = SetRollOutPolicyRequest.newBuilder().setZone("example.");
    policy
        .getPolicyBuilder()
        .addStagePercents(50)
        .addStagePercents(100)
        .setGate(GateKind.GATE_KIND_APPROVAL)
        .getWaitBuilder()
        .setSeconds(60);
    RollOutServiceGrpc.newBlockingStub(channel).setRollOutPolicy(policy.build());
  }

  private State state() {
    return one.replica().applied().state();
  }

  /// Previews the action, carries it out, and returns the effect of both.
  private Effect act(OperatorAction.Builder action) {
    PreviewActionResponse preview = preview(action);
    Effect effect = send(action).getEffect();
    assertThat(effect).isEqualTo(preview.getHeader().getEffect());
    return effect;
  }

  private PreviewActionResponse preview(OperatorAction.Builder action) {
    return OverviewServiceGrpc.newBlockingStub(channel)
        .previewAction(PreviewActionRequest.newBuilder().setAction(action).build());
  }

  private ResponseHeader send(OperatorAction.Builder action) {
    return switch (action.getRequestCase()) {
      case PUT ->
          RecordSetServiceGrpc.newBlockingStub(channel).putRecordSets(action.getPut()).getHeader();
      case DELETE ->
          RecordSetServiceGrpc.newBlockingStub(channel)
              .deleteRecordSets(action.getDelete())
              .getHeader();
      case TRANSACT ->
          RecordSetServiceGrpc.newBlockingStub(channel).transact(action.getTransact()).getHeader();
      case GIVE_BACK ->
          RecordSetServiceGrpc.newBlockingStub(channel).giveBack(action.getGiveBack()).getHeader();
      case FREEZE ->
          FreezeServiceGrpc.newBlockingStub(channel).freeze(action.getFreeze()).getHeader();
      case UNFREEZE ->
          FreezeServiceGrpc.newBlockingStub(channel).unfreeze(action.getUnfreeze()).getHeader();
      case DRAIN -> DrainServiceGrpc.newBlockingStub(channel).drain(action.getDrain()).getHeader();
      case UNDRAIN ->
          DrainServiceGrpc.newBlockingStub(channel).undrain(action.getUndrain()).getHeader();
      case ROLL_BACK ->
          PlanServiceGrpc.newBlockingStub(channel).rollBack(action.getRollBack()).getHeader();
      case APPROVE ->
          RollOutServiceGrpc.newBlockingStub(channel).approveStage(action.getApprove()).getHeader();
      case ABORT ->
          RollOutServiceGrpc.newBlockingStub(channel).abortRollOut(action.getAbort()).getHeader();
      case RESUME ->
          RollOutServiceGrpc.newBlockingStub(channel).resumeRollOut(action.getResume()).getHeader();
      case REQUEST_NOT_SET -> throw new AssertionError("no request");
    };
  }

  private static OperatorAction.Builder action() {
    return OperatorAction.newBuilder();
  }

  private static OperatorAction.Builder put(String name, int ttlSeconds, String... addresses) {
    return action()
        .setPut(
            PutRecordSetsRequest.newBuilder()
                .setHeader(ASKING)
                .addRecordSets(
                    Planner.set(name, "A", addresses).toBuilder().setTtlSeconds(ttlSeconds)));
  }

  private static OperatorAction.Builder freeze(String... owners) {
    return action()
        .setFreeze(FreezeRequest.newBuilder().setHeader(ASKING).addAllEndpoints(List.of(owners)));
  }

  private static OperatorAction.Builder drain(String address) {
    return action().setDrain(DrainRequest.newBuilder().setHeader(ASKING).addNetworks(address));
  }

  private static OperatorAction.Builder rollBack(String name) {
    return action().setRollBack(RollBackRequest.newBuilder().setHeader(ASKING).addEndpoints(name));
  }

  private static OperatorAction.Builder rollBack(long plan) {
    return action().setRollBack(RollBackRequest.newBuilder().setHeader(ASKING).setAllOfPlan(plan));
  }

  private static OperatorAction.Builder giveBack(long plan) {
    return action()
        .setGiveBack(GiveBackRequest.newBuilder().setHeader(ASKING).setRejectedOfPlan(plan));
  }

  private static List<EffectKind> kinds(Effect effect) {
    return effect.getNotesList().stream().map(EffectNote::getKind).toList();
  }

  private static EffectNote note(Effect effect, EffectKind kind) {
    assertThat(kinds(effect)).contains(kind);
    return effect.getNotes(kinds(effect).indexOf(kind));
  }
}
