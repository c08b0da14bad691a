package dev.holdfast.replica.ratis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;

/// The time since this node last had contact with a leader, which limits how old its state can be.
///
/// The defect is that the time in `DivisionInfo.getRoleInfoProto` starts anew with every election,
/// even a failed one. This class therefore keeps the last contact that it has read. The node's
/// readiness check reads it twice a second, so after an election the age can be too high by that
/// interval.
///
/// A leader has contact as long as a majority answers it, so the age also grows at a leader that is
/// cut off.
public final class LeaderContact {

  /// Every local read needs the age, and asking Ratis for it costs as much as a small read.
  private static final Duration READ_EVERY = Duration.ofMillis(200);

  private final Supplier<RoleInfoProto> role;
  private final Predicate<String> votes;
  private final AtomicLong lastNanos;
  private final AtomicLong readNanos = new AtomicLong(System.nanoTime() - READ_EVERY.toNanos());

  /// @param votes whether a member has a vote: a leader is in touch when a majority of those is
  /// @param sinceLast how long ago the last contact was when the node started. It is the difference
  ///   of two readings of a wall clock, so it is negative where the clock was set back between them
  public LeaderContact(Supplier<RoleInfoProto> role, Predicate<String> votes, Duration sinceLast) {
    this.role = role;
    this.votes = votes;
    this.lastNanos = new AtomicLong(System.nanoTime() - Math.max(0, sinceLast.toNanos()));
  }

  public Duration since() {
    long now = System.nanoTime();
    long last = readNanos.get();
    if (now - last >= READ_EVERY.toNanos() && readNanos.compareAndSet(last, now)) {
      read(role.get());
    }
    return Duration.ofNanos(Math.max(0, System.nanoTime() - lastNanos.get()));
  }

  private void read(RoleInfoProto now) {
    switch (now.getPeerInfoCase()) {
      case LEADERINFO -> contact(majority(now.getLeaderInfo().getFollowerInfoList()));
      case FOLLOWERINFO -> {
        ServerRpcProto leader = now.getFollowerInfo().getLeaderInfo();
        if (!leader.getId().getId().isEmpty()) {
          contact(leader.getLastRpcElapsedTimeMs());
        }
      }
      case CANDIDATEINFO, PEERINFO_NOT_SET -> {
        // No leader to be in touch with.
      }
    }
  }

  /// How long ago a majority of the voters had last answered this leader, itself included.
  private long majority(List<ServerRpcProto> followers) {
    List<Long> answered =
        followers.stream()
            .filter(follower -> votes.test(follower.getId().getId().toStringUtf8()))
            .map(ServerRpcProto::getLastRpcElapsedTimeMs)
            .sorted()
            .toList();
    int needed = (answered.size() + 1) / 2;
    return needed == 0 ? 0 : answered.get(needed - 1);
  }

  private void contact(long millisAgo) {
    long at = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(millisAgo);
    lastNanos.accumulateAndGet(at, (one, other) -> one - other > 0 ? one : other);
  }
}
