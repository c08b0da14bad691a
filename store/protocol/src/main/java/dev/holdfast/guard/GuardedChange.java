package dev.holdfast.guard;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.RecordSets;

/// One endpoint before and after a change, as guards see it.
///
/// @param settings the guards in force at the endpoint: its own, completed by those of its zone
/// @param live what it holds now
/// @param next what it would hold
/// @param reached the addresses reached through it now
/// @param reachable the addresses that would be reached through it after the change
/// @param lostLately addresses it lost within the window of `velocity`, before this change
public record GuardedChange(
    GuardSettings settings,
    RecordSets live,
    RecordSets next,
    ReachableAddresses reached,
    ReachableAddresses reachable,
    int lostLately) {

  /// Whether the only address of an endpoint is replaced. A guard on removals would forbid that
  /// altogether, because no part of a single address can be kept.
  public boolean replacesOnlyAddress() {
    return reached.size() == 1 && reachable.size() > 0;
  }
}
