package dev.holdfast.plan;

import org.pcollections.TreePSet;

/// Totals of all plans, so that checking a limit costs nothing.
///
/// @param octets of open and sealed plans together: see [PlanContents#octets]
/// @param pendingAtomic the generations of the sealed plans that are [Atomicity#PENDING]
public record PlanTotals(
    int open, int sealed, int cleaned, long octets, TreePSet<Long> pendingAtomic) {

  static final PlanTotals NONE = new PlanTotals(0, 0, 0, 0, TreePSet.empty());

  PlanTotals with(Plan plan) {
    boolean isPending = plan instanceof Plan.Sealed && plan.is(Atomicity.PENDING);
    return counted(plan, 1, isPending ? pendingAtomic.plus(plan.generation()) : pendingAtomic);
  }

  PlanTotals without(Plan plan) {
    return counted(plan, -1, pendingAtomic.minus(plan.generation()));
  }

  private PlanTotals counted(Plan plan, int more, TreePSet<Long> pending) {
    long changed = octets + more * plan.octets();
    return switch (plan) {
      case Plan.Open _ -> new PlanTotals(open + more, sealed, cleaned, changed, pending);
      case Plan.Sealed _ -> new PlanTotals(open, sealed + more, cleaned, changed, pending);
      case Plan.Cleaned _ -> new PlanTotals(open, sealed, cleaned + more, changed, pending);
    };
  }
}
