package dev.holdfast.agents.enactor;

import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.PlanProgress;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The operations of the store that a pass uses. The methods that read or enact a plan's contents
/// throw [PlanGoneException] if cleanup has deleted them.
public interface SealedPlans {

  /// The generations of the plans that are sealed now, newest first.
  List<Long> newestFirst();

  /// Whether a plan that [#newestFirst] has listed was made because the health of backends changed.
  boolean isFailOver(long generation);

  /// Whether a plan that [#newestFirst] has listed goes live only as a whole.
  default PlanAtomicity atomicity(long generation) {
    return PlanAtomicity.PLAN_ATOMICITY_UNSPECIFIED;
  }

  /// One page of the endpoints that wait for the plan, in canonical order. An endpoint waits if an
  /// older generation is live there, or none.
  ///
  /// @param token the token from the previous page; empty for the first page
  Waiting waiting(long generation, String token);

  /// @param next the token of the next page; empty if this is the last one
  /// @param apexes those of `endpoints` that are the apex of a zone
  record Waiting(List<String> endpoints, String next, List<String> apexes) {}

  /// Whether the plan is known to be live at this endpoint. The answer may lag behind the store.
  default boolean isLive(long generation, String endpoint) {
    return false;
  }

  /// Those of `endpoints` at which enacting the plan would change something now: it is not live
  /// there, and no rule refuses it.
  Due due(long generation, List<String> endpoints);

  /// What a write could do at the endpoints that wait for the plan and for no newer one, without
  /// reading them.
  ///
  /// @param together whether they would be written in one step
  /// @param hasNewPlan ends a long search early, with an unknown result
  default Progress progress(long generation, boolean together, BooleanSupplier hasNewPlan) {
    return Progress.UNKNOWN;
  }

  /// @param newer the plans that wait at the other endpoints
  record Progress(PlanProgress kind, List<Long> newer) {
    static final Progress UNKNOWN = new Progress(PlanProgress.PLAN_PROGRESS_UNSPECIFIED, List.of());
  }

  /// Whether cleanup may find work: there are more than `keepNewest` sealed plans, or an open plan
  /// that may have been given up.
  boolean mayNeedCleanUp(int keepNewest);

  /// The result of [#due].
  ///
  /// @param revision the store's revision at which these endpoints were due
  /// @param waitsForChecks whether some other endpoints wait for their backends
  record Due(List<String> endpoints, long revision, boolean waitsForChecks) {
    public Due(List<String> endpoints, long revision) {
      this(endpoints, revision, false);
    }
  }

  /// Enacts the plan at each of these endpoints independently. The call is refused as a whole if it
  /// changes too many endpoints of one zone.
  EnactmentOutcome enact(long generation, List<String> endpoints);

  /// Enacts the plan at all of these endpoints or at none.
  ///
  /// @param endpoints those that wait for the plan and that no newer plan names
  EnactmentOutcome enactTogether(long generation, List<String> endpoints);

  CleanUpResponse cleanUp(int keepNewest);
}
