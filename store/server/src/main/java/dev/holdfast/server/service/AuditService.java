package dev.holdfast.server.service;

import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import io.grpc.stub.StreamObserver;
import java.time.Duration;

/// The audit log, streamed.
final class AuditService extends AuditServiceGrpc.AuditServiceImplBase {

  private final Replica replica;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final AuditSignal news;
  private final Duration bookmarkInterval;

  /// @param bookmarkInterval how long a stream may send nothing before it sends its position
  AuditService(
      Replica replica,
      Reads reads,
      ResponseHeaders headers,
      AuditSignal news,
      Duration bookmarkInterval) {
    this.replica = replica;
    this.reads = reads;
    this.headers = headers;
    this.news = news;
    this.bookmarkInterval = bookmarkInterval;
  }

  @Override
  public void streamAudit(
      StreamAuditRequest request, StreamObserver<StreamAuditResponse> observer) {
    ReadState moment = reads.at(request.getRead());
    boolean upToDate = request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL;
    AuditStart beginning = AuditStart.of(request, moment.state().audit(), upToDate);
    StreamAuditResponse first =
        StreamAuditResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setLastSequence(beginning.after())
            .setNewestSequence(moment.state().audit().last())
            .setEarlierGone(beginning.earlierGone())
            .build();
    ResponseStream.start(
        "StreamAudit",
        observer,
        request.getFollow() ? following(first) : upTo(moment.state().audit(), first));
  }

  /// A stream that stays open, and so holds nothing of the state that it began with.
  private ResponseStream.Source<StreamAuditResponse> following(StreamAuditResponse first) {
    return out -> {
      if (out.send(first)) {
        stream(out).follow(first.getLastSequence());
      }
    };
  }

  /// A stream that ends with the last entry of `log`.
  private ResponseStream.Source<StreamAuditResponse> upTo(AuditLog log, StreamAuditResponse first) {
    return out -> {
      if (out.send(first)) {
        stream(out).send(first.getLastSequence(), log);
      }
    };
  }

  private AuditStream stream(ResponseStream<StreamAuditResponse> out) {
    return new AuditStream(replica.standing().node(), news, bookmarkInterval, out);
  }
}
