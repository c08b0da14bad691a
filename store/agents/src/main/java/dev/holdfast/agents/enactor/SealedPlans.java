package dev.holdfast.agents.enactor;

import dev.holdfast.v1.CleanUpResponse;
import java.util.List;

/// The operations of the store that a pass uses. Every method but the first and the last throws
/// [PlanGoneException] if clean-up has deleted the plan's contents.
public interface SealedPlans {

  /// The generations of the plans that are sealed now, newest first.
  List<Long> newestFirst();

  /// Whether a plan that [#newestFirst] has listed was made because the health of backends changed.
  boolean isFailOver(long generation);

  /// One page of the endpoints that wait for the plan, in canonical order: each has something
  /// older, or nothing.
  ///
  /// @param token from the page before; empty for the first one
  Waiting waiting(long generation, String token);

  /// @param next the token of the next page; empty if this is the last one
  record Waiting(List<String> endpoints, String next) {}

  /// Whether the plan is known to be live at this endpoint. It may be so and not be known yet.
  default boolean isLive(long generation, String endpoint) {
    return false;
  }

  /// Those of `endpoints` at which enacting the plan would change something now: it is not live
  /// there, and no rule refuses it.
  Due due(long generation, List<String> endpoints);

  /// Whether clean-up may find something to do: more sealed plans than it is to keep, or an open
  /// one that somebody may have given up.
  boolean mayNeedCleanUp(int keepNewest);

  /// What is due, and when.
  ///
  /// @param revision of the store for which this is true
  record Due(List<String> endpoints, long revision) {}

  /// Enacts the plan at each of these endpoints on its own. Refused as a whole where they are too
  /// many of their zone's.
  EnactmentOutcome enact(long generation, List<String> endpoints);

  /// Enacts the plan at all of these endpoints or at none.
  ///
  /// @param endpoints those that wait for the plan and that no newer plan names
  EnactmentOutcome enactTogether(long generation, List<String> endpoints);

  CleanUpResponse cleanUp(int keepNewest);
}
