package dev.holdfast.replica.ratis;

import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Makes the vote of a node count that has never had a log entry.
///
/// The defect is in `LeaderElection.waitForResults`: a candidate with committed entries ignores the
/// vote of a node with an empty log, because that node may have lost its data. A new cluster that
/// loses its first leader early can therefore not elect another one.
///
/// Holdfast detects lost data by other means. A node that has lost nothing leaves the end of its
/// log out of its reply, as old releases of Ratis do, and `LeaderElection.nonEmptyLog` accepts such
/// a vote.
///
/// @param <Q> the type of the candidate's request
/// @param <R> the type of the reply
final class FirstVotes<Q, R> extends SimpleForwardingServerCall<Q, R> {

  private final BooleanSupplier lostNothing;

  /// @param lostNothing whether the other members have confirmed that this node's directory is
  ///   complete
  FirstVotes(ServerCall<Q, R> call, BooleanSupplier lostNothing) {
    super(call);
    this.lostNothing = lostNothing;
  }

  @Override
  @SuppressWarnings("unchecked")
  public void sendMessage(R reply) {
    super.sendMessage(
        reply instanceof RequestVoteReplyProto vote
                && vote.getLastEntry().getTerm() == 0
                && lostNothing.getAsBoolean()
            ? (R) vote.toBuilder().clearLastEntry().build()
            : reply);
  }
}
