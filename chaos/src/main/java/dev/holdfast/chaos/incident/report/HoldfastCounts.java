package dev.holdfast.chaos.incident.report;

import dev.holdfast.chaos.answer.Tally;

/// Counts of the Holdfast side.
///
/// @param tally of its nodes' DNS answers
/// @param lateWrites writes that A attempted with plans it had been paused with
/// @param lateWritesTaken of those, accepted
/// @param staleRefused of those, refused because a newer generation was live
/// @param cleanedRefused of those, refused because the plan had been cleaned up
/// @param heldPlansCleaned how many of the plans A was paused with were deleted by cleanup
/// @param liveGeneration the lowest live generation of all endpoints at the end
/// @param newestGeneration of all sealed plans at the end
public record HoldfastCounts(
    Tally tally,
    long lateWrites,
    long lateWritesTaken,
    long staleRefused,
    long cleanedRefused,
    long heldPlansCleaned,
    long liveGeneration,
    long newestGeneration) {}
