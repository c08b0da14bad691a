package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.protocol.state.Request;

/// A call of a client to a node.
public sealed interface Call {

  /// Proposes a request for the log.
  record Submit(Request request) implements Call {}

  /// A linearizable read.
  record Read() implements Call {}

  /// Reads this node's own state.
  ///
  /// @param minRevision seen by the caller: a node that is behind it answers so
  record ReadLocal(long minRevision) implements Call {}
}
