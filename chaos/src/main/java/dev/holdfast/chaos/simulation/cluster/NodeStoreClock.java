package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.clock.WallTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A node's `StoreClock`, with production code. Each message carries the sender's clock, while in
/// production members query each other's clock every second.
final class NodeStoreClock {

  /// The longest age of a message whose clock still counts.
  private static final long TIMEOUT_NANOS = 1_000_000_000;

  private final Member member;
  private final MemberClocks clocks;
  private final StoreClock store;

  NodeStoreClock(Member member) {
    this.member = member;
    this.clocks =
        new MemberClocks(
            member.name(), member.clock()::now, member::nanos, member.cluster()::voters);
    this.store = new StoreClock(member.clock()::now, member::nanos, clocks, Duration.ZERO);
  }

  /// Another node's clock showed this when it sent a message.
  void read(int from, WallTime clock, long sentNanos) {
    long now = member.nanos();
    if (now - sentNanos <= TIMEOUT_NANOS) {
      clocks.read(Member.name(from), Optional.of(clock), sentNanos, now);
    }
    store.acceptCorrection();
  }

  WallTime own() {
    return clocks.own();
  }

  /// This node has applied an entry, after which the state's clock shows this.
  void reached(Instant stateClock) {
    store.reached(stateClock);
  }

  Instant now() {
    return store.now();
  }

  /// The stamp of a log entry that this node proposes.
  Instant stamp() {
    Instant stamp = store.stamp(() -> {});
    Cluster cluster = member.cluster();
    cluster.audience().stamped(member, stamp, cluster.timeline().now());
    return stamp;
  }
}
