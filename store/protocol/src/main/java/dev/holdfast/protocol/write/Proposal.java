package dev.holdfast.protocol.write;

import dev.holdfast.zone.EndpointUpdate;

/// The write of one endpoint, before it is judged.
///
/// @param holds `Holds(e, content)`: the endpoint wants this already. It then gets the new
///   generation and pools, but no entry in its history and no event
record Proposal(EndpointUpdate update, boolean holds, ChangeKind kind) {
  /// Whether it takes an earlier edit back.
  boolean isUndo() {
    return !holds && update.after().live().change().isUndo();
  }
}
