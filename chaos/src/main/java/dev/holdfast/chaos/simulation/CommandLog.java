package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.judge.CommandListener;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Logs each applied command in the form of the audit log, and counts the results.
final class CommandLog implements CommandListener {

  private static final Set<String> LIMITS =
      Stream.of(Limit.values()).map(Limit::rule).collect(Collectors.toUnmodifiableSet());

  private final EventLog eventLog;
  private final Tally tally;

  CommandLog(EventLog eventLog, Tally tally) {
    this.eventLog = eventLog;
    this.tally = tally;
  }

  @Override
  public void carriedOut(State before, Request request, Step step) {
    if (step.reply().repeat()) {
      tally.count(CoverageGoal.REQUEST_REPEATED);
      eventLog.log(request.caller(), () -> "asks again, and gets the same answer");
      return;
    }
    Outcome outcome = step.reply().outcome();
    List<Refusal> refusals = outcome.refusals();
    tally.count(
        outcome instanceof Outcome.Refused
            ? CoverageGoal.COMMAND_REFUSED
            : CoverageGoal.COMMAND_ACCEPTED);
    refusals.forEach(this::count);
    count(outcome);
    if (step.state().overrides() != before.overrides()) {
      countOverride(outcome);
    }
    eventLog.log(request.caller(), () -> words(step, request, refusals));
  }

  private void count(Refusal refusal) {
    if (refusal.rule().equals(MaxEndpointsChanged.RULE)) {
      tally.count(CoverageGoal.ZONE_GUARD_REFUSED);
    }
    if (refusal.rule().equals(Rule.STALE_GENERATION)) {
      tally.count(CoverageGoal.LATE_WRITE_REFUSED);
    } else if (refusal.rule().equals(Rule.FROZEN)) {
      tally.count(CoverageGoal.FREEZE_HELD);
    } else if (refusal.rule().equals(RollOutPolicy.RULE)) {
      tally.count(CoverageGoal.STAGE_REFUSED);
    } else if (LIMITS.contains(refusal.rule())) {
      tally.count(CoverageGoal.LIMIT_REACHED);
    } else if (Guards.LIFTABLE.contains(refusal.rule())) {
      tally.count(CoverageGoal.GUARD_REFUSED);
    }
  }

  private void count(Outcome outcome) {
    switch (outcome) {
      case Outcome.PlanSealed _ -> tally.count(CoverageGoal.PLAN_SEALED);
      case Outcome.PlanEnacted enacted when enacted.enacted() > 0 ->
          tally.count(CoverageGoal.PLAN_ENACTED);
      case Outcome.CleanedUp cleaned -> {
        tally.count(CoverageGoal.PLAN_CLEANED, cleaned.cleaned().size());
        tally.count(CoverageGoal.NAME_FORGOTTEN, Math.toIntExact(cleaned.forgotten()));
      }
      case Outcome.Drained _ -> tally.count(CoverageGoal.BACKEND_DRAINED);
      case Outcome.Refreshed refreshed ->
          tally.count(CoverageGoal.ANSWER_REFRESHED, refreshed.changed());
      case Outcome.RollOutMoved moved when moved.hasPassed() ->
          tally.count(CoverageGoal.STAGE_PASSED);
      case Outcome.RollOutMoved moved when moved.phase() == RollOut.Phase.ABORTED ->
          tally.count(CoverageGoal.ROLL_OUT_ABORTED);
      case Outcome.RolledBack _ -> tally.count(CoverageGoal.ROLLED_BACK);
      case Outcome.ZoneDeleted _ -> tally.count(CoverageGoal.ZONE_DELETED);
      case Outcome _ -> {}
    }
  }

  private void countOverride(Outcome outcome) {
    if (outcome instanceof Outcome.RecordSetsDeleted || outcome instanceof Outcome.ZoneDeleted) {
      tally.count(CoverageGoal.OVERRIDE_USED);
    }
  }

  private static String words(Step step, Request request, List<Refusal> refusals) {
    if (step.reply().outcome() instanceof Outcome.PlannerReported
        && request.command() instanceof Command.ReportPlanner report) {
      return "reports the drift %s, and as resolved %s"
          .formatted(report.drifts(), report.resolved());
    }
    if (step.reply().outcome() instanceof Outcome.BackendsReported
        || step.reply().outcome() instanceof Outcome.Refreshed) {
      return step.reply().result();
    }
    StringBuilder words = new StringBuilder(request.command().getClass().getSimpleName());
    step.state().audit().entries().get(step.state().audit().last()).subjects().stream()
        .findFirst()
        .ifPresent(subject -> words.append(" of ").append(subject));
    words.append(": ").append(step.reply().result());
    refusals.stream()
        .findFirst()
        .ifPresent(refusal -> words.append(" (").append(refusal.message()).append(')'));
    return words.toString();
  }
}
