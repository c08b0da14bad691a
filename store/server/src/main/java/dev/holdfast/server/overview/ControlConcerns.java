package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_DRIFT;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_FREEZE;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_ROLL_OUT;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_SIGNING;
import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.drift.Merged;
import dev.holdfast.server.drift.NameRanges;
import dev.holdfast.server.translation.Advice;
import dev.holdfast.server.translation.plan.DriftMessages;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.DriftCause;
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
    state.zones().all().stream()
        .filter(zone -> viewer.seesZone(zone.name()))
        .forEach(zone -> {
          zone.rollOut().filter(RollOut::isAborted).ifPresent(it -> aborted(zone, it));
          zone.rollOut().filter(RollOut::isRunning).ifPresent(it -> running(zone, it));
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
                              .text()));
        });

    rejected();
    frozen(state.freezes());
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

  private void aborted(Zone zone, RollOut rollOut) {
    RollOut.End end = rollOut.progress().end().orElseThrow();
    int left = rollOut.copies().size();
    Concern.Builder concern =
        concerns
            .add(
                CONCERN_KIND_ROLL_OUT,
                SEVERITY_WARNING,
                "The rollout in %s is aborted".formatted(zone.name()))
            .setSince(TimeMessages.message(end.by().at()))
            .setGeneration(rollOut.stage().source().plan())
            .setCause(
                "%s restored%s. %s%s"
                    .formatted(
                        Concerns.counted(end.endpoints(), "name was", "names were"),
                        left == 0
                            ? ""
                            : ", and %d could not be, because of a freeze, never-empty or dead earlier backends"
                                .formatted(left),
                        Concerns.by(end.by()),
                        gate(rollOut)))
            .setNextStep(
                Advice.of("Correct the plan file. Plans wait for 'holdfast rollout resume ZONE'.")
                    .with("ZONE", zone.name())
                    .text())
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
  private void rejected() {
    index
        .rejected(viewer.readable())
        .forEach((plan, rejected) ->
            concerns
                .add(
                    CONCERN_KIND_DRIFT,
                    SEVERITY_WARNING,
                    "A rollback has rejected values of plan %d at %s"
                        .formatted(
                            plan, Concerns.counted(rejected.names().size(), "name", "names")))
                .setSince(TimeMessages.message(rejected.by().at()))
                .setGeneration(plan)
                .addAllNames(examples(rejected.names().stream()))
                .setCause(Concerns.by(rejected.by()))
                .setNextStep(
                    "No plan brings these values. "
                        + Advice.of(DriftMessages.nextStep(DriftCause.DRIFT_CAUSE_ROLLED_BACK))
                            .with("PLAN", plan)
                            .text()));
  }

  private static List<String> examples(Stream<DomainName> names) {
    return names.limit(Concerns.EXAMPLES).map(DomainName::toString).toList();
  }

  private void frozen(Freezes freezes) {
    freezes
        .store()
        .ifPresent(by -> addFreeze(SEVERITY_CRITICAL, "The whole store is frozen", by, "--store"));
    freezes
        .zones()
        .forEach((apex, freeze) -> {
          if (viewer.seesZone(apex)) {
            addFreeze(
                SEVERITY_NOTICE,
                "Zone %s is frozen".formatted(apex),
                freeze.by(),
                Advice.of("--zone ZONE").with("ZONE", apex).text());
          }
        });
    index
        .frozen(viewer.readable())
        .forEach(together -> {
          Change by = together.getKey();
          Merged<DomainName> names = together.getValue();
          String title = Concerns.counted(names.size(), "name is frozen", "names are frozen");
          Concern.Builder concern =
              addFreeze(
                      SEVERITY_NOTICE,
                      title,
                      by,
                      Advice.of("NAME").with("NAME", names.first()).text())
                  .addAllNames(examples(names.stream()));
          if (freezes.ofEndpoint(names.first()).orElseThrow().isOfRollBack()) {
            concern
                .setTitle(title + " against plans")
                .setNextStep(
                    Advice.of(
                            "Failover continues, and operators can change these names. Even a corrected plan waits for 'holdfast unfreeze NAME'.")
                        .with("NAME", names.first())
                        .text());
          }
        });
  }

  private Concern.Builder addFreeze(Severity severity, String title, Change by, String arguments) {
    return concerns
        .add(CONCERN_KIND_FREEZE, severity, title)
        .setSince(TimeMessages.message(by.at()))
        .setCause(Concerns.by(by))
        .setNextStep(
            "Nothing changes or fails over there until 'holdfast unfreeze %s'."
                .formatted(arguments));
  }
}
