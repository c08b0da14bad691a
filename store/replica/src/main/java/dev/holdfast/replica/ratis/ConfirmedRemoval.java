package dev.holdfast.replica.ratis;

import dev.holdfast.replica.membership.Configuration;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a voter only after another one has confirmed that its removal is committed.
///
/// The defect is that `LeaderElection` closes a server whose election timeout passes while it is no
/// voter by its own log. The removal may not be committed then, and the others may still need this
/// node's vote. `RaftServerImpl.shouldSendShutdown` also closes a newcomer that stands for election
/// after a later leader has taken back the last step of its promotion.
///
/// So a node does not stand while it is no voter by its own log. If that log has its removal, the
/// node asks the voters until one confirms the removal, or a leader replaces the entry.
final class ConfirmedRemoval {

  private static final Logger LOG = LoggerFactory.getLogger(ConfirmedRemoval.class);

  private final Supplier<Optional<RaftServer.Division>> division;
  private final RatisInternals internals;
  private final Duration askEvery;
  private volatile RaftConfiguration checked;

  ConfirmedRemoval(
      Supplier<Optional<RaftServer.Division>> division,
      RatisInternals internals,
      Duration askEvery) {
    this.division = division;
    this.internals = internals;
    this.askEvery = askEvery;
  }

  /// Called at the start, and after each message of a leader, which may have changed the members.
  void check() {
    division.get().ifPresent(this::check);
  }

  private synchronized void check(RaftServer.Division raft) {
    RaftConfiguration newest = raft.getRaftConf();
    if (newest.equals(checked)) {
      return;
    }
    checked = newest;
    String self = raft.getId().toString();
    Configuration members = RaftPeers.configuration(newest);
    internals.pauseElections(raft, !members.isVoter(self));
    if (members.removed().contains(self) && !raft.getInfo().isListener()) {
      Thread.ofVirtual().name("removal").start(() -> stopWhenConfirmed(raft, newest));
    }
  }

  private void stopWhenConfirmed(RaftServer.Division raft, RaftConfiguration removal) {
    try {
      do {
        Thread.sleep(askEvery);
        if (!raft.getInfo().isAlive() || !removal.equals(checked)) {
          return;
        }
      } while (removal.getCurrentPeers().stream().noneMatch(voter -> confirms(raft, voter)));
      raft.close();
      raft.getStateMachine().event().notifyServerShutdown(raft.getInfo().getRoleInfoProto(), false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Sends a pre-vote for an empty log, which changes nothing at the voter. It replies with a
  /// request to stop if its committed members lack this node.
  private static boolean confirms(RaftServer.Division raft, RaftPeer voter) {
    try {
      return raft.getRaftServer()
          .getServerRpc()
          .requestVote(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(
                      ClientProtoUtils.toRaftRpcRequestProtoBuilder(
                          raft.getMemberId(), voter.getId()))
                  .setPreVote(true)
                  .build())
          .getShouldShutdown();
    } catch (IOException | RuntimeException silent) {
      LOG.debug(
          "{} did not answer whether this node is removed, and is asked again", voter, silent);
      return false;
    }
  }

  /// Corrects the request to stop in the reply to a candidate.
  <Q, R> ServerCall<Q, R> stoppingOnlyRemoved(ServerCall<Q, R> call) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      @SuppressWarnings("unchecked")
      public void sendMessage(R reply) {
        RequestVoteReplyProto vote = (RequestVoteReplyProto) reply;
        boolean stops = division.get().filter(raft -> mustStop(raft, vote)).isPresent();
        super.sendMessage((R) vote.toBuilder().setShouldShutdown(stops).build());
      }
    };
  }

  /// Ratis makes this request only at the leader, which may have joined after the candidate left.
  /// The candidate does not know such a leader, so followers confirm a removal too.
  private static boolean mustStop(RaftServer.Division raft, RequestVoteReplyProto vote) {
    String candidate = vote.getServerReply().getRequestorId().toStringUtf8();
    // This comes first, because an entry can still be replaced until it is committed.
    long committed = raft.getRaftLog().getLastCommittedIndex();
    RaftConfiguration newest = raft.getRaftConf();
    Configuration members = RaftPeers.configuration(newest);
    if (vote.getShouldShutdown()) {
      return members.member(candidate).isEmpty();
    }
    return members.removed().contains(candidate)
        && newest.getPreviousPeers().isEmpty()
        && newest.getLogEntryIndex() <= committed;
  }
}
