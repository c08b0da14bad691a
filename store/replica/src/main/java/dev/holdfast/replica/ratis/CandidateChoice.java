package dev.holdfast.replica.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Decides which node stands for election when the leader's process has ended.
///
/// All remaining voters notice it at the same moment. If all stood, their votes could split; a node
/// that lacks an entry would be refused; either costs an election timeout. So only the one with the
/// longest log stands, and of equal ones the first by id. If it does not, the others' election
/// timeouts apply.
///
/// @param last the end of this node's log
record CandidateChoice(RaftServer.Division division, RaftPeerId leader, TermIndex last) {

  /// A voter that takes longer would be of no help in an election.
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /// A voter and the end of its log.
  private record Voter(String id, TermIndex last) {
    static final Comparator<Voter> ORDER =
        Comparator.comparing(Voter::last).reversed().thenComparing(Voter::id);

    static Voter of(RequestVoteReplyProto reply) {
      return new Voter(
          RaftPeerId.valueOf(reply.getServerReply().getReplyId()).toString(),
          TermIndex.valueOf(reply.getLastEntry()));
    }
  }

  /// Whether this node should stand: a majority of the remaining voters answers, and none of them
  /// precedes it.
  boolean isOurs() throws InterruptedException {
    Voters voters = Voters.of(division.getRaftConf());
    Voter self = new Voter(division.getId().toString(), last);
    Set<String> left = new TreeSet<>(Set.of(self.id()));
    for (Voter other : ask(voters)) {
      if (Voter.ORDER.compare(other, self) < 0) {
        return false;
      }
      left.add(other.id());
    }
    return voters.areMajority(left);
  }

  private List<Voter> ask(Voters voters) throws InterruptedException {
    List<Callable<RequestVoteReplyProto>> questions =
        voters.all().stream()
            .map(RaftPeerId::valueOf)
            .filter(voter -> !voter.equals(division.getId()) && !voter.equals(leader))
            .<Callable<RequestVoteReplyProto>>map(voter -> () -> ask(voter))
            .toList();
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      return each.invokeAll(questions, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
          .filter(answer -> answer.state() == Future.State.SUCCESS)
          .map(Future::resultNow)
          // A voter with a later term has seen another candidate.
          .filter(reply -> reply.getTerm() <= last.getTerm())
          .map(Voter::of)
          .toList();
    }
  }

  /// Sends Raft's pre-vote request. The answer binds no one, and is most likely no, because the
  /// voter still has a leader; but it contains the end of the voter's log.
  private RequestVoteReplyProto ask(RaftPeerId voter) throws IOException {
    return division
        .getRaftServer()
        .getServerRpc()
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(
                    ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), voter))
                .setCandidateTerm(last.getTerm())
                .setCandidateLastEntry(last.toProto())
                .setPreVote(true)
                .build());
  }

  /// Makes this node a candidate, as if the leader had asked it to take over. Raft refuses if the
  /// node already follows another leader, knows of a later term, has no vote, or has no entry of
  /// that leader's term.
  void stand() throws IOException {
    RaftGroupMemberId asking =
        RaftGroupMemberId.valueOf(leader, division.getMemberId().getGroupId());
    division
        .getRaftServer()
        .startLeaderElection(
            StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(
                    ClientProtoUtils.toRaftRpcRequestProtoBuilder(asking, division.getId()))
                .setLeaderLastEntry(last.toProto())
                .build());
  }
}
