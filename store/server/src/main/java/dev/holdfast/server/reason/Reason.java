package dev.holdfast.server.reason;

import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One reason why a name is not in its desired state, or would not reach a new one.
///
/// A name can have several. After a rollback, for example, it is [Rejected] and [Frozen], and a
/// corrected plan adds a [WaitingPlan].
public sealed interface Reason {

  /// Rollbacks have rejected these values, so no plan brings them. A rejection outlasts its plan.
  record Rejected(List<Rejection> rejections) implements Reason {}

  /// A rollback keeps the name from the files of its source, but has rejected no value. That is so
  /// if a release before 0.4.0 made the rollback, or if it undid a manual change.
  ///
  /// @param by the rollback, if the history of the name still has it
  record RolledBack(Provenance.ByHand edit, Instant since, Optional<Change> by) implements Reason {}

  /// No zone holds the name.
  record NoZone() implements Reason {}

  record Frozen(Freeze freeze) implements Reason {}

  /// The zone holds its plans until somebody resumes.
  record RollOutAborted(Zone zone, RollOut rollOut) implements Reason {}

  /// Plans go live in the zone stage by stage.
  record RollOutRunning(Zone zone, RollOut rollOut) implements Reason {}

  /// The newest plan at the name, which enactors write there, would change it.
  ///
  /// @param listedAs the name as the plan lists it, which may be one side of a zone cut
  /// @param after what the name would want then; only [Reasons#examine] finds it
  record WaitingPlan(Plan.Sealed plan, DomainName listedAs, Optional<Wanted> after)
      implements Reason {}

  /// A plan from files would change the name, but a newer plan of a person is enacted there
  /// instead.
  record CoveredPlan(long plan, long newer) implements Reason {}

  /// A dry run of a waiting plan was refused.
  ///
  /// @param ofName all refusals of the name, each of which is a reason
  record Refused(long plan, Refusal refusal, List<Refusal> ofName) implements Reason {}

  /// @param types those of the marked record sets that no rollback accounts for
  record ChangedManually(Provenance.ByHand edit, List<RecordType> types) implements Reason {}

  /// A planner leaves the name as it is, although its files ask for something else.
  ///
  /// @param planner its key
  /// @param isInRole whether the planner may plan there
  record Reported(String planner, Drift drift, Instant since, boolean isSilent, boolean isInRole)
      implements Reason {}

  /// A planner cannot read the files of a whole zone.
  record BrokenFile(DomainName zone, Reported report) implements Reason {}

  /// The name is live, but has left the files.
  ///
  /// @param source empty if a planner of an earlier release lists the name
  /// @param planner the key of that planner, or else empty
  /// @param fate absent if nobody has tried the retirement
  record LeftFiles(String source, String planner, Instant since, Optional<OrphanScan.Fate> fate)
      implements Reason {}

  /// A freeze or a guard keeps the answer from following health checks and drains.
  record HeldAnswer(NameCondition condition) implements Reason {

    public static Optional<HeldAnswer> of(NameCondition condition) {
      return switch (condition.obstacle()) {
        case FROZEN, GUARD -> Optional.of(new HeldAnswer(condition));
        case NONE, REFRESH_DUE, POLICY, LAST_VALUE, NO_DEFINITION -> Optional.empty();
      };
    }

    public boolean isFrozen() {
      return condition.obstacle() == NameCondition.Obstacle.FROZEN;
    }
  }

  /// What a reason means for a plan that waits at its name.
  enum Hold {
    /// The plan cannot go live there, and no dry run is needed to know that.
    STOPS,
    /// A rollout decides when the plan goes live, unless another rule refuses it too.
    PACES,
    NONE
  }

