package dev.holdfast.chaos.region;

import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The order in which the backends of a pool fail and return, so that each answer shows its
/// position in that order.
///
/// All work in state 0. From then on one or two neighbours are down: 0; 0 and 1; 1; 1 and 2; 2 and
/// so on. One backend changes with each state, and no state resembles another of the last
/// [#PERIOD].
final class PoolStates {

  /// The backends of a pool.
  static final int BACKENDS = 5;

  /// After so many states the same backends are down again.
  static final int PERIOD = 2 * BACKENDS;

  private PoolStates() {}

  static Set<Integer> all() {
    return IntStream.range(0, BACKENDS).boxed().collect(Collectors.toSet());
  }

  /// The backends that are down.
  static Set<Integer> down(long state) {
    int last = (int) (state / 2 % BACKENDS);
    if (state == 0) {
      return Set.of();
    }
    return state % 2 == 1 ? Set.of(last) : Set.of(Math.floorMod(last - 1, BACKENDS), last);
  }

  /// The backend that fails or returns when this state begins.
  static int changed(long state) {
    int last = (int) (state / 2 % BACKENDS);
    return fails(state) ? last : Math.floorMod(last - 1, BACKENDS);
  }

  /// Whether that backend fails.
  static boolean fails(long state) {
    return state == 1 || state % 2 == 0;
  }

  /// The newest state up to `current` in which exactly these backends are down; empty if there is
  /// none.
  static OptionalLong newest(Set<Integer> down, long current) {
    for (long state = current; state >= Math.max(0, current - PERIOD + 1); state--) {
      if (down(state).equals(down)) {
        return OptionalLong.of(state);
      }
    }
    return down.isEmpty() ? OptionalLong.of(0) : OptionalLong.empty();
  }
}
