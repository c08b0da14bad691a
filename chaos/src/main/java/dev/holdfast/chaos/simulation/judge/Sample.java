package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/// Selects the steps of a run for a check that costs far more than a command.
///
/// The more often a kind of step has occurred in a run, the less likely is its next selection, so
/// that frequent reports do not crowd out a rare rollback. The sample has its own random numbers,
/// so it does not change what a seed plays.
public final class Sample {

  private final int rarity;
  private final Map<Object, Integer> seen = new HashMap<>();

  /// @param rarity the first step of each kind is selected once in this many runs
  public Sample(int rarity) {
    this.rarity = rarity;
  }

  /// Whether the step that is applied to `before` at the time `stamp` is in the sample.
  public boolean includes(Object kind, State before, Instant stamp) {
    int occurrence = seen.merge(kind, 1, Integer::sum);
    var random = new SplittableRandom(31 * stamp.toEpochMilli() + before.revision());
    return random.nextInt(rarity * occurrence) == 0;
  }
}
