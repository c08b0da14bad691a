package dev.holdfast.replica.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;

/// Sends the last entry to a follower again if its acknowledgement was lost.
///
/// The defect is in `GrpcLogAppender.resetClient`. When a connection breaks, it forgets the
/// requests that wait for a reply, but keeps the index of the next entry to send. If the follower
/// has the entries, later heartbeats succeed and acknowledge nothing, so only a further entry would
/// commit them. That entry may never come, because changes wait for the entries before them, and a
/// new leader waits for its first entry.
///
/// A follower refuses an entry that it knows to be committed. For such entries, the commit index
/// that the follower reports counts as the acknowledgement. A transfer of leadership waits for it.
///
/// A node can be elected while a truncation of its log is still queued. Ratis would then count the
/// leader's own disk for entries that it lacks, as [LogSync] explains. So this appender sends only
/// heartbeats until the truncation is done.
///
/// The appender also sends nothing to a node that has left the configuration, as [#start] explains.
final class ResendingAppender extends GrpcLogAppender {

  private static final long TRUNCATION_POLL_MILLIS = 5;

  /// The index of the entry whose reply was lost, or -1. Only the appender's thread uses this field
  /// and the next.
  private long unanswered = -1;

  private Timestamp noticed = Timestamp.currentTime();

  private final boolean wasInConfiguration;

  ResendingAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
    wasInConfiguration = isInConfiguration();
  }

  /// A leader that is elected during a change creates appenders for the old members too, and then
  /// completes the change with its first entry. `LeaderStateImpl` never removes these appenders. A
  /// removed node would keep running, and a promotion would fail because its node has an appender
  /// already. Ratis' `restart` removes an appender, and creates a new one only for a member.
  @Override
  public void start() {
    if (wasInConfiguration && !isInConfiguration()) {
      getLeaderState().restart(this);
    } else {
      super.start();
    }
  }

  private boolean isInConfiguration() {
    return getServer()
            .getRaftConf()
            .getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        != null;
  }

  /// Ratis calls this before each message, on the thread that sends the messages.
  ///
  /// The entry is sent again only after the follower has answered a later heartbeat. That answer
  /// shows that the follower can be reached, and that the missing reply was not merely being
  /// processed.
  @Override
  public boolean shouldSendAppendEntries() {
    acknowledgeCommittedEntries();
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

  /// A follower commits only entries that match the leader's and are on its disk. This never
  /// commits anything, because it counts only entries that the leader has committed already.
  private void acknowledgeCommittedEntries() {
    FollowerInfo follower = getFollower();
    long held = Math.min(follower.getCommitIndex(), getRaftLog().getLastCommittedIndex());
    if (held < follower.getNextIndex()
        && !hasPendingDataRequests()
        && follower.updateMatchIndex(held)) {
      getLeaderState().onFollowerSuccessAppendEntries(follower);
    }
  }

  /// Applies [CommitLimit] at the leader too, for followers of a release that lacks it.
  ///
  /// Ratis stops the appender of a leaving voter just before it logs the end of the change. That
  /// entry must not reach the voter, or [TransitionVotes] could no longer break a tie there.
  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    AppendEntriesRequestProto request =
        super.newAppendEntriesRequest(callId, heartbeat || isTruncating());
    return request == null || !isRunning() ? null : CommitLimit.toMatchingEntries(request);
  }

  /// Ratis would send the first entry of a purged log without the one before it, if it believes
  /// that the follower's snapshot ends there. It believes that of index 0 for any follower, whose
  /// entry 0 may be from another term. So such a follower always has to fetch a snapshot.
  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    long next = getFollower().getNextIndex();
    return super.shouldInstallSnapshot(hasSnapshot)
        || (next > 0 && next == getRaftLog().getStartIndex() && getPrevious(next) == null);
  }

  /// Ratis names the first entry of the log when it asks a follower to fetch a snapshot. A follower
  /// whose snapshot ends just before that entry replies that it needs none. But the leader cannot
  /// send the entry without the term of the one before it, which it has purged. So this names the
  /// next entry, and the follower fetches a newer snapshot.
  @Override
  public TermIndex shouldNotifyToInstallSnapshot() {
    TermIndex first = super.shouldNotifyToInstallSnapshot();
    boolean isStuck =
        first != null
            && getFollower().getSnapshotIndex() > 0
            && getFollower().getSnapshotIndex() == first.getIndex() - 1
            && getPrevious(first.getIndex()) == null;
    return isStuck ? TermIndex.valueOf(first.getTerm(), first.getIndex() + 1) : first;
  }

  @Override
  public boolean hasAppendEntries() {
    return !isTruncating() && super.hasAppendEntries();
  }

  @Override
  public long getWaitTimeMs() {
    return isTruncating() ? TRUNCATION_POLL_MILLIS : super.getWaitTimeMs();
  }

  private boolean isTruncating() {
    return getServer().getStateMachine().data() instanceof LogSync log && log.isTruncating();
  }

  private boolean lacksReplyTo(long last) {
    FollowerInfo follower = getFollower();
    return follower.getMatchIndex() < last
        && last < follower.getNextIndex()
        && !hasPendingDataRequests()
        && getRaftLog().getLastCommittedIndex() < last;
  }
}
