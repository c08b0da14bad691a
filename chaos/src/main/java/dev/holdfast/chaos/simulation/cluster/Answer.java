package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.OptionalInt;

/// A node's response to a [Call].
public sealed interface Answer {

  /// The request was applied, or refused by a rule.
  ///
  /// @param index of the log entry
  record Done(long index, Reply reply) implements Answer {}

  /// The result of a read.
  ///
  /// @param index of the log entry up to which the state is complete
  /// @param now the store's time at the node that has answered
  record Seen(long index, State state, Instant now) implements Answer {}

  /// This node does not lead; nothing changed.
  ///
  /// @param leader as far as this node knows it
  record NotHere(OptionalInt leader) implements Answer {}

  /// A node has too little memory for the request.
  record NoMemory() implements Answer {}

  /// The request may take effect or not.
  record Unknown() implements Answer {}
}
