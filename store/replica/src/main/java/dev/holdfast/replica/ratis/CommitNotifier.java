package dev.holdfast.replica.ratis;

import dev.holdfast.contract.RepeatedWork;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Sends the followers a heartbeat as soon as an entry is committed, so that they answer from the
/// new state when the leader does.
///
/// The defect is that `GrpcLogAppender.run` sends no message for a commit alone. A follower learns
/// of it with the next entry or heartbeat, up to half an election timeout later. Ratis' own remedy
/// is one more log entry for each commit, which costs another disk write.
///
/// A heartbeat can commit an entry only at a follower that has acknowledged everything that was
/// sent to it. The slower of two followers acknowledges after the commit, so a thread polls for
/// that moment for a limited time. Each follower gets one heartbeat for an entry, and another one
/// only if the first seems lost. More heartbeats would take the CPU time that a busy machine needs
/// to answer them.
///
/// When a writer sends its next write as soon as it has the reply, the next entry carries the
/// commit index, and a heartbeat would only compete with it. So a commit is announced at once,
/// unless the previous commit had a successor within [#MOMENT]. Only the last entry of such a
/// stream is announced late, and only by that moment.
final class CommitNotifier implements AutoCloseable {

  private static final String KEY = "holdfast.commit-news";

  /// The time in which a nearby writer gets its reply and sends the next write.
  private static final Duration MOMENT = Duration.ofMillis(1);

  /// A healthy follower acknowledges soon after the commit, so the thread looks more often then.
  private static final Duration SOON = Duration.ofMillis(3);

  private static final Duration EARLY_POLL_INTERVAL = Duration.ofNanos(200_000);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

  /// A follower that takes longer gets the commit index with an ordinary heartbeat.
  private static final Duration GIVE_UP_AFTER = Duration.ofMillis(500);

  /// How long a heartbeat may be on its way before it is sent again.
  private static final Duration AGAIN_AFTER = Duration.ofMillis(100);

  private record Heartbeat(long index, long atNanos) {
    boolean stillCounts(long wanted, long nowNanos) {
      return index >= wanted && nowNanos - atNanos < AGAIN_AFTER.toNanos();
    }
  }

  private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();
  private final Map<RaftPeerId, Heartbeat> sent = new HashMap<>();
  private final Object changed = new Object();
  private final LongPredicate isLast;
  private final LongConsumer announced;
  private final Thread notifier;
  private long newest = -1;

  /// Only the notifier thread uses this field and the next.
  private long notified = -1;

  /// Whether the previous commit had a successor within [#MOMENT].
  private boolean isStream;

  private volatile boolean closed;

  /// @param isLast whether the log ends with the entry at an index
  /// @param announced receives each index that no further entry is expected to follow soon
  CommitNotifier(String node, LongPredicate isLast, LongConsumer announced) {
    this.isLast = isLast;
    this.announced = announced;
    notifier = RepeatedWork.start("announcing commits at " + node, () -> !closed, this::run);
  }

  /// Registers this notifier, so that [Transport] can give it the appender of each follower.
  void collectThrough(Parameters parameters) {
    parameters.put(KEY, this, CommitNotifier.class);
  }

  /// Informs every follower that the entry at `index` is committed.
  void spread(long index) {
    synchronized (changed) {
      newest = index;
      changed.notifyAll();
    }
  }

  /// The leader's view of its followers.
  List<FollowerInfo> followers() {
    return appenders.values().stream()
        .filter(LogAppender::isRunning)
        .map(LogAppender::getFollower)
        .toList();
  }

  /// Like [#followers], but includes followers whose appender has stopped. A leader that is
  /// stopping still applies the entries that it committed with their help.
  List<FollowerInfo> lastViews() {
    return appenders.values().stream().map(LogAppender::getFollower).toList();
  }

  private void run() throws InterruptedException {
    long index = notified = awaitAfter(notified);
    long begun = System.nanoTime();
    boolean wasStream = isStream;
    if (wasStream && hasSuccessorAfterMoment(index, begun)) {
      return;
    }
    announced.accept(index);
    while (isLast.test(index) && !notifyFollowers(index) && !hasPassed(GIVE_UP_AFTER, begun)) {
      Thread.sleep(hasPassed(SOON, begun) ? POLL_INTERVAL : EARLY_POLL_INTERVAL);
    }
    isStream =
        !hasPassed(MOMENT.plus(EARLY_POLL_INTERVAL), begun)
            && !wasStream
            && hasSuccessorAfterMoment(index, begun);
  }

  private boolean hasSuccessorAfterMoment(long index, long begunNanos) throws InterruptedException {
    Thread.sleep(MOMENT.minusNanos(System.nanoTime() - begunNanos));
    return !isLast.test(index);
  }

  private static boolean hasPassed(Duration time, long begunNanos) {
    return System.nanoTime() - begunNanos >= time.toNanos();
  }

  private long awaitAfter(long notified) throws InterruptedException {
    synchronized (changed) {
      while (newest <= notified) {
        changed.wait();
      }
      return newest;
    }
  }

  /// Sends a heartbeat to each follower that has the entry and does not know that it is committed;
  /// returns whether all know.
  private boolean notifyFollowers(long index) {
    boolean allKnow = true;
    for (LogAppender appender : appenders.values()) {
      FollowerInfo follower = appender.getFollower();
      if (appender.isRunning() && follower.getCommitIndex() < index) {
        allKnow = false;
        if (follower.getMatchIndex() >= index) {
          heartbeat(appender, index);
        }
      }
    }
    return allKnow;
  }

  private void heartbeat(LogAppender appender, long index) {
    long now = System.nanoTime();
    Heartbeat last = sent.get(appender.getFollowerId());
    if (last == null || !last.stillCounts(index, now)) {
      sent.put(appender.getFollowerId(), new Heartbeat(index, now));
      appender.triggerHeartbeat();
    }
  }

  @Override
  public void close() {
    closed = true;
    notifier.interrupt();
  }

  /// Ratis' gRPC transport, changed to create a [ResendingAppender] for each follower and to
  /// register it with the notifier. Ratis instantiates this class by its name.
  static final class Transport implements RpcType {

    @Override
    public String name() {
      return Transport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      CommitNotifier commits = parameters.getNonNull(KEY, CommitNotifier.class);
      return new GrpcFactory(parameters) {
        @Override
        public LogAppender newLogAppender(
            RaftServer.Division server, LeaderState state, FollowerInfo follower) {
          LogAppender appender = new ResendingAppender(server, state, follower);
          commits.appenders.put(appender.getFollowerId(), appender);
          return appender;
        }
      };
    }
  }
}
