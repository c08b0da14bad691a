package dev.holdfast.replica;

import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.util.ProtoUtils;

/// A leader whose calls a test makes itself, at a real follower. So leaders change at exactly the
/// moment that a test needs.
///
/// @param id a member that does not run
/// @param follower a real node
record SimulatedLeader(String id, long term, RaftServer.Division follower) {

  /// Sends the entries `first` to `last`, which are committed up to `committed`.
  ///
  /// @param previous the term of the entry before them
  AppendResult append(long previous, long first, long last, long committed) throws IOException {
    return follower
        .getRaftServer()
        .appendEntriesAsync(entries(previous, first, last, committed))
        .orTimeout(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)
        .join()
        .getResult();
  }

  /// The request that [#append] sends.
  AppendEntriesRequestProto entries(long previous, long first, long last, long committed) {
    List<LogEntryProto> entries =
        LongStream.rangeClosed(first, last)
            .mapToObj(index -> LogProtoUtils.toLogEntryProto(follower.getRaftConf(), term, index))
            .toList();
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(caller())
            .setLeaderTerm(term)
            .setLeaderCommit(committed)
            .addAllEntries(entries);
    if (first > 0) {
      request.setPreviousLog(TermIndex.valueOf(previous, first - 1).toProto());
    }
    return request.build();
  }

  /// The request for a vote in this term, from a candidate whose log is empty.
  RequestVoteRequestProto voteForAnEmptyLog() {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(caller())
        .setCandidateTerm(term)
        .setCandidateLastEntry(TermIndex.valueOf(0, -1).toProto())
        .build();
  }

  /// Asks the follower to take over the lead; its log ends with the entry `last` of this leader.
  void handOver(long last) throws IOException {
    follower
        .getRaftServer()
        .startLeaderElection(
            StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(caller())
                .setLeaderLastEntry(TermIndex.valueOf(term, last).toProto())
                .build());
  }

  /// Asks the follower to install a snapshot, since the log begins with the entry `first`.
  InstallSnapshotResult logBeginsWith(long first) throws IOException {
    return follower.getRaftServer().installSnapshot(snapshotRequest(first).build()).getResult();
  }

  /// The request that [#logBeginsWith] sends.
  InstallSnapshotRequestProto.Builder snapshotRequest(long first) {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(caller())
        .setLeaderTerm(term)
        .setNotification(
            NotificationProto.newBuilder()
                .setFirstAvailableTermIndex(TermIndex.valueOf(term, first).toProto()));
  }

  private RaftRpcRequestProto caller() {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(RaftPeerId.valueOf(id).toByteString())
        .setReplyId(follower.getId().toByteString())
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(follower.getMemberId().getGroupId()))
        .build();
  }
}
