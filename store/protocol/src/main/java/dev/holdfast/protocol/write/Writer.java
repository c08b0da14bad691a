package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.AllowedNetworks;
import dev.holdfast.guard.Families;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.State;
import java.util.Set;

/// Who makes contents live. The fence and operators' freezes hold for every writer, and [#rules] is
/// the table of the rules that differ.
public sealed interface Writer {

  /// The enactment of a plan.
  sealed interface OfPlan extends Writer {
    Plan.Sealed plan();

    PlanOrigin origin();
  }

  /// A planner's plan.
  ///
  /// @param planned the provenance that all its endpoints share
  record PlannerPlan(Plan.Sealed plan, PlanOrigin origin, Provenance.Planned planned)
      implements OfPlan {}

  /// A plan that a person or another program has submitted.
  record ManualPlan(Plan.Sealed plan, PlanOrigin origin) implements OfPlan {}

  /// The import of a zone file, which replaces all signatures of the zone.
  ///
  /// @param isSigned whether the file brings signatures that were made elsewhere
  record Import(boolean isSigned) implements Writer {}

  /// A put, a deletion, a transaction, or the apex of a new zone.
  record Direct() implements Writer {}

  /// The deletion of orphans. [RetirementLimit] has its budget.
  record Retiring() implements Writer {}

  /// The deletion of new names that a revert has removed from the files. A wildcard answers for
  /// them again, so it needs no permission.
  record Revert() implements Writer {}

  /// A rollback. It only restores contents that the guards have let through before.
  record RollBack() implements Writer {}

  /// The abort of a rollout. A failing gate can cause it, so nobody may be there to grant an
  /// override.
  ///
  /// @param keepsWorkingAnswers whether it leaves the names at which it would restore dead backends
  record Abort(boolean keepsWorkingAnswers) implements Writer {}

  /// The nodes, when answers follow the facts.
  record Refresh() implements Writer {}

  /// The nodes, when they keep the records of DNSSEC valid.
  record Signer() implements Writer {}

  /// A rollback before format 8. Only `OldRollBacks` uses it.
  record OldRollBack() implements Writer {}

  /// A drain at the names of release 0.2.0. Only `DrainedNames` uses it.
  record OldDrain() implements Writer {}

  static OfPlan of(Plan.Sealed plan) {
    PlanOrigin origin = plan.origin();
    return origin.isPlanner()
        ? new PlannerPlan(plan, origin, new Provenance.Planned(origin.files()))
        : new ManualPlan(plan, origin);
  }

  default Row rules() {
    return switch (this) {
      case PlannerPlan _ -> new Row(Counted.YES, Staged.YES, Guarded.FULLY, ByHand.NO);
      case ManualPlan _ -> new Row(Counted.YES, Staged.YES, Guarded.FULLY, ByHand.YES);
      case Import _ -> new Row(Counted.YES, Staged.YES, Guarded.FULLY, ByHand.YES);
      case Direct _ -> new Row(Counted.YES, Staged.NO, Guarded.FULLY, ByHand.YES);
      case Retiring _ -> new Row(Counted.NO, Staged.NO, Guarded.FULLY, ByHand.NO);
      case RollBack _ ->
          new Row(Counted.NO, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.WITH_REJECTED);
      case Abort _, Revert _ -> new Row(Counted.NO, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.NO);
      case Refresh _ -> new Row(Counted.AS_FAIL_OVER, Staged.NO, Guarded.AS_ANSWER, ByHand.NO);
      case Signer _ -> new Row(Counted.NO, Staged.NO, Guarded.FULLY, ByHand.NO);
      case OldRollBack _ ->
          new Row(Counted.NO, Staged.NO, Guarded.EXCEPT_REMOVALS, ByHand.WHOLE_NAME);
      case OldDrain _ -> new Row(Counted.AS_FAIL_OVER, Staged.NO, Guarded.FULLY, ByHand.NO);
    };
  }

  /// Whether the writer restores what was wanted before.
  default boolean undoes() {
    return this instanceof RollBack
        || this instanceof OldRollBack
        || this instanceof Abort
        || this instanceof Revert;
  }

  /// Whether the writer may change a name that a rollback has frozen.
  default boolean repairs() {
    return (undoes() && !(this instanceof Revert)) || this instanceof Direct;
  }

  /// The rules for one writer.
  record Row(Counted counted, Staged staged, Guarded guarded, ByHand byHand) {}

  /// Whether `max-endpoints-changed` and its budget count the changes.
  enum Counted {
    /// They count, except for the failovers of a health plan that [ChangeKind] has verified.
    YES,
    /// They do not count, and the guards on removals judge them as failovers.
    AS_FAIL_OVER,
    NO
  }

  /// Whether counted changes wait for the stages of a rollout, and are undone by its abort.
  enum Staged {
    YES,
    NO
  }

  /// Which guards on single endpoints can refuse the changes.
  enum Guarded {
    FULLY,
    /// All guards except `max-removal`, `velocity` and `keep-variants`.
    EXCEPT_REMOVALS,
    /// `never-empty`, `families` and `allowed-networks`. [RemovalLimit] applies those on removals.
    AS_ANSWER,
    ONLY_NEVER_EMPTY;

    boolean isBy(String rule, State state) {
      return switch (this) {
        case FULLY -> true;
        case EXCEPT_REMOVALS ->
            !state.has(Feature.EXEMPT_REMOVALS)
                || !(Guards.OF_REMOVALS.contains(rule) || rule.equals(Guards.KEEP_VARIANTS));
        case AS_ANSWER ->
            Set.of(NeverEmpty.RULE, Families.RULE, AllowedNetworks.RULE).contains(rule);
        case ONLY_NEVER_EMPTY -> rule.equals(NeverEmpty.RULE);
      };
    }
  }

  /// Whether the changes are marked as made manually, so that planners leave them in force.
  enum ByHand {
    /// The record sets that change are marked.
    YES,
    /// The mark also covers the record sets that a waiting plan would have changed.
    WHOLE_NAME,
    /// The mark also covers the record sets at which the files want a rejected value.
    WITH_REJECTED,
    NO
  }
}
