package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.protocol.state.State;
import dev.holdfast.server.backend.DefinedPools;
import dev.holdfast.zone.Zones;
import java.util.Map;

/// The pools of each health check, from the cache of [DefinedPools].
final class PoolsOfChecks implements Follower {

  private final DefinedPools.Cache cache = new DefinedPools.Cache();

  @Override
  public Map<?, ?> read(State state, Zones other) {
    return cache.of(state.zones()).byCheck();
  }
}
