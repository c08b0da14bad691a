package dev.holdfast.plan;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds, for many endpoints, whether a newer plan names them.
///
/// The first endpoints are looked up in each plan: one endpoint often decides a cleanup. For all
/// endpoints that would cost the product of both. So after that each plan is read once; only plans
/// larger than all the endpoints in question together are still searched by name.
public final class Coverage {

  private final long endpoints;

  /// The newest plan that names an endpoint, of the plans read. Looked up, never iterated over.
  private final Map<DomainName, Long> newest = new HashMap<>();

  private final List<Plan.Sealed> searched;
  private long lookups;
  private boolean gathered;

  /// @param questioned the plans whose endpoints may be asked about
  public Coverage(Plans plans, Collection<? extends Plan> questioned) {
    this(plans, questioned.stream().mapToLong(Coverage::endpoints).sum());
  }

  /// @param endpoints about how many may be asked about
  public Coverage(Plans plans, long endpoints) {
    this.searched = new ArrayList<>(plans.sealedNewestFirst());
    this.endpoints = endpoints;
  }

  /// Whether some sealed plan newer than `generation` says what `owner` should hold.
  public boolean coveredAfter(long generation, DomainName owner) {
    lookups += searched.size();
    if (lookups > endpoints && !gathered) {
      gather();
    }
    for (Plan.Sealed plan : searched) {
      if (plan.generation() > generation && plan.contents().covers(owner)) {
        return true;
      }
    }
    return gathered && newest.getOrDefault(owner, 0L) > generation;
  }

  private void gather() {
    gathered = true;
    for (Plan.Sealed plan : searched.reversed()) {
      if (endpoints(plan) <= endpoints) {
        plan.contents().endpoints().forEach((owner, _) -> newest.put(owner, plan.generation()));
      }
    }
    searched.removeIf(plan -> endpoints(plan) <= endpoints);
  }

  private static long endpoints(Plan plan) {
    return plan instanceof Plan.Sealed sealed ? sealed.contents().endpoints().size() : 0;
  }
}
