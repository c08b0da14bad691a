package dev.holdfast.replica.ratis;

import dev.holdfast.contract.RepeatedWork;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Sends followers a heartbeat as soon as an entry is committed, so that they answer from it when
/// the leader does. Otherwise Ratis informs them with the next entry or heartbeat, half an election
/// timeout later; its own remedy is one more log entry per commit, which costs another disk write.
///
/// A heartbeat carries the commit index only to a follower that has acknowledged all that was sent
/// to it. The slower of two does so after the commit, so a thread watches for that moment, for a
/// while. Each follower gets one heartbeat for an entry, and another only when that seems lost: on
/// a busy machine, heartbeats that come faster than they are answered take the processor time
/// needed to answer them.
///
/// While entries follow each other closely, the next one carries the commit index, and a heartbeat
/// would only compete with it. Then heartbeats wait a moment, and go only if no entry has come.
final class CommitNotifier implements AutoCloseable {

  private static final String KEY = "holdfast.commit-news";
  private static final Duration LOOK_EVERY = Duration.ofMillis(1);

  /// Commits that are closer to each other count as following closely, and heartbeats wait so long.
  private static final Duration CLOSELY = Duration.ofMillis(8);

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
  private final Thread notifier;
  private long newest = -1;

  /// Of the thread.
  private long notified = -1;

  private volatile boolean closed;

  CommitNotifier(String node) {
    notifier = RepeatedWork.start("announcing commits at " + node, () -> !closed, this::run);
  }

  /// Makes Ratis hand over whatever sends entries to a follower.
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

  /// Like [#followers], with those that get no entries any more. A leader that stops still applies
  /// what it has committed with them.
  List<FollowerInfo> lastViews() {
    return appenders.values().stream().map(LogAppender::getFollower).toList();
  }

  private void run() throws InterruptedException {
    long idleFrom = System.nanoTime();
    notified = awaitAfter(notified);
    if (System.nanoTime() - idleFrom < CLOSELY.toNanos()) {
      Thread.sleep(CLOSELY);
    }
    long until = System.nanoTime() + GIVE_UP_AFTER.toNanos();
    while (!notifyFollowers(notified) && System.nanoTime() < until) {
      Thread.sleep(LOOK_EVERY);
    }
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

  /// Ratis' gRPC transport, with a [ResendingAppender] for each follower, which is noted. Ratis
  /// makes it by its class name.
  static final class Transport implements RpcType {

    @Override
    public String name() {
      return Transport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      CommitNotifier news = parameters.getNonNull(KEY, CommitNotifier.class);
      return new GrpcFactory(parameters) {
        @Override
        public LogAppender newLogAppender(
            RaftServer.Division server, LeaderState state, FollowerInfo follower) {
          LogAppender appender = new ResendingAppender(server, state, follower);
          news.appenders.put(appender.getFollowerId(), appender);
          return appender;
        }
      };
    }
  }
}
