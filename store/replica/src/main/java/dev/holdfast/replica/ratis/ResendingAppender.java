package dev.holdfast.replica.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.Timestamp;

/// Sends the last entry to a follower again if its acknowledgement was lost.
///
/// The defect is in `GrpcLogAppender.resetClient`. When a connection breaks, it forgets the
/// requests that wait for a reply, but keeps the index of the next entry to send. If the follower
/// has the entries, later heartbeats succeed and acknowledge nothing, so only a further entry would
/// commit them. That entry may never come, because changes wait for the entries before them, and a
/// new leader waits for its first entry.
///
/// Known limit: an entry that other followers have committed is not sent again. The leader then
/// counts this follower as behind until the next change, and a transfer of leadership to it times
/// out.
final class ResendingAppender extends GrpcLogAppender {

  /// The index of the entry whose reply was lost, or -1. Only the appender's thread uses this field
  /// and the next.
  private long unanswered = -1;

  private Timestamp noticed = Timestamp.currentTime();

  ResendingAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
  }

  /// Ratis calls this before each message, on the thread that sends the messages.
  ///
  /// The entry is sent again only after the follower has answered a later heartbeat. That answer
  /// shows that the follower can be reached, and that the missing reply was not merely being
  /// processed.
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

  /// Committed entries are left out, because no change waits for them, and a follower refuses an
  /// entry that it knows to be committed.
  private boolean lacksReplyTo(long last) {
    FollowerInfo follower = getFollower();
    return follower.getMatchIndex() < last
        && last < follower.getNextIndex()
        && !hasPendingDataRequests()
        && getRaftLog().getLastCommittedIndex() < last;
  }
}
