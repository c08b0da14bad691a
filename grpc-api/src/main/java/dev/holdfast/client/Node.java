package dev.holdfast.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.holdfast.client.MultiplexedStream.EarlierAttempts;
import dev.holdfast.contract.Failure;
import dev.holdfast.tls.TlsProbe;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.RecordSetServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// One node and the channel to it.
///
/// Calls are sent as ordinary gRPC calls until two small reads or writes of record sets overlap.
/// From then on, such calls share one [MultiplexedStream] stream, which is cheaper. Nodes of older
/// releases do not offer that stream, and always get ordinary calls.
final class Node {

  private static final Set<MethodDescriptor<?, ?>> MULTIPLEXED =
      Set.of(
          RecordSetServiceGrpc.getGetRecordSetsMethod(),
          RecordSetServiceGrpc.getPutRecordSetsMethod(),
          RecordSetServiceGrpc.getDeleteRecordSetsMethod());

  /// A larger request would hold up the small ones behind it.
  private static final int MAX_MULTIPLEXED_BYTES = 32 << 10;

  private final String address;
  private final ManagedChannel channel;

  private enum Sharing {
    NOT_YET,
    YES,
    NEVER
  }

  private final AtomicInteger inFlight = new AtomicInteger();
  private final Map<MethodDescriptor<?, ?>, ConcurrencyLimit> concurrencyLimits =
      new ConcurrentHashMap<>();
  private volatile Sharing sharing;
  private Optional<MultiplexedStream> exchange = Optional.empty();

  private volatile boolean mayRequireTls;

  /// @param sharing whether calls may share a stream
  /// @param plaintext whether the channel is without TLS
  Node(String address, ManagedChannel channel, boolean sharing, boolean plaintext) {
    this.address = address;
    this.channel = channel;
    this.sharing = sharing ? Sharing.NOT_YET : Sharing.NEVER;
    this.mayRequireTls = plaintext;
  }

  String address() {
    return address;
  }

  ManagedChannel channel() {
    return channel;
  }

  /// The limit on concurrent calls of `method`.
  ConcurrencyLimit concurrencyLimit(MethodDescriptor<?, ?> method) {
    return concurrencyLimits.computeIfAbsent(method, limited -> new ConcurrencyLimit());
  }

  /// Converts an exception of this node's channel to a failure.
  ///
  /// A port that accepts only TLS closes a plaintext connection without a reason, which looks like
  /// a connection that broke during the call. So if the node has never answered in plaintext, it is
  /// probed for TLS.
  Failure failure(Throwable thrown) {
    Failure failure = Failure.of(thrown);
    boolean broke =
        failure.kind() == Failure.Kind.OUTCOME_UNKNOWN
            && Status.fromThrowable(thrown).getCode() == Status.Code.UNAVAILABLE;
    if (!broke || !mayRequireTls) {
      return failure;
    }
    mayRequireTls = TlsProbe.isAnswered(address);
    return mayRequireTls
        ? new Failure.TlsMismatch(
            "the node accepts only TLS connections, and the client was given no"
                + " certificate of the cluster's CA")
        : failure;
  }

  <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
    return call(method, request, timeout, new EarlierAttempts());
  }

  <Q, R> R call(
      MethodDescriptor<Q, R> method, Q request, Duration timeout, EarlierAttempts earlier) {
    R response = send(method, request, timeout, earlier);
    mayRequireTls = false;
    return response;
  }

  private <Q, R> R send(
      MethodDescriptor<Q, R> method, Q request, Duration timeout, EarlierAttempts earlier) {
    if (!MULTIPLEXED.contains(method) || sharing == Sharing.NEVER) {
      return callDirectly(method, request, timeout);
    }
    try {
      if (inFlight.incrementAndGet() > 1 && sharing == Sharing.NOT_YET) {
        sharing = Sharing.YES;
      }
      return sharing == Sharing.YES
              && request instanceof MessageLite message
              && message.getSerializedSize() <= MAX_MULTIPLEXED_BYTES
          ? callOverExchange(method, request, message, timeout, earlier)
          : callDirectly(method, request, timeout);
    } finally {
      inFlight.decrementAndGet();
    }
  }

  private <Q, R> R callOverExchange(
      MethodDescriptor<Q, R> method,
      Q request,
      MessageLite message,
      Duration timeout,
      EarlierAttempts earlier) {
    try {
      return response(
          method, exchange().call(method.getFullMethodName(), message, timeout, earlier));
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw failed;
      }
      sharing = Sharing.NEVER;
      return callDirectly(method, request, timeout);
    }
  }

  private <Q, R> R callDirectly(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    return ClientCalls.blockingUnaryCall(channel, method, options, request);
  }

  private static <Q, R> R response(MethodDescriptor<Q, R> method, CarriedResult result) {
    return switch (result.getOutcomeCase()) {
      case RESPONSE -> parsed(method, result.getResponse());
      case STATUS -> throw MultiplexedStream.failure(result);
      case OUTCOME_NOT_SET ->
          throw Status.UNKNOWN.withDescription("the node gave no answer").asRuntimeException();
    };
  }

  /// Parses a response directly. The method's marshaller reads from a stream, and would allocate a
  /// buffer for each message.
  @SuppressWarnings("unchecked")
  private static <R> R parsed(MethodDescriptor<?, R> method, ByteString octets) {
    try {
      PrototypeMarshaller<R> marshaller = (PrototypeMarshaller<R>) method.getResponseMarshaller();
      MessageLite prototype = (MessageLite) marshaller.getMessagePrototype();
      return (R) prototype.getParserForType().parseFrom(octets);
    } catch (InvalidProtocolBufferException malformed) {
      throw Status.INTERNAL
          .withDescription(
              "the node's answer is not a valid message of " + method.getFullMethodName())
          .withCause(malformed)
          .asRuntimeException();
    }
  }

  private synchronized MultiplexedStream exchange() {
    MultiplexedStream open =
        exchange.filter(MultiplexedStream::isOpen).orElseGet(() -> MultiplexedStream.open(channel));
    exchange = Optional.of(open);
    return open;
  }

  /// Opens a stream of responses, which lasts until either side ends it.
  <Q, R> BlockingClientCall<Q, R> stream(MethodDescriptor<Q, R> method, Q request) {
    return ClientCalls.blockingV2ServerStreamingCall(channel, method, CallOptions.DEFAULT, request);
  }

  /// Opens a stream of requests.
  <Q, R> BlockingClientCall<Q, R> upload(MethodDescriptor<Q, R> method) {
    return ClientCalls.blockingClientStreamingCall(channel, method, CallOptions.DEFAULT);
  }
}
