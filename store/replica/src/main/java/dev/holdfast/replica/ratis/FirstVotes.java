package dev.holdfast.replica.ratis;

import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Makes the votes of a node count that never had a log entry.
///
/// A candidate with committed entries does not count the vote of a node without any, because that
/// node may have lost its data. So a new cluster that loses its first leader early could not elect
/// another one. Here a node that lost nothing leaves the end of its log out of the reply, as old
/// releases of Ratis do, and its vote counts.
///
/// @param <Q> the type of the candidate's request
/// @param <R> the type of the reply
final class FirstVotes<Q, R> extends SimpleForwardingServerCall<Q, R> {

  private final BooleanSupplier lostNothing;

  /// @param lostNothing whether the other members have confirmed that this node's folder is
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
