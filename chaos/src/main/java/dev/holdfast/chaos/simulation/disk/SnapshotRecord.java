package dev.holdfast.chaos.simulation.disk;

/// A stored state.
///
/// @param index of the last log entry in it
/// @param term of that entry
/// @param bytes the state, as [dev.holdfast.replica.codec.StateWriter] writes it
public record SnapshotRecord(long index, long term, byte[] bytes) {}
