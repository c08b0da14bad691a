package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.single.RunContext;

/// The context of a run with repositories.
final class World extends RunContext<Situation> {
  private static final int FOLLOWERS_EVERY = 23;

  World(long seed, boolean isLogged) {
    super(
        new RunContext.Sampling<>(
            Situation.SNAPSHOT_COPY, Situation.FOLLOWERS_COMPARED, FOLLOWERS_EVERY),
        seed,
        isLogged);
  }
}
