package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.source.VersionComparison;
import java.util.List;
import java.util.Set;

/// The revision counts changes; a refusal changes nothing; every command is in the audit log once,
/// refused ones included. Only the routine of planners and enactors, and refreshes that change
/// nothing, are not.
final class AuditComplete implements Promise {

  private static final Set<String> OF_KNOWN_IDS =
      Set.of(Rule.REQUEST_ID_REUSED, Rule.REQUEST_FORGOTTEN);

  private final Tally tally;

  AuditComplete(Tally tally) {
    this.tally = tally;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    State after = step.state();
    if (step.reply().repeat()) {
      if (after.revision() != before.revision() || after.audit() != before.audit()) {
        throw broken("a repeated request of %s changed something", request);
      }
      return;
    }
    boolean refused = step.reply().outcome() instanceof Outcome.Refused;
    long more = after.revision() - before.revision();
    if (more < 0 || more > 1 || (refused && more != 0)) {
      throw broken("the revision moved by %d at a request of %%s".formatted(more), request);
    }
    if (refused && (before.zones() != after.zones() || before.plans() != after.plans())) {
      throw broken("a refused request of %s changed something", request);
    }
    if (more == 0 && before.zones() != after.zones()) {
      throw broken("a request of %s changed a zone without a revision", request);
    }
    if (step.reply().revision() != after.revision()) {
      throw broken("the reply to a request of %s has another revision", request);
    }
    if (!tally.exempts(CoverageGoal.UNAUDITED_REPEAT, isOfKnownId(step))
        && !tally.exempts(CoverageGoal.UNAUDITED_REPORT, isRoutine(step.reply().outcome()))
        && !tally.exempts(CoverageGoal.UNAUDITED_OFFER, isRoutineOfSources(before, step))
        && !tally.exempts(
            CoverageGoal.UNAUDITED_WAIT, waitsForRollOut(request, step.reply().outcome(), more))) {
      judgeEntry(before, request, after, refused);
    }
  }

  private static boolean isRoutine(Outcome outcome) {
    return outcome instanceof Outcome.PlannerReported
        || outcome instanceof Outcome.BackendsReported(int changed) && changed == 0
        || outcome instanceof Outcome.Refreshed it && it.changed() == 0 && it.expired().isEmpty();
  }

  /// A planner joins its source again, loses the race for a head, or offers a version that neither
  /// goes back nor takes a name from the files.
  private static boolean isRoutineOfSources(State before, Step step) {
    Outcome outcome = step.reply().outcome();
    return outcome instanceof Outcome.SourceJoined
            && before.sources().equals(step.state().sources())
        || outcome instanceof Outcome.VersionsOffered offered
            && offered.chosen() == 0
            && offered.marked() == 0
        || outcome.refusals().stream()
            .anyMatch(it ->
                it instanceof Refusal.NotNewer late
                    && late.standing() == VersionComparison.HEAD_MOVED);
  }

  /// An enactor is kept waiting by a stage or by a first health check, or reports a result that
  /// decides nothing.
  private static boolean waitsForRollOut(Request request, Outcome outcome, long revisions) {
    List<Refusal> refusals = outcome.refusals();
    if (request.command() instanceof Command.ReportGate) {
      return outcome instanceof Outcome.RollOutMoved moved
          ? moved.phase() == RollOut.Phase.RUNNING && !moved.hasPassed()
          : refusals.stream()
              .allMatch(it ->
                  it instanceof Refusal.StaleVerdict || it instanceof Refusal.NoRunningRollOut);
    }
    return request.command() instanceof Command.EnactPlan
        && revisions == 0
        && !refusals.isEmpty()
        && refusals.stream()
            .allMatch(
                it -> it.rule().equals(RollOutPolicy.RULE) || it instanceof Refusal.Unchecked);
  }

  /// Whether it was refused because a request with the same id is in the audit log already.
  private static boolean isOfKnownId(Step step) {
    return step.reply().outcome() instanceof Outcome.Refused refused
        && OF_KNOWN_IDS.contains(refused.refusals().getFirst().rule());
  }

  private static void judgeEntry(State before, Request request, State after, boolean refused) {
    if (after.audit().last() != before.audit().last() + 1) {
      throw broken("a request of %s is not in the audit log", request);
    }
    AuditEntry entry = after.audit().entries().get(after.audit().last());
    if (!entry.caller().equals(request.caller())
        || !entry.command().equals(request.command().getClass().getSimpleName())
        || entry.accepted() == refused) {
      throw broken("the record of a request of %s is of something else", request);
    }
  }

  private static BreachException broken(String what, Request request) {
    return new BreachException(
        "on the record",
        what.formatted(request.caller()) + ": " + request.command().getClass().getSimpleName());
  }
}
