package dev.holdfast.cli.rollout;

import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.source.SourceText;
import dev.holdfast.drift.Drift;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.PendingPlan;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.ZoneRollOut;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Rollouts as text.
final class RollOutText {

  private static final int BAR_WIDTH = 20;
  private static final int PLANS_LISTED = 5;

  private RollOutText() {}

  static boolean isRunning(ZoneRollOut zone) {
    return zone.getRollout().getPhase() == RollOutPhase.ROLL_OUT_PHASE_RUNNING;
  }

  static boolean isAborted(ZoneRollOut zone) {
    return zone.getRollout().getPhase() == RollOutPhase.ROLL_OUT_PHASE_ABORTED;
  }

  static String names(long count) {
    return count == 1 ? "1 name" : count + " names";
  }

  static String policy(RollOutPolicy policy) {
    String gate =
        switch (policy.getGate()) {
          case GATE_KIND_APPROVAL -> "an operator's approval";
          case GATE_KIND_PROMETHEUS ->
              policy.getGateQuery()
                  + " at "
                  + policy.getGateUrl()
                  + (policy.hasGateAtLeast() ? ", at least " + policy.getGateAtLeast() : "")
                  + (policy.hasGateAtMost() ? ", at most " + policy.getGateAtMost() : "");
          case GATE_KIND_HTTP, GATE_KIND_UNSPECIFIED, UNRECOGNIZED -> policy.getGateUrl();
        };
    return "%s; wait %s; gate %s"
        .formatted(
            policy.getStagePercentsList().stream()
                .map(percent -> percent + " %")
                .collect(Collectors.joining(", ")),
            Times.print(policy.getWait()),
            Drift.line(gate));
  }

  static String table(List<ZoneRollOut> zones) {
    Table table = Table.of("ZONE", "ROLLOUT", "POLICY");
    zones.forEach(zone -> table.row(zone.getZone(), state(zone), policy(zone.getPolicy())));
    return table.toString();
  }

  private static String state(ZoneRollOut zone) {
    int stage = zone.getRollout().getStage();
    return switch (zone.getRollout().getPhase()) {
      case ROLL_OUT_PHASE_RUNNING ->
          "in stage %d of %d".formatted(stage, zone.getPolicy().getStagePercentsCount());
      case ROLL_OUT_PHASE_DONE -> "done";
      case ROLL_OUT_PHASE_ABORTED -> "aborted in stage " + stage;
      case ROLL_OUT_PHASE_RESUMED -> "aborted and resumed";
      case ROLL_OUT_PHASE_UNSPECIFIED, UNRECOGNIZED -> "none yet";
    };
  }

  static String of(ZoneRollOut zone) {
    if (!zone.hasPolicy()) {
      return "Zone %s has no rollout policy, so plans change it at once.".formatted(zone.getZone());
    }
    RollOut rollOut = zone.getRollout();
    List<String> lines = new ArrayList<>();
    lines.add(
        zone.hasRollout()
            ? "Rollout %d of zone %s is %s.".formatted(rollOut.getId(), zone.getZone(), state(zone))
            : "Zone %s has had no rollout yet.".formatted(zone.getZone()));
    lines.add(line("Policy", policy(zone.getPolicy())));
    if (isRunning(zone)) {
      lines.add(line("Live", "%s, at step %d".formatted(bar(zone), rollOut.getStep())));
    } else if (zone.hasRollout()) {
      addEnd(rollOut, lines);
    }
    if (zone.getTakesTrial()) {
      lines.add(
          line(
              "Trial",
              zone.hasTrial() ? answer(zone.getTrial()) : "no enactor has asked the gate yet"));
    }
    if (rollOut.hasAnswer()) {
      lines.add(line("Gate", answer(rollOut.getAnswer())));
    }
    if (zone.getPendingPlansCount() > 0) {
      lines.add(line("Waiting", pending(zone)));
    }
    if (isRunning(zone)) {
      lines.add(line("Next", next(zone)));
    } else if (isAborted(zone)) {
      lines.add(
          line(
              "Next",
              Advice.command(
                  "correct or abandon the plan, then: holdfast rollout resume %s",
                  zone.getZone())));
    }
    return String.join("\n", lines);
  }

