package dev.holdfast.chaos.simulation.disk;

/// One entry of the replicated log.
///
/// @param bytes a [dev.holdfast.replica.codec.LogEntry] in its stored form
public record LogRecord(long index, long term, byte[] bytes) {}
