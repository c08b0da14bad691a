package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.replica.clock.WallTime;
import dev.holdfast.replica.storage.FolderState;

/// A message between nodes, with the sender's own data.
///
/// @param epoch how often the sender had lost its disk; earlier votes and acknowledgements do not
///   count
/// @param clock the sender's clock
/// @param folder the sender's folder state
record Envelope(
    int from, int epoch, WallTime clock, long sentNanos, FolderState folder, Message message) {}
