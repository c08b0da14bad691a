package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_DRIFT;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_FREEZE;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_ROLL_OUT;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_SIGNING;
import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.access.Area;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.drift.Merged;
import dev.holdfast.server.drift.NameRanges;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.reason.Reasons;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.Severity;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The concerns about rollouts, rejected values, freezes and signing.
record ControlConcerns(Viewer viewer, NameRanges index, Concerns concerns) {

  /// Enactors ask a gate far more often than this.
  private static final Duration OVERDUE = Duration.ofMinutes(2);

  void add() {
    State state = viewer.state();
    new Reasons(state).ofAllZones().forEach(this::add);
    state.zones().all().stream()
        .filter(zone -> viewer.seesZone(zone.name()))
        .forEach(zone ->
            zone.signing()
                .filter(it -> !it.problem().isEmpty())
                .ifPresent(it ->
                    concerns
                        .add(
                            CONCERN_KIND_SIGNING,
                            SEVERITY_WARNING,
                            "The signing of %s has a problem".formatted(zone.name()))
                        .setCause(it.problem())
                        .setNextStep(
                            Advice.of("'holdfast zone signing ZONE' shows the next step.")
                                .with("ZONE", zone.name())
                                .text())));
    rolledBack();
    index
        .frozen(viewer.readable())
        .forEach(together -> {
          Merged<DomainName> names = together.getValue();
          frozen(
                  SEVERITY_NOTICE,
                  new Freeze(new Area.Name(names.first()), together.getKey()),
                  names.size())
              .addAllNames(examples(names.stream()));
        });
  }

  private void add(Reason reason) {
    switch (reason) {
      case Reason.Frozen(var freeze) -> {
        if (freeze.area().equals(Area.store())) {
          frozen(SEVERITY_CRITICAL, freeze, 0);
        } else if (viewer.sees(freeze.area())) {
          frozen(SEVERITY_NOTICE, freeze, 0);
        }
      }
      case Reason.RollOutAborted it -> {
        if (viewer.seesZone(it.zone().name())) {
          aborted(it);
        }
      }
      case Reason.RollOutRunning(var zone, var rollOut) -> {
        if (viewer.seesZone(zone.name())) {
          running(zone, rollOut);
        }
      }
      case Reason.Rejected _,
          Reason.RolledBack _,
          Reason.NoZone _,
          Reason.WaitingPlan _,
          Reason.CoveredPlan _,
          Reason.Refused _,
          Reason.ChangedManually _,
          Reason.Reported _,
          Reason.BrokenFile _,
          Reason.LeftFiles _,
          Reason.HeldAnswer _ -> {
        // The index counts the reasons of single names, and drift has their concerns.
      }
    }
  }

  static boolean needsApproval(Zone zone) {
    return zone.settings()
        .rollOutPolicy()
        .filter(it -> it.gate().kind() == Gate.Kind.APPROVAL)
        .isPresent();
  }

  private static OperatorAction.Builder abort(Zone zone, RollOut rollOut) {
    return OperatorAction.newBuilder()
        .setAbort(
            AbortRollOutRequest.newBuilder().setZone(zone.name().toString()).setId(rollOut.id()));
  }

  private static String gate(RollOut rollOut) {
    return rollOut
        .progress()
        .answer()
        .map(answer -> " The gate's last answer: " + answer.text())
        .orElse("");
  }

  private void aborted(Reason.RollOutAborted reason) {
    Zone zone = reason.zone();
    RollOut rollOut = reason.rollOut();
    ReasonText.Heading heading = ReasonText.ofAbort(reason);
    RollOut.End end = rollOut.progress().end().orElseThrow();
    int left = rollOut.copies().size();
    Concern.Builder concern =
        concerns
            .add(CONCERN_KIND_ROLL_OUT, SEVERITY_WARNING, heading.title())
            .setSince(TimeMessages.message(end.by().at()))
            .setGeneration(rollOut.stage().source().plan())
            .setCause(
                "%s restored%s. %s%s"
                    .formatted(
                        Concerns.counted(end.endpoints(), "name was", "names were"),
                        left == 0
                            ? ""
                            : ", and %d could not be, %s".formatted(left, FreezeText.NOT_RESTORED),
                        Concerns.by(end.by()),
                        gate(rollOut)))
            .setNextStep(heading.nextStep())
            .addAllActions(
                viewer.permitted(
                    OperatorAction.newBuilder()
                        .setResume(
                            ResumeRollOutRequest.newBuilder()
                                .setZone(zone.name().toString())
                                .setId(rollOut.id()))));
    if (left > 0) {
      concern.addAllActions(viewer.permitted(abort(zone, rollOut)));
    }
  }