  /// @param listedAs the name as the plan lists it, which may be one side of a zone cut
  /// @param format whose rules apply
  default Hold holdOn(Plan.Sealed plan, DomainName listedAs, NameState name, int format) {
    return switch (this) {
      case Rejected(var rejections) ->
          PlanEdits.awaited(plan, new NameState(listedAs, name.zone(), name.endpoint()), format)
                  .values()
                  .stream()
                  .anyMatch(value -> rejections.stream().anyMatch(it -> it.isIn(value)))
              ? Hold.STOPS
              : Hold.NONE;
      case NoZone _, Frozen _ -> Hold.STOPS;
      case RollOutAborted _, RollOutRunning _ -> plan.isOfHealth() ? Hold.NONE : Hold.PACES;
      case Refused it -> it.plan() == plan.generation() ? Hold.STOPS : Hold.NONE;
      case RolledBack _,
          WaitingPlan _,
          CoveredPlan _,
          ChangedManually _,
          Reported _,
          BrokenFile _,
          LeftFiles _,
          HeldAnswer _ ->
          Hold.NONE;
    };
  }

  /// Whether this reason, at a name of a source, explains why `source list` does not show the head
  /// of that source as fully applied.
  default boolean holdsHead() {
    return switch (this) {
      case Rejected _, RolledBack _, WaitingPlan _, CoveredPlan _, Refused _, BrokenFile _ -> true;
      case Reported it ->
          switch (it.drift().cause()) {
            case NEWER_FILES, FILE_ERROR, NOT_PROPOSED -> true;
            case CHANGED_BY_HAND, HEALTH_UNKNOWN, REMOVAL_LIMITED, LOOKUP_FAILED -> false;
          };
      // These hold a head only through a waiting plan, which is a reason of its own.
      case NoZone _, Frozen _, RollOutAborted _, RollOutRunning _ -> false;
      case ChangedManually _, LeftFiles _, HeldAnswer _ -> false;
    };
  }

  /// The reason as the API and the metrics name it.
  default DriftCause cause() {
    return switch (this) {
      case Rejected _, RolledBack _ -> DriftCause.DRIFT_CAUSE_ROLLED_BACK;
      case NoZone _ -> DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE;
      case Frozen _ -> DriftCause.DRIFT_CAUSE_FROZEN;
      case RollOutAborted _ -> DriftCause.DRIFT_CAUSE_ROLLOUT_ABORTED;
      case RollOutRunning _ -> DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE;
      case WaitingPlan _, CoveredPlan _ -> DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
      case Refused it -> causeOf(it.refusal());
      case ChangedManually _ -> DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND;
      case Reported it -> PlannerMessages.message(it.drift().cause());
      case BrokenFile it -> it.report().cause();
      case LeftFiles it ->
          it.fate()
                  .filter(fate ->
                      fate instanceof OrphanScan.Fate.Due || fate instanceof OrphanScan.Fate.Waits)
                  .isPresent()
              ? DriftCause.DRIFT_CAUSE_RETIRING
              : DriftCause.DRIFT_CAUSE_NOT_IN_FILES;
      case HeldAnswer it ->
          it.isFrozen() ? DriftCause.DRIFT_CAUSE_FROZEN : DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED;
    };
  }

  /// A rule without a cause of its own counts as a guard.
  private static DriftCause causeOf(Refusal refusal) {
    return switch (refusal) {
      case Refusal.Frozen _ -> DriftCause.DRIFT_CAUSE_FROZEN;
      case Refusal.Rejected _ -> DriftCause.DRIFT_CAUSE_ROLLED_BACK;
      case Refusal.Unchecked _ -> DriftCause.DRIFT_CAUSE_HEALTH_UNKNOWN;
      case Refusal.DeadAnswer _ -> DriftCause.DRIFT_CAUSE_DEAD_ANSWER;
      case Refusal _ ->
          switch (refusal.rule()) {
            case Rule.NAME_ORDER -> DriftCause.DRIFT_CAUSE_NAME_ORDER;
            case Rule.ATOMIC_PLAN -> DriftCause.DRIFT_CAUSE_ATOMIC_PLAN;
            case RollOutPolicy.RULE -> DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE;
            default -> DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD;
          };
    };
  }
}
