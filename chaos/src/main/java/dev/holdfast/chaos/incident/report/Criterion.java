package dev.holdfast.chaos.incident.report;

/// One condition of the replay and whether it was met.
///
/// @param sentence the result, with its figures
public record Criterion(boolean passed, String sentence) {}
