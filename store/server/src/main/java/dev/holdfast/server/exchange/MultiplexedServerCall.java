package dev.holdfast.server.exchange;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.rpc.Status.Builder;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.v1.CarriedResult;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.Optional;
import java.util.function.Consumer;

/// Presents one call from a frame to the interceptors and services as an ordinary gRPC call. Its
/// response goes into a frame. The caller and the connection are those of the stream.
final class MultiplexedServerCall<Q, R> extends ServerCall<Q, R> {

  private final ServerCall<?, ?> stream;
  private final MethodDescriptor<Q, R> method;
  private final long id;
  private final Consumer<CarriedResult> answer;
  private final Context context;
  private Optional<ByteString> response = Optional.empty();
  private Optional<Listener<Q>> listener = Optional.empty();
  private boolean closed;

  /// @param context the gRPC context in which the call is served
  /// @param answer receives the result, once
  MultiplexedServerCall(
      ServerCall<?, ?> stream,
      MethodDescriptor<Q, R> method,
      long id,
      Context context,
      Consumer<CarriedResult> answer) {
    this.stream = stream;
    this.method = method;
    this.id = id;
    this.context = context;
    this.answer = answer;
  }

  /// Starts the interceptors and the service.
  ///
  /// @return whether the call was accepted and waits for its message
  boolean begin(ServerCallHandler<Q, R> handler, Metadata headers) {
    Context before = context.attach();
    try {
      return began(handler.startCall(this, headers));
    } catch (RuntimeException | Error thrown) {
      fail(thrown);
      return false;
    } finally {
      context.detach(before);
    }
  }

  private boolean began(Listener<Q> begun) {
    synchronized (this) {
      if (!closed) {
        listener = Optional.of(begun);
        return true;
      }
    }
    begun.onComplete();
    return false;
  }

  /// Delivers the request to the service, and signals that no other follows. A call whose deadline
  /// has passed is not started, as with an ordinary gRPC call.
  void receive(ByteString octets) {
    Context before = context.attach();
    try {
      if (CallDeadline.ofThisCall().filter(Deadline::isExpired).isPresent()) {
        close(
            Status.DEADLINE_EXCEEDED.withDescription("the deadline passed before the call began"),
            new Metadata());
        return;
      }
      Listener<Q> to = listener.orElseThrow();
      to.onMessage(parse(octets));
      to.onHalfClose();
    } catch (RuntimeException | Error thrown) {
      fail(thrown);
    } finally {
      context.detach(before);
    }
  }

  @SuppressWarnings("unchecked")
  private Q parse(ByteString octets) {
    try {
      PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
      MessageLite prototype = (MessageLite) marshaller.getMessagePrototype();
      return (Q) prototype.getParserForType().parseFrom(octets);
    } catch (InvalidProtocolBufferException malformed) {
      throw new Failure.InvalidInput(
              "request", "is not a valid message of " + method.getFullMethodName())
          .toException();
    }
  }

  private void fail(Throwable thrown) {
    var explained = UnexpectedFailure.explain(method.getFullMethodName(), thrown);
    close(
        explained.getStatus(),
        Optional.ofNullable(explained.getTrailers()).orElseGet(Metadata::new));
  }

  @Override
  public void sendMessage(R message) {
    response = Optional.of(((MessageLite) message).toByteString());
  }

  /// Releases what the call held before its caller sees the end and sends another.
  @Override
  public void close(Status status, Metadata trailers) {
    Optional<Listener<Q>> over;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      over = listener;
    }
    over.ifPresent(Listener::onComplete);
    answer.accept(result(status, trailers));
  }

  private CarriedResult result(Status status, Metadata trailers) {
    CarriedResult.Builder result = CarriedResult.newBuilder().setId(id);
    if (status.isOk()) {
      return result.setResponse(response.orElse(ByteString.EMPTY)).build();
    }
    return result.setStatus(message(status, trailers)).build();
  }

  /// The status as a client would get it from trailers. The exception that caused it stays at the
  /// node.
  private static com.google.rpc.Status message(Status status, Metadata trailers) {
    return Optional.ofNullable(StatusProto.fromStatusAndTrailers(status, trailers))
        .orElseGet(() -> {
          Builder plain = com.google.rpc.Status.newBuilder().setCode(status.getCode().value());
          Optional.ofNullable(status.getDescription()).ifPresent(plain::setMessage);
          return plain.build();
        });
  }

  @Override
  public void request(int messages) {
    // The only request has already arrived.
  }

  @Override
  public void sendHeaders(Metadata headers) {
    // A result in a frame has no headers.
  }

  @Override
  public boolean isCancelled() {
    return stream.isCancelled();
  }

  @Override
  public Attributes getAttributes() {
    return stream.getAttributes();
  }

  @Override
  public String getAuthority() {
    return stream.getAuthority();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
