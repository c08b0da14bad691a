package dev.holdfast.agents.planner;

import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;

/// What the [Reconciler] has decided about one name.
///
/// @param drift why the name is not as wanted even after the action has taken effect
/// @param warnings about pools that have too few healthy addresses
record Verdict(Action action, Optional<Drift> drift, List<String> warnings) {

  static final Verdict AS_WANTED = of(new Action.None());

  /// What the planner has to do.
  sealed interface Action {

    record None() implements Action {}

    /// A sealed plan has the right contents, or is left alone for the time being.
    ///
    /// @param isOwn whether this planner has made it
    record Await(long generation, boolean isOwn) implements Action {}

    /// @param pools for the store to keep; none in a fail-over
    /// @param hasFailOver whether a plan of the files has a fail-over in it, which needs a plan of
    ///   its own if a guard holds this one back
    record Propose(Kind kind, RecordSets contents, Pools pools, boolean hasFailOver)
        implements Action {}

    /// The name needs a new plan, together with all other names of this plan, which a guard holds.
    record Replace(long generation) implements Action {}

    /// The name has left the files, and this plan would still change it.
    record Withdraw(long generation) implements Action {}

    /// The name is in the file of an outer zone, and the store has a zone at `apex` that answers
    /// for it.
    record SeparateZones(DomainName apex) implements Action {}
  }

  /// Names of different kinds go into different plans.
  enum Kind {
    FILES,
    /// Only addresses of pools change.
    HEALTH,
    /// A change by hand has overtaken a plan, and the rest of that plan is repeated.
    BESIDE_HAND_EDIT
  }

  static Verdict of(Action action) {
    return new Verdict(action, Optional.empty(), List.of());
  }

  static Verdict leave(Drift.Cause cause, String detail) {
    return AS_WANTED.because(cause, detail);
  }

  Verdict because(Drift.Cause cause, String detail) {
    return new Verdict(action, Optional.of(new Drift(cause, detail)), warnings);
  }

  Verdict with(List<String> poolWarnings) {
    return poolWarnings.isEmpty() ? this : new Verdict(action, drift, poolWarnings);
  }

  boolean proposes(Kind kind) {
    return action instanceof Action.Propose proposal && proposal.kind() == kind;
  }

  /// Whether the planner itself has something to do.
  boolean needsWork() {
    return !(action instanceof Action.None || action instanceof Action.Await);
  }

  /// Whether the name is as wanted, so that only a change gives a reason to compare it again.
  boolean isSettled() {
    return action instanceof Action.None && drift.isEmpty();
  }
}
