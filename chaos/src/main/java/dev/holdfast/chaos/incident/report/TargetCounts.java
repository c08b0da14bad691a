package dev.holdfast.chaos.incident.report;

/// Counts of an external DNS server that Holdfast's enactors write to.
///
/// @param lateUpdates updates that A had been paused with
/// @param refused of those, by the server
/// @param liveGeneration at the regional endpoint, at the end
/// @param newestGeneration of all sealed plans at the end
public record TargetCounts(
    long lateUpdates, long refused, long liveGeneration, long newestGeneration) {}
