package dev.holdfast.replica.read;

import dev.holdfast.replica.codec.TermFormat.TermReply;
import dev.holdfast.replica.codec.TermFormat.TermRequest;
import dev.holdfast.replica.port.RatisMarshallers;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Sends the other nodes the newest Raft term that this one knows, so that one of them can prove
/// that it still leads; see [ReadConfirmation].
public final class TermService {

  static final String NAME = "holdfast.replica.Terms";

  public static final MethodDescriptor<TermRequest, TermReply> ASK =
      RatisMarshallers.unary(NAME, "Ask", TermRequest.parser(), TermReply.parser());

  private final String cluster;
  private final String node;
  private final Supplier<Optional<Long>> term;

  private TermService(String cluster, String node, Supplier<Optional<Long>> term) {
    this.cluster = cluster;
    this.node = node;
    this.term = term;
  }

  /// @param term the newest term this node knows; empty before it has read it from its disk
  public static ServerServiceDefinition of(
      String cluster, String node, Supplier<Optional<Long>> term) {
    TermService service = new TermService(cluster, node, term);
    return ServerServiceDefinition.builder(NAME)
        .addMethod(ASK, ServerCalls.asyncUnaryCall(service::ask))
        .build();
  }

  private void ask(TermRequest request, StreamObserver<TermReply> caller) {
    if (!request.getCluster().equals(cluster)) {
      caller.onError(
          Status.FAILED_PRECONDITION
              .withDescription(
                  "this node belongs to cluster '%s', and the requesting node to '%s'"
                      .formatted(cluster, request.getCluster()))
              .asException());
      return;
    }
    Optional<Long> known = term.get();
    if (known.isEmpty()) {
      caller.onError(Status.UNAVAILABLE.withDescription("this node is starting").asException());
      return;
    }
    caller.onNext(TermReply.newBuilder().setNode(node).setTerm(known.get()).build());
    caller.onCompleted();
  }
}
