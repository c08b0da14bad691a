package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.replica.clock.WallTime;
import dev.holdfast.replica.storage.DirectoryState;

/// A message between nodes, with the sender's own data.
///
/// @param epoch how often the sender had lost its disk; earlier votes and acknowledgements do not
///   count
/// @param clock the sender's clock
/// @param directory the sender's directory state
record Envelope(
    int from,
    int epoch,
    WallTime clock,
    long sentNanos,
    DirectoryState directory,
    Message message) {}
