package dev.holdfast.replica.ratis;

import java.io.UncheckedIOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Keeps a follower from going back to older members than those in its log.
///
/// Ratis keeps a copy of the logged configurations in memory. The defect is that it drops some of
/// them although they stay in the log: those in a message that replaces entries, those behind
/// entries that arrive a second time, and those that are newer than a late request to install a
/// snapshot. The node would count the wrong majority, and as leader log the old members again.
final class LoggedMembers {

  private final RatisInternals internals;
  private volatile RaftServer.Division raft;

  LoggedMembers(RatisInternals internals) {
    this.internals = internals;
  }

  /// Must be called before the port opens, because the first message may replace entries.
  void watch(RaftServer.Division division) {
    raft = division;
  }

  /// Passes a leader's messages on to `ratis`.
  <Q> ServerCall.Listener<Q> around(ServerCall.Listener<Q> ratis) {
    return new SimpleForwardingServerCallListener<>(ratis) {
      @Override
      @SuppressWarnings("unchecked")
      public void onMessage(Q message) {
        switch (message) {
          case AppendEntriesRequestProto sent when overlaps(sent) ->
              append(sent.getEntries(0).getIndex(), () -> super.onMessage(message));
          case InstallSnapshotRequestProto sent when isLate(sent) ->
              super.onMessage(
                  (Q) sent.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
          default -> super.onMessage(message);
        }
      }
    };
  }

  private boolean overlaps(AppendEntriesRequestProto sent) {
    return sent.getEntriesCount() > 0
        && sent.getEntries(0).getIndex() < raft.getRaftLog().getNextIndex();
  }

  /// The monitor keeps a follower from starting an election between the two steps. It cannot be
  /// held while a node changes its role, because Ratis then waits for threads that need it.
  private void append(long first, Runnable ratis) {
    synchronized (raft) {
      if (raft.getInfo().isFollower()) {
        ratis.run();
        restore(first);
        return;
      }
    }
    ratis.run();
    restore(first);
  }

  /// Gives Ratis the configurations that it has dropped from index `first` on.
  private void restore(long first) {
    synchronized (raft) {
      RaftLog log = raft.getRaftLog();
      long unknown = Math.max(first, raft.getRaftConf().getLogEntryIndex() + 1);
      long from = Math.max(unknown, log.getStartIndex());
      if (log.getTermIndex(from) == null) {
        return;
      }
      try {
        for (LogEntryHeader entry : log.getEntries(from, log.getNextIndex())) {
          if (entry.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY) {
            internals.addConfiguration(
                raft, LogProtoUtils.toRaftConfiguration(log.get(entry.getIndex())));
          }
        }
      } catch (RaftLogIOException e) {
        throw new UncheckedIOException("the members could not be read from the log", e);
      }
    }
  }

  /// Whether the request is from a former leader, or its leader has sent newer members already.
  private boolean isLate(InstallSnapshotRequestProto sent) {
    long term = sent.getLeaderTerm();
    long index = sent.getLastRaftConfigurationLogEntryProto().getIndex();
    return term < raft.getInfo().getCurrentTerm()
        || (internals.lastEntry(raft).filter(last -> last.getTerm() == term).isPresent()
            && index < raft.getRaftConf().getLogEntryIndex());
  }
}
