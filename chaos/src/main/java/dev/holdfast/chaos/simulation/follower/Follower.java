package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.Zones;
import java.util.Map;

/// One follower of the product, with the calls that bring it to a state and read it.
interface Follower {

  /// Moves to `state`, and returns all that a reader could learn from the follower.
  ///
  /// @param other the zones on the other side of the sampled step. A follower that answers only
  ///   questions is asked about those too, because it may have kept what the step has removed
  Map<?, ?> read(State state, Zones other);
}
