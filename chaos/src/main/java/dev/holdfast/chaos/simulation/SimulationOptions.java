package dev.holdfast.chaos.simulation;

import java.time.Duration;
import java.util.Optional;

/// @param seeds the largest number
/// @param time the longest time
/// @param workers runs at a time
public record SimulationOptions(long firstSeed, long seeds, Optional<Duration> time, int workers) {

  public SimulationOptions {
    if (seeds < 1 || workers < 1) {
      throw new IllegalArgumentException("there is at least 1 seed, and 1 run at a time");
    }
  }

  /// This many seeds from `first` on, on all CPUs.
  public static SimulationOptions of(long first, long seeds) {
    return new SimulationOptions(
        first, seeds, Optional.empty(), Runtime.getRuntime().availableProcessors());
  }

  public SimulationOptions within(Duration limit) {
    return new SimulationOptions(firstSeed, seeds, Optional.of(limit), workers);
  }
}
