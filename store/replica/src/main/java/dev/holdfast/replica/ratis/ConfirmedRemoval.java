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

/// Stops a voter only after a leader has confirmed that its removal is committed.
///
/// The defect is that `LeaderElection` closes a server whose election timeout passes while it is no
/// voter by its own log. The removal may not be committed then, and the others may still need this
/// node's vote. `RaftServerImpl.shouldSendShutdown` also closes a newcomer that stands for election
/// after a later leader has taken back the last step of its promotion.
///
/// So a node does not stand while it is no voter by its own log. If that log has its removal, the
/// node asks the voters until a leader confirms the removal or replaces the entry.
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

  /// Sends a pre-vote for an empty log, which changes nothing at the voter. A leader replies with a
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

  /// Removes the request to stop from the reply to a candidate that is still a member.
  <Q, R> ServerCall<Q, R> sparingMembers(ServerCall<Q, R> call) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      @SuppressWarnings("unchecked")
      public void sendMessage(R reply) {
        super.sendMessage(
            reply instanceof RequestVoteReplyProto vote
                    && vote.getShouldShutdown()
                    && isMember(vote.getServerReply().getRequestorId().toStringUtf8())
                ? (R) vote.toBuilder().clearShouldShutdown().build()
                : reply);
      }
    };
  }

  private boolean isMember(String id) {
    return division
        .get()
        .flatMap(raft -> RaftPeers.configuration(raft.getRaftConf()).member(id))
        .isPresent();
  }
}
