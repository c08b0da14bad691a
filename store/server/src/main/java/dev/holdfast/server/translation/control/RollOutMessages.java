package dev.holdfast.server.translation.control;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.controls.RollOutTransitions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.PendingPlan;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.RollOutResult;
import dev.holdfast.v1.ZoneRollOut;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Requests and responses of the rollout service.
public final class RollOutMessages {

  private static final int NAMES_LISTED = 10;

  private RollOutMessages() {}

  public static RollOutPolicy policy(dev.holdfast.v1.RollOutPolicy message) {
    Field field = Field.of("policy");
    List<Integer> percents = message.getStagePercentsList();
    try {
      RollOutPolicy.checkPercents(percents);
    } catch (IllegalArgumentException wrong) {
      throw field.child("stage_percents").invalid(wrong.getMessage());
    }
    Duration wait =
        Times.duration(
            field.child("wait"), message.getWait(), RollOutPolicy.MIN_WAIT, RollOutPolicy.MAX_WAIT);
    Gate.Kind kind =
        switch (message.getGate()) {
          case GATE_KIND_APPROVAL -> Gate.Kind.APPROVAL;
          case GATE_KIND_HTTP -> Gate.Kind.HTTP;
          case GATE_KIND_PROMETHEUS -> Gate.Kind.PROMETHEUS;
          case GATE_KIND_UNSPECIFIED, UNRECOGNIZED ->
              throw field.child("gate").invalid("is not a kind of gate");
        };
    try {
      return new RollOutPolicy(
          percents,
          wait,
          new Gate(
              kind,
              message.getGateUrl(),
              message.getGateQuery(),
              message.hasGateAtLeast()
                  ? Optional.of(String.valueOf(message.getGateAtLeast()))
                  : Optional.empty(),
              message.hasGateAtMost()
                  ? Optional.of(String.valueOf(message.getGateAtMost()))
                  : Optional.empty()));
    } catch (IllegalArgumentException wrong) {
      throw field.child("gate").invalid(wrong.getMessage());
    }
  }

  public static Command approve(ApproveStageRequest request) {
    return new Command.ApproveStage(
        apex(request.getZone()),
        revision("step", request.getStep()),
        Field.overrides(request.getOverrideIdsList()));
  }

  public static Command abort(AbortRollOutRequest request) {
    return new Command.AbortRollOut(apex(request.getZone()), revision("id", request.getId()));
  }

  public static Command resume(ResumeRollOutRequest request) {
    return new Command.ResumeRollOut(apex(request.getZone()), revision("id", request.getId()));
  }

  private static DomainName apex(String text) {
    return Names.read(Field.of("zone"), text);
  }

  private static long revision(String field, long value) {
    return Field.of(field).number(value, 1, Long.MAX_VALUE);
  }

  public static GateAnswer answer(dev.holdfast.v1.GateAnswer message) {
    Field field = Field.of("answer");
    GateAnswer.Verdict verdict =
        switch (message.getVerdict()) {
          case GATE_VERDICT_PASSED -> GateAnswer.Verdict.PASSED;
          case GATE_VERDICT_FAILED -> GateAnswer.Verdict.FAILED;
          case GATE_VERDICT_UNCLEAR -> GateAnswer.Verdict.UNCLEAR;
          case GATE_VERDICT_UNSPECIFIED, UNRECOGNIZED ->
              throw field.child("verdict").invalid("is not a result of a gate");
        };
    return new GateAnswer(
        verdict, message.getText(), Times.instant(field.child("asked_at"), message.getAskedAt()));
  }

  public static ZoneRollOut zone(State state, Zone zone, Instant now) {
    ZoneRollOut.Builder message =
        ZoneRollOut.newBuilder()
            .setZone(zone.name().toString())
            .setReadAt(TimeMessages.message(now.isAfter(state.clock()) ? now : state.clock()));
    if (!zone.isStaged()) {
      return message.build();
    }
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    message.setPolicy(message(policy)).setTakesTrial(RollOutTransitions.takesTrials(state, zone));
    zone.settings().gateTrial().ifPresent(answer -> message.setTrial(message(answer)));
    zone.rollOut().ifPresent(rollOut -> message.setRollout(message(rollOut, policy)));
    for (long generation : state.plans().effects().descendingKeySet()) {
      state
          .plans()
          .effect(generation, zone.name())
          .filter(effect -> effect.waiting() > 0)
          .ifPresent(effect ->
              message.addPendingPlans(
                  pending(state, generation).setEndpointCount(effect.waiting())));
    }
    return message.build();
  }

