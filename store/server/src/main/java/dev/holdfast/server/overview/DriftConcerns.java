package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_DRIFT;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_PLAN;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.plan.Plan;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.Merged;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.UnfinishedPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The concerns about drift, and the plans that wait.
record DriftConcerns(Viewer viewer, DriftScan scan, Concerns concerns) {

  /// Every edit waits for a moment, and that needs nobody.
  private static final Duration USUAL_WAIT = Duration.ofMinutes(1);

  void add() {
    scan.byCause(viewer.readable())
        .forEach((cause, entries) ->
            add(
                CONCERN_KIND_DRIFT,
                "Drift at %s: %s"
                    .formatted(
                        entries.first().key().isZone()
                            ? Concerns.counted(names(entries).count(), "zone", "zones")
                            : Concerns.counted(entries.size(), "name", "names"),
                        ReasonText.why(cause)),
                cause,
                entries));
  }

  /// Also adds a concern for each plan of a person, because those are no drift.
  List<UnfinishedPlan> waitingPlans() {
    List<UnfinishedPlan> plans = new ArrayList<>();
    scan.byWaitingPlan(viewer.readable())
        .forEach((generation, entries) -> {
          DriftCause cause = scan.affordableCause(entries.first());
          boolean needsApproval =
              cause == DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE
                  && viewer
                      .state()
                      .zones()
                      .enclosing(entries.first().key().name())
                      .filter(ControlConcerns::needsApproval)
                      .isPresent();
          plans.add(
              UnfinishedPlan.newBuilder()
                  .setGeneration(generation)
                  .setNameCount(entries.size())
                  .setState(needsApproval ? "waiting for approval" : ReasonText.why(cause))
                  .build());
          Plan plan = viewer.state().plans().find(generation).orElseThrow();
          if (!plan.origin().followsFiles()) {
            add(
                    CONCERN_KIND_PLAN,
                    "Plan %d is not live at %s: %s"
                        .formatted(
                            generation,
                            Concerns.counted(entries.size(), "name", "names"),
                            ReasonText.why(cause)),
                    cause,
                    entries)
                .filter(concern -> concern.getCause().isEmpty())
                .ifPresent(concern -> concern.setCause(Concerns.by(plan.opened())));
          }
        });
    return plans;
  }

  /// Adds nothing for names that a rollout or a rollback holds, because each has its own concern.
  private Optional<Concern.Builder> add(
      ConcernKind kind, String title, DriftCause cause, Merged<DriftScan.Entry> entries) {
    if (cause == DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE
        || cause == DriftCause.DRIFT_CAUSE_ROLLOUT_ABORTED
        || cause == DriftCause.DRIFT_CAUSE_ROLLED_BACK) {
      return Optional.empty();
    }
    DriftScan.Entry first = entries.first();
    Concern.Builder concern =
        concerns
            .add(kind, severity(cause, first.since()), title)
            .setSince(TimeMessages.message(first.since()))
            .addAllNames(names(entries).limit(Concerns.EXAMPLES).toList());
    if (cause == DriftCause.DRIFT_CAUSE_NOT_EXAMINED) {
      return Optional.of(concern.setNextStep("'holdfast drift' shows the causes."));
    }
    DriftEntry example = scan.message(first);
    // The detail and the override can mention names of other zones.
    String nextStep =
        viewer.seesAll() || !example.hasNeededOverride()
            ? new DriftSteps.Step(List.of(example)).text()
            : Advice.command(
                "'holdfast drift %s' shows the refusal, and the command that allows the change.",
                example.getName());
    return Optional.of(
        concern
            .setCause(
                planners(entries) + (viewer.seesAll() ? example.getDetail() : example.getRule()))
            .setGeneration(example.getGeneration())
            .setNextStep(nextStep));
  }

  private Severity severity(DriftCause cause, Instant since) {
    return switch (cause) {
      case DRIFT_CAUSE_RETIRING -> SEVERITY_NOTICE;
      case DRIFT_CAUSE_WAITING_FOR_ENACTOR,
          DRIFT_CAUSE_HEALTH_UNKNOWN,
          DRIFT_CAUSE_NAME_ORDER,
          DRIFT_CAUSE_NEWER_FILES,
          DRIFT_CAUSE_FILES_BEHIND,
          DRIFT_CAUSE_FILES_CONTESTED,
          DRIFT_CAUSE_NOT_EXAMINED ->
          since.plus(USUAL_WAIT).isAfter(viewer.now()) ? SEVERITY_NOTICE : SEVERITY_WARNING;
      default -> SEVERITY_WARNING;
    };
  }

  /// A zone can have several entries.
  private static Stream<String> names(Merged<DriftScan.Entry> entries) {
    return entries.stream().map(entry -> entry.key().name().toString()).distinct();
  }

  /// Names the planners whose files the store does not take, because the next step is about them.
  private static String planners(Merged<DriftScan.Entry> entries) {
    List<String> names =
        entries.stream()
            .takeWhile(entry -> entry.key().isZone())
            .flatMap(entry -> DriftScan.refusedPlanner(entry).stream())
            .distinct()
            .toList();
    return names.isEmpty() ? "" : "This concerns %s. ".formatted(Concerns.few(names));
  }
}
