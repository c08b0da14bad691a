package dev.holdfast.replica.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.Timestamp;

/// Sends a follower the last entry again if its acknowledgement was lost.
///
/// When a connection breaks, Ratis forgets the replies that it waits for. If the follower has the
/// entries, heartbeats succeed and acknowledge nothing, so only a further entry would commit them.
/// None comes: changes wait for the entries before them, and a new leader for its first one.
final class ResendingAppender extends GrpcLogAppender {

  /// The entry that nobody waits for a reply to, and when that was noticed. Of the appender's
  /// thread.
  private long unanswered = -1;

  private Timestamp noticed = Timestamp.currentTime();

  ResendingAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
  }

  /// Ratis asks this before each message, on the thread that sends them.
  ///
  /// The entry goes again once the follower has answered a later heartbeat. By then it can be
  /// reached, and a reply that was just being processed has counted.
  @Override
  public boolean shouldSendAppendEntries() {
    long last = getRaftLog().getNextIndex() - 1;
    if (!lacksReplyTo(last)) {
      unanswered = -1;
    } else if (unanswered != last) {
      unanswered = last;
      noticed = Timestamp.currentTime();
    } else if (getFollower().getLastRespondedAppendEntriesSendTime().compareTo(noticed) > 0) {
      unanswered = -1;
      getFollower().computeNextIndex(next -> Math.min(next, last));
    }
    return super.shouldSendAppendEntries();
  }

  /// A committed entry holds nothing up, and a follower that knows it as committed refuses it.
  private boolean lacksReplyTo(long last) {
    FollowerInfo follower = getFollower();
    return follower.getMatchIndex() < last
        && last < follower.getNextIndex()
        && !hasPendingDataRequests()
        && getRaftLog().getLastCommittedIndex() < last;
  }
}