  private static void addEnd(RollOut rollOut, List<String> lines) {
    String reason =
        rollOut.getEndReason().isEmpty() ? "" : ": " + Drift.line(rollOut.getEndReason());
    lines.add(
        line(
            "Ended",
            "%s by %s%s"
                .formatted(
                    Times.print(rollOut.getEndedAt()), Drift.line(rollOut.getEndedBy()), reason)));
    if (rollOut.getPhase() == RollOutPhase.ROLL_OUT_PHASE_DONE) {
      lines.add(line("Changed", names(rollOut.getLiveCount())));
      return;
    }
    String generation =
        rollOut.getRestoredCount() == 0 ? "" : ", as generation " + rollOut.getRestoredGeneration();
    lines.add(line("Restored", names(rollOut.getRestoredCount()) + generation));
    if (rollOut.getLiveCount() > 0) {
      lines.add(
          line(
              "Still new",
              "%s, %s: %s%s"
                  .formatted(
                      names(rollOut.getLiveCount()),
                      FreezeText.NOT_RESTORED,
                      String.join(", ", rollOut.getNotRestoredList()),
                      rollOut.getLiveCount() > rollOut.getNotRestoredCount() ? ", ..." : "")));
      lines.add(
          " ".repeat(11)
              + "Remove the cause, and run 'holdfast rollout abort' before you resume. That command restores dead backends too.");
    }
  }

  private static String line(String label, String text) {
    return "%-10s %s".formatted(label + ":", text);
  }

  private static String answer(GateAnswer answer) {
    return "%s at %s: %s"
        .formatted(verdict(answer), Times.print(answer.getAskedAt()), answer.getText());
  }

  private static String verdict(GateAnswer answer) {
    return switch (answer.getVerdict()) {
      case GATE_VERDICT_PASSED -> "passed";
      case GATE_VERDICT_FAILED -> "failed";
      case GATE_VERDICT_UNCLEAR, GATE_VERDICT_UNSPECIFIED, UNRECOGNIZED -> "unclear";
    };
  }

  static String pending(ZoneRollOut zone) {
    int more = zone.getPendingPlansCount() - PLANS_LISTED;
    return zone.getPendingPlansList().stream()
            .limit(PLANS_LISTED)
            .map(plan ->
                "plan %d at %s%s"
                    .formatted(
                        plan.getGeneration(),
                        names(plan.getEndpointCount()),
                        commit(plan.getFiles())))
            .collect(Collectors.joining(", "))
        + (more > 0 ? ", and %d more".formatted(more) : "");
  }

  private static String commit(PlanFiles files) {
    return VersionMessages.checkout(Field.FROM_NODE, files.getCheckout()).isOrdered()
        ? " (%s)".formatted(SourceText.of(files))
        : "";
  }

  /// Plans may count the same name twice, so the total is cut to the size of the zone.
  private static String bar(ZoneRollOut zone) {
    RollOut rollOut = zone.getRollout();
    long live = rollOut.getLiveCount();
    long pending =
        zone.getPendingPlansList().stream().mapToLong(PendingPlan::getEndpointCount).sum();
    long total = Math.max(live, Math.min(live + pending, rollOut.getZoneEndpointCount()));
    int filled = (int) Math.ceilDiv(live * BAR_WIDTH, Math.max(1, total));
    return "[%s%s] %d of %s"
        .formatted("#".repeat(filled), "-".repeat(BAR_WIDTH - filled), live, names(total));
  }

  private static String next(ZoneRollOut zone) {
    long seconds = zone.getRollout().getDueAt().getSeconds() - zone.getReadAt().getSeconds();
    boolean needsApproval = zone.getPolicy().getGate() == GateKind.GATE_KIND_APPROVAL;
    if (seconds > 0) {
      return "the stage can %s in %s"
          .formatted(
              needsApproval ? "be approved" : "pass", Durations.print(Duration.ofSeconds(seconds)));
    }
    return needsApproval
        ? Advice.command("holdfast rollout approve %s", zone.getZone())
        : "the stage passes when an enactor finds that the gate does";
  }

  /// One line for a rollout that is followed.
  static String progress(ZoneRollOut zone) {
    if (!isRunning(zone)) {
      return "Waiting for an enactor to begin with %s; 'holdfast drift' shows what holds it up."
          .formatted(pending(zone));
    }
    RollOut rollOut = zone.getRollout();
    return "Stage %d of %d %s; %s%s"
        .formatted(
            rollOut.getStage(),
            zone.getPolicy().getStagePercentsCount(),
            bar(zone),
            rollOut.hasAnswer() ? "gate " + verdict(rollOut.getAnswer()) + "; " : "",
            next(zone));
  }
}
