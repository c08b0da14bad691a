package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.State;
import java.time.Instant;

/// The way in which a simulated agent reaches the store, with or without a cluster in between.
public interface StoreCalls {

  /// A linearizable read.
  State read();

  /// Like [#read], with the clock advanced to the store's time, as a node does for a preview.
  default State readAtStoreTime() {
    return read().at(now());
  }

  /// Applies a command; a rule may refuse it.
  Reply call(Command command, String reason);

  /// The right time of day.
  Instant now();
}