  private static dev.holdfast.v1.RollOutPolicy message(RollOutPolicy policy) {
    var message = dev.holdfast.v1.RollOutPolicy.newBuilder();
    policy.gate().atLeast().map(Double::valueOf).ifPresent(message::setGateAtLeast);
    policy.gate().atMost().map(Double::valueOf).ifPresent(message::setGateAtMost);
    return message
        .addAllStagePercents(policy.percents())
        .setWait(TimeMessages.message(policy.waitingTime()))
        .setGate(
            switch (policy.gate().kind()) {
              case APPROVAL -> GateKind.GATE_KIND_APPROVAL;
              case HTTP -> GateKind.GATE_KIND_HTTP;
              case PROMETHEUS -> GateKind.GATE_KIND_PROMETHEUS;
            })
        .setGateUrl(policy.gate().url())
        .setGateQuery(policy.gate().query())
        .build();
  }

  private static dev.holdfast.v1.RollOut message(RollOut rollOut, RollOutPolicy policy) {
    RollOut.Progress progress = rollOut.progress();
    var message =
        dev.holdfast.v1.RollOut.newBuilder()
            .setId(rollOut.id())
            .setPhase(phase(rollOut.phase()))
            .setBegunAt(TimeMessages.message(progress.begunAt()))
            .setZoneEndpointCount(progress.whole())
            .setStage(rollOut.stage().index() + 1)
            .setStep(rollOut.stage().step())
            .setGeneration(rollOut.stage().source().plan())
            .setLiveCount(rollOut.copies().size());
    progress.answer().ifPresent(answer -> message.setAnswer(message(answer)));
    if (rollOut.isRunning()) {
      return message.setDueAt(TimeMessages.message(rollOut.dueAt(policy))).build();
    }
    RollOut.End end = progress.end().orElseThrow();
    message
        .setEndedAt(TimeMessages.message(end.by().at()))
        .setEndedBy(end.by().author())
        .setEndReason(end.by().reason());
    if (rollOut.phase() == RollOut.Phase.DONE) {
      return message.setLiveCount(end.endpoints()).build();
    }
    return message
        .setRestoredCount(end.endpoints())
        .setRestoredGeneration(end.generation())
        .addAllNotRestored(
            rollOut.copies().keySet().stream()
                .limit(NAMES_LISTED)
                .map(DomainName::toString)
                .toList())
        .build();
  }

  private static dev.holdfast.v1.GateAnswer message(GateAnswer answer) {
    return dev.holdfast.v1.GateAnswer.newBuilder()
        .setVerdict(
            switch (answer.verdict()) {
              case PASSED -> GateVerdict.GATE_VERDICT_PASSED;
              case FAILED -> GateVerdict.GATE_VERDICT_FAILED;
              case UNCLEAR -> GateVerdict.GATE_VERDICT_UNCLEAR;
            })
        .setText(answer.text())
        .setAskedAt(TimeMessages.message(answer.askedAt()))
        .build();
  }

  public static RollOutResult result(Outcome.RollOutMoved moved) {
    return RollOutResult.newBuilder()
        .setId(moved.rollOut())
        .setPhase(phase(moved.phase()))
        .setStage(moved.stage())
        .setPassed(moved.hasPassed())
        .setEndpointCount(moved.endpoints())
        .setRestoredGeneration(moved.generation())
        .setNotRestoredCount(moved.notRestored())
        .build();
  }

  private static RollOutPhase phase(RollOut.Phase phase) {
    return switch (phase) {
      case RUNNING -> RollOutPhase.ROLL_OUT_PHASE_RUNNING;
      case DONE -> RollOutPhase.ROLL_OUT_PHASE_DONE;
      case ABORTED -> RollOutPhase.ROLL_OUT_PHASE_ABORTED;
      case RESUMED -> RollOutPhase.ROLL_OUT_PHASE_RESUMED;
    };
  }

  private static PendingPlan.Builder pending(State state, long generation) {
    PendingPlan.Builder message = PendingPlan.newBuilder().setGeneration(generation);
    state
        .plans()
        .find(generation)
        .flatMap(plan -> plan.origin().sourceFiles())
        .map(VersionMessages::message)
        .ifPresent(message::setFiles);
    return message;
  }
}
