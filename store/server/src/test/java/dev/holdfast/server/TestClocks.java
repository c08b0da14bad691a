package dev.holdfast.server;

import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.clock.StoreClock;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.LongSupplier;

/// Clocks for tests that run no Raft.
public final class TestClocks {

  private TestClocks() {}

  /// The clock of a store that has only one node.
  public static StoreClock alone(String node, InstantSource wall, LongSupplier nanos) {
    return new StoreClock(wall, nanos, new MemberClocks(node, wall, nanos, () -> Set.of(node)));
  }
}
