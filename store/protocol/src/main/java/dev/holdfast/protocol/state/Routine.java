package dev.holdfast.protocol.state;

import dev.holdfast.format.Feature;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.source.VersionComparison;

/// What planners, enactors and the leader do thousands of times a day. In the audit log, it would
/// push out the real changes.
public final class Routine {
  private Routine() {}

  /// @param changed whether the command has changed the store
  public static boolean covers(State state, Command command, Outcome outcome, boolean changed) {
    return switch (command) {
      case Command.ReportOrphans _ ->
          !(outcome instanceof Outcome.OrphansReported it) || it.retired().isEmpty();
      case Command.Retire _ -> outcome instanceof Outcome.Retired it && it.names().isEmpty();
      case Command.Refresh refresh when !refresh.unusedChecks().isEmpty() -> true;
      case Command.JoinSource _ -> !changed && outcome.refusals().isEmpty();
      case Command.OfferVersions _ ->
          outcome instanceof Outcome.VersionsOffered it && it.chosen() == 0 && it.marked() == 0;
      case Command.SealPlan _ ->
          !outcome.refusals().isEmpty()
              && outcome.refusals().getFirst() instanceof Refusal.NotNewer it
              && it.standing() == VersionComparison.HEAD_MOVED;
      case Command.ChangeKeys(KeyChange.ByLeader _) -> outcome.equals(new Outcome.KeysChanged(""));
      case Command.ReportGate _ -> state.has(Feature.QUIET_ROLL_OUTS) && decidesNothing(outcome);
      case Command.EnactPlan _ ->
          state.has(Feature.QUIET_ROLL_OUTS) && !changed && isOutOfTurn(outcome);
      default ->
          outcome instanceof Outcome.BackendsReported(int upOrDown) && upOrDown == 0
              || outcome instanceof Outcome.PlannerReported
              || outcome instanceof Outcome.Refreshed && !changed;
    };
  }

  private static boolean decidesNothing(Outcome outcome) {
    return outcome instanceof Outcome.GateTried
        || outcome instanceof Outcome.RollOutMoved moved
            && !moved.hasPassed()
            && moved.phase() == RollOut.Phase.RUNNING
        || isOutOfTurn(outcome);
  }

  private static boolean isOutOfTurn(Outcome outcome) {
    return !outcome.refusals().isEmpty()
        && outcome.refusals().stream().allMatch(Routine::isOutOfTurn);
  }

  /// Whether a refusal only says that an enactor is too late with a verdict, or too early with a
  /// name.
  public static boolean isOutOfTurn(Refusal refusal) {
    return switch (refusal) {
      case Refusal.StaleVerdict _,
          Refusal.NoRunningRollOut _,
          Refusal.Unchecked _,
          Refusal.WaitsForParent _,
          Refusal.WouldHideWildcard _,
          Refusal.DeadAnswer _ ->
          true;
      case Refusal.GuardBroken broken -> broken.rule().equals(RollOutPolicy.RULE);
      default -> false;
    };
  }
}
