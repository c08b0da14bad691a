package dev.holdfast.server.call;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.Refusal;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards one call to the leader, message by message, with flow control in both directions.
///
/// The leader's status is returned unchanged. If the leader sends none, this node creates one. It
/// reports that a change was not made only if the leader was never reached.
final class ForwardedCall<Q, R> extends ServerCall.Listener<Q> {

  private static final Logger log = LoggerFactory.getLogger(ForwardedCall.class);

  private static final Duration RETRY_AFTER = Duration.ofMillis(50);

  private final ServerCall<Q, R> caller;
  private final ClientCall<Q, R> leader;
  private final String leaderId;
  private final Metadata headers;
  private final Context context = Context.current();
  private boolean begun;
  private String requestId = "";
  private boolean requestWaits;
  private boolean responseWaits;

  ForwardedCall(
      ServerCall<Q, R> caller, ClientCall<Q, R> leader, String leaderId, Metadata headers) {
    this.caller = caller;
    this.leader = leader;
    this.leaderId = leaderId;
    this.headers = headers;
  }

  /// Waits for the first message before it contacts the leader. gRPC itself refuses a message that
  /// is too large, and a call that had already reached the leader could end with another status
  /// first.
  ForwardedCall<Q, R> start() {
    caller.request(1);
    return this;
  }

  private void begin() {
    if (!begun) {
      begun = true;
      leader.start(new Responses(), headers);
      leader.request(1);
    }
  }

  @Override
  public synchronized void onMessage(Q message) {
    begin();
    if (requestId.isEmpty()) {
      requestId = RequestIds.of(message);
      log.debug("Forwarded to the leader, {}", leaderId);
    }
    leader.sendMessage(message);
    if (leader.isReady()) {
      caller.request(1);
    } else {
      requestWaits = true;
    }
  }

  @Override
  public synchronized void onHalfClose() {
    begin();
    leader.halfClose();
  }

  /// The call is closed here, so further messages of the leader are dropped.
  @Override
  public synchronized void onComplete() {
    end("the call is over");
  }

  @Override
  public synchronized void onCancel() {
    end("the client cancelled");
  }

  private void end(String why) {
    if (begun) {
      leader.cancel(why, null);
    }
  }

  @Override
  public synchronized void onReady() {
    if (responseWaits) {
      responseWaits = false;
      leader.request(1);
    }
  }

  /// Receives the leader's responses.
  private final class Responses extends ClientCall.Listener<R> {

    @Override
    public void onHeaders(Metadata headers) {
      synchronized (ForwardedCall.this) {
        caller.sendHeaders(headers);
      }
    }

    @Override
    public void onMessage(R message) {
      synchronized (ForwardedCall.this) {
        caller.sendMessage(message);
        if (caller.isReady()) {
          leader.request(1);
        } else {
          responseWaits = true;
        }
      }
    }

    @Override
    public void onReady() {
      synchronized (ForwardedCall.this) {
        if (requestWaits) {
          requestWaits = false;
          caller.request(1);
        }
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      synchronized (ForwardedCall.this) {
        if (isLeftToGrpc(status)) {
          return;
        }
        if (status.isOk()
            || StatusProto.fromStatusAndTrailers(status, trailers).getDetailsCount() > 0) {
          caller.close(status, trailers);
        } else {
          StatusRuntimeException explained = explained(status, trailers);
          caller.close(explained.getStatus(), explained.getTrailers());
        }
      }
    }
  }

  /// This node knows the call and the leader does not: as for a command that not every member can
  /// read yet, the cluster has to be upgraded first.
  private Failure olderLeader() {
    String method = String.valueOf(caller.getMethodDescriptor().getBareMethodName());
    return new Failure.Refused(
        List.of(
            Refusal.newBuilder()
                .setRule("format-not-yet")
                .setSubject(method)
                .setLimit("a release that knows it, at every member")
                .setFigure("an older release at the leader, " + leaderId)
                .setMessage(
                    "format-not-yet at %s: the cluster is being upgraded, and the leader, %s, runs an older release that does not know this call. Upgrade %s, then try again"
                        .formatted(method, leaderId, leaderId))
                .build()),
        1,
        Optional.empty());
  }

  /// Whether gRPC has already ended a stream on the caller's side, for example because a message
  /// was too large. gRPC then sends the status itself.
  private boolean isLeftToGrpc(Status status) {
    return status.getCode() == Status.Code.CANCELLED
        && context.isCancelled()
        && caller.getMethodDescriptor().getType() != MethodType.UNARY;
  }

  private StatusRuntimeException explained(Status status, Metadata trailers) {
    Failure failure = Failure.of(status.asRuntimeException(trailers));
    return switch (failure) {
      case Failure.Broken broken when broken.code() == Status.Code.UNIMPLEMENTED ->
          olderLeader().toException();
      case Failure.Unavailable _, Failure.TlsMismatch _ ->
          new Failure.Unavailable(
                  "The leader, %s, cannot be reached; try again".formatted(leaderId), RETRY_AFTER)
              .toException();
      case Failure.OutcomeUnknown unknown ->
          new Failure.OutcomeUnknown(
                  requestId,
                  unknown.inTime(),
                  "The leader, %s, was lost before it answered (%s): the change may have happened"
                      .formatted(leaderId, status.getCode()))
              .toException();
      case Failure.Refused _,
          Failure.NotPermitted _,
          Failure.Unauthenticated _,
          Failure.InvalidInput _,
          Failure.NotFound _,
          Failure.HistoryGone _,
          Failure.AuditGone _,
          Failure.Throttled _,
          Failure.OverLimit _,
          Failure.TooLate _,
          Failure.OutcomeForgotten _,
          Failure.Broken _ ->
          failure.toException();
    };
  }
}
