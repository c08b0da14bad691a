package dev.holdfast.agents.planner;

import dev.holdfast.drift.Drift;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;

/// What the [Reconciler] has decided about one name.
///
/// @param drift why the name differs from its desired state even after the action has taken effect
record ReconcileResult(Action action, Optional<Drift> drift) {

  static final ReconcileResult AS_WANTED = of(new Action.None());

  /// What the planner has to do.
  sealed interface Action {

    record None() implements Action {}

    /// The planner may not plan in the name's zone. It compares the name once it may.
    record Defer() implements Action {}

    /// A sealed plan has the right contents, or is left alone for the time being.
    ///
    /// @param isOwn whether this planner has made it
    record Await(long generation, boolean isOwn) implements Action {}

    /// @param countingZone the apex of the name's zone, if that zone judges plans as a whole
    /// @param overtakenAtomic the atomic plans that wait at the name, and that the store abandons
    ///   when the proposal goes live
    record Propose(
        Command.Desired desired, Optional<DomainName> countingZone, List<Long> overtakenAtomic)
        implements Action {}

    /// The name has left the files, and this plan would still change it.
    record Withdraw(long generation) implements Action {}

    /// The name is in the file of an outer zone, and the store has a zone at `apex` that answers
    /// for it.
    record SeparateZones(DomainName apex) implements Action {}
  }

  static ReconcileResult of(Action action) {
    return new ReconcileResult(action, Optional.empty());
  }

  static ReconcileResult leave(Drift.Cause cause, String detail) {
    return AS_WANTED.because(cause, detail);
  }

  ReconcileResult because(Drift.Cause cause, String detail) {
    return new ReconcileResult(action, Optional.of(new Drift(cause, detail)));
  }

  boolean proposes() {
    return action instanceof Action.Propose;
  }

  /// Whether the planner itself has something to do.
  boolean needsWork() {
    return !(action instanceof Action.None
        || action instanceof Action.Await
        || action instanceof Action.Defer);
  }

  /// Whether the name may differ from the files, with no plan or manual change that accounts for
  /// it.
  boolean leavesUnplanned() {
    return switch (action) {
      case Action.Propose _, Action.Defer _, Action.SeparateZones _ -> true;
      case Action.Await _, Action.Withdraw _ -> false;
      case Action.None _ ->
          drift.filter(it -> it.cause() != Drift.Cause.CHANGED_BY_HAND).isPresent();
    };
  }

  /// Whether the name is in its desired state, so that only a change gives a reason to compare it
  /// again.
  boolean isSettled() {
    return action instanceof Action.None && drift.isEmpty();
  }

  /// Whether the name waits for a plan, or for the store to accept one. The plan of a planner with
  /// newer files counts too, because those files may have become the same as these.
  boolean isWaiting() {
    return !(action instanceof Action.None)
        || drift
            .filter(it ->
                it.cause() == Drift.Cause.NOT_PROPOSED || it.cause() == Drift.Cause.NEWER_FILES)
            .isPresent();
  }
}