  private void running(Zone zone, RollOut rollOut) {
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    Duration left = Duration.between(viewer.now(), rollOut.dueAt(policy));
    String subject = "The rollout in " + zone.name();
    Concern.Builder concern;
    if (left.isPositive()) {
      concern =
          concerns
              .add(CONCERN_KIND_ROLL_OUT, SEVERITY_NOTICE, subject + " is under way")
              .setNextStep(
                  "The stage can %s in %s."
                      .formatted(
                          needsApproval(zone) ? "be approved" : "pass",
                          Times.readable(Duration.ofSeconds(left.toSeconds() + 1))));
    } else if (needsApproval(zone)) {
      concern =
          concerns
              .add(CONCERN_KIND_ROLL_OUT, SEVERITY_WARNING, subject + " waits for approval")
              .setNextStep(
                  Advice.of(
                          "Check the changed names. Then run 'holdfast rollout approve ZONE' or 'holdfast rollout abort ZONE'.")
                      .with("ZONE", zone.name())
                      .text())
              .addAllActions(
                  viewer.permitted(
                      OperatorAction.newBuilder()
                          .setApprove(
                              ApproveStageRequest.newBuilder()
                                  .setZone(zone.name().toString())
                                  .setStep(rollOut.stage().step()))));
    } else {
      concern =
          concerns
              .add(
                  CONCERN_KIND_ROLL_OUT,
                  left.plus(OVERDUE).isNegative() ? SEVERITY_WARNING : SEVERITY_NOTICE,
                  subject + " waits for its gate")
              .setNextStep("If this lasts, check that enactors can reach the gate.");
    }
    concern
        .setSince(TimeMessages.message(rollOut.progress().begunAt()))
        .setGeneration(rollOut.stage().source().plan())
        .setCause(
            "It is in stage %d of %d, and has changed %s.%s"
                .formatted(
                    rollOut.stage().index() + 1,
                    policy.percents().size(),
                    Concerns.counted(rollOut.copies().size(), "name", "names"),
                    gate(rollOut)))
        .addAllNames(examples(rollOut.copies().keySet().stream()))
        .addAllActions(viewer.permitted(abort(zone, rollOut)));
  }

  /// One concern for each plan, however many rollbacks have rejected its values.
  private void rolledBack() {
    index
        .rejected(viewer.readable())
        .forEach((plan, rejected) -> {
          Merged<DomainName> names = rejected.names();
          ReasonText.Heading heading = ReasonText.ofRollBack(plan, names.size(), names.first());
          concerns
              .add(CONCERN_KIND_DRIFT, SEVERITY_WARNING, heading.title())
              .setSince(TimeMessages.message(rejected.by().at()))
              .setGeneration(plan)
              .addAllNames(examples(names.stream()))
              .setCause(rejected.by().author().isEmpty() ? "" : Concerns.by(rejected.by()))
              .setNextStep(heading.nextStep());
        });
  }

  private static List<String> examples(Stream<DomainName> names) {
    return names.limit(Concerns.EXAMPLES).map(DomainName::toString).toList();
  }

  private Concern.Builder frozen(Severity severity, Freeze freeze, long names) {
    return concerns
        .add(CONCERN_KIND_FREEZE, severity, FreezeText.title(freeze, names))
        .setSince(TimeMessages.message(freeze.by().at()))
        .setCause(Concerns.by(freeze.by()))
        .setNextStep(FreezeText.untilItEnds(freeze));
  }
}
