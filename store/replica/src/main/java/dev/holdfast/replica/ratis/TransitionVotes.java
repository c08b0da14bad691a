package dev.holdfast.replica.ratis;

import dev.holdfast.replica.membership.Configuration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/// Gives the votes that Ratis withholds while a voter joins or leaves.
///
/// A candidate needs a majority of the new voters as soon as the change is in its log. The defect
/// is that `RaftServerImpl.requestVote` gives no vote at a newcomer until the change is complete,
/// none at a node that was started in the middle of its own change, and none to a candidate that is
/// not among the voters in this node's log. Only a leader could complete the change, so the cluster
/// may never have one again.
///
/// This class votes in these cases, by the rule `Supports` of `Consensus.tla`. It passes all other
/// requests on to Ratis, including those that it would refuse.
final class TransitionVotes {

  private final Supplier<Optional<RaftServer.Division>> division;
  private final RatisInternals internals;
  private final BooleanSupplier lostNothing;
  private final Duration electionMin;
  private volatile long leaderContactNanos = System.nanoTime();

  /// @param lostNothing whether this node's directory is known to be complete
  TransitionVotes(
      Supplier<Optional<RaftServer.Division>> division,
      RatisInternals internals,
      BooleanSupplier lostNothing,
      Duration electionMin) {
    this.division = division;
    this.internals = internals;
    this.lostNothing = lostNothing;
    this.electionMin = electionMin;
  }

  /// Notes a message of a leader. Ratis does not keep that time at a node that was started in the
  /// middle of its own change.
  void leaderCalled() {
    leaderContactNanos = System.nanoTime();
  }

  /// Answers the candidate's `call` with a vote, or passes it on to `ratis`.
  <Q, R> ServerCall.Listener<Q> before(ServerCall<Q, R> call, ServerCall.Listener<Q> ratis) {
    return new SimpleForwardingServerCallListener<>(ratis) {
      private Optional<RequestVoteReplyProto> granted = Optional.empty();

      @Override
      public void onMessage(Q message) {
        granted = division.get().flatMap(raft -> grant(raft, (RequestVoteRequestProto) message));
        super.onMessage(message);
      }

      /// gRPC passes the request to Ratis here, and not in `onMessage`.
      @Override
      @SuppressWarnings("unchecked")
      public void onHalfClose() {
        if (granted.isEmpty()) {
          super.onHalfClose();
          return;
        }
        call.sendHeaders(new Metadata());
        call.sendMessage((R) granted.get());
        call.close(Status.OK, new Metadata());
      }
    };
  }

  private Optional<RequestVoteReplyProto> grant(
      RaftServer.Division raft, RequestVoteRequestProto request) {
    RaftRpcRequestProto caller = request.getServerRequest();
    RaftPeerId candidate = RaftPeerId.valueOf(caller.getRequestorId());
    synchronized (raft) {
      if (!raft.getInfo().isAlive()
          || !isAddressedTo(raft, caller)
          || !isWithheld(raft, candidate)
          || !isFree(raft, candidate, request)
          || !acceptsLog(raft, TermIndex.valueOf(request.getCandidateLastEntry()))) {
        return Optional.empty();
      }
      if (!request.getPreVote()) {
        internals.vote(raft, request.getCandidateTerm(), candidate);
      }
      RequestVoteReplyProto.Builder reply =
          RequestVoteReplyProto.newBuilder()
              .setTerm(raft.getInfo().getCurrentTerm())
              .setServerReply(
                  RaftRpcReplyProto.newBuilder()
                      .setRequestorId(caller.getRequestorId())
                      .setReplyId(caller.getReplyId())
                      .setRaftGroupId(caller.getRaftGroupId())
                      .setCallId(caller.getCallId())
                      .setSuccess(true));
      internals.lastEntry(raft).ifPresent(last -> reply.setLastEntry(last.toProto()));
      return Optional.of(reply.build());
    }
  }

  private static boolean isAddressedTo(RaftServer.Division raft, RaftRpcRequestProto caller) {
    return caller.getReplyId().equals(raft.getId().toByteString())
        && ProtoUtils.toRaftGroupId(caller.getRaftGroupId())
            .equals(raft.getMemberId().getGroupId());
  }

  /// Whether this node has a vote that Ratis may not give to `candidate`.
  ///
  /// A leader logs a new voter only after that node has stored the first step of its promotion. So
  /// no candidate needs the vote of a node that is still a learner by its own log. Such a node may
  /// be a former voter that has lost its directory, and must not vote.
  private static boolean isWithheld(RaftServer.Division raft, RaftPeerId candidate) {
    String self = raft.getId().toString();
    Configuration members = RaftPeers.configuration(raft.getRaftConf());
    return members.isPromoting(self)
        || Voters.of(raft.getRaftConf()).joinsOrLeaves(self)
        || (members.isVoter(self) && !members.isVoter(candidate.toString()));
  }

  /// A node supports a pre-vote if it has no leader, and votes once in a term.
  private boolean isFree(
      RaftServer.Division raft, RaftPeerId candidate, RequestVoteRequestProto request) {
    DivisionInfo node = raft.getInfo();
    if (request.getPreVote()) {
      return !node.isLeader() && System.nanoTime() - leaderContactNanos >= electionMin.toNanos();
    }
    return request.getCandidateTerm() > node.getCurrentTerm()
        || (request.getCandidateTerm() == node.getCurrentTerm()
            && node.getLeaderId() == null
            && internals.votedFor(raft).map(candidate::equals).orElse(true));
  }

  private boolean acceptsLog(RaftServer.Division raft, TermIndex candidateLast) {
    return internals
        .lastEntry(raft)
        .map(last -> candidateLast.compareTo(last) >= 0 || breaksTie(raft, last, candidateLast))
        .orElseGet(lostNothing::getAsBoolean);
  }

  /// Whether this node may vote for a candidate whose log is shorter than its own.
  ///
  /// Ratis does not let the node that joins or leaves stand for election. If that node has the
  /// longest log, and the others are no majority without it, no candidate could win. That happens
  /// only if the number of voters, with this node, is even. Any two majorities then share two
  /// nodes, as any two sets of three out of four do. The second of those nodes compares the logs,
  /// and refuses a candidate that lacks a committed entry.
  ///
  /// This holds only for a candidate that counts the same voters. So its log must be a prefix of
  /// this node's, and may lack no configuration but the one that begins the change.
  private static boolean breaksTie(
      RaftServer.Division raft, TermIndex last, TermIndex candidateLast) {
    RaftConfiguration change = raft.getRaftConf();
    Voters voters = Voters.of(change);
    RaftLog log = raft.getRaftLog();
    long from = Math.min(candidateLast.getIndex() + 1, change.getLogEntryIndex());
    return voters.joinsOrLeaves(raft.getId().toString())
        && voters.all().size() % 2 == 0
        && candidateLast.getTerm() == last.getTerm()
        && from >= log.getStartIndex()
        && isLogged(change, log)
        && Arrays.stream(log.getEntries(from, last.getIndex() + 1))
            .filter(entry -> entry.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY)
            .allMatch(entry -> entry.getIndex() == change.getLogEntryIndex());
  }

  /// A configuration can also come with a request to install a snapshot, ahead of the log.
  private static boolean isLogged(RaftConfiguration configuration, RaftLog log) {
    try {
      LogEntryProto entry = log.get(configuration.getLogEntryIndex());
      return entry != null
          && entry.hasConfigurationEntry()
          && LogProtoUtils.toRaftConfiguration(entry).equals(configuration);
    } catch (IOException e) {
      throw new UncheckedIOException("the log could not be read for a vote", e);
    }
  }
}
