package dev.holdfast.client;

import com.google.protobuf.Message;
import dev.holdfast.client.MultiplexedStream.EarlierAttempts;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.RequestSize;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Sends unary calls, and retries them until they succeed, fail permanently, or run out of time.
final class Calls {

  private final Nodes nodes;
  private final ClientOptions options;
  private final LongSupplier deadlineClock;

  Calls(Nodes nodes, ClientOptions options) {
    this(nodes, options, System::nanoTime);
  }

  /// @param deadlineClock the monotonic clock, in nanoseconds, by which the deadline of a call
  ///   passes
  Calls(Nodes nodes, ClientOptions options, LongSupplier deadlineClock) {
    this.nodes = nodes;
    this.options = options;
    this.deadlineClock = deadlineClock;
  }

  Attempts attemptsOfRead() {
    return Attempts.ofRead(options, deadlineClock);
  }

  Nodes nodes() {
    return nodes;
  }

  ClientOptions options() {
    return options;
  }

  /// Sends a change to the leader. All attempts use the same request id, so the store carries the
  /// change out at most once.
  ///
  /// Throttling is the exception. The store remembers that outcome under the request id, so the
  /// change is retried under a new id. If the caller has chosen the id, it gets the exception
  /// instead.
  <Q extends Message, R extends Message> R change(MethodDescriptor<Q, R> method, Q request) {
    Attempts attempts = Attempts.ofChange(options, deadlineClock);
    boolean renewable = Headers.requestId(request).isEmpty();
    while (true) {
      Q identified = Headers.identified(request);
      attempts.begin(Headers.requestId(identified));
      try {
        return attempt(method, identified, attempts, nodes::leaderOrCurrent);
      } catch (ThrottledException throttled) {
        if (!renewable) {
          throw throttled;
        }
        attempts.backOff(throttled);
      }
    }
  }

  <Q extends Message, R extends Message> R read(MethodDescriptor<Q, R> method, Q request) {
    return attempt(method, request, attemptsOfRead(), nodes::current);
  }

  private <Q extends Message, R extends Message> R attempt(
      MethodDescriptor<Q, R> method, Q request, Attempts attempts, Supplier<Node> choice) {
    requireFitting(request);
    EarlierAttempts earlier = new EarlierAttempts();
    while (true) {
      Node node = choice.get();
      ConcurrencyLimit limit = node.concurrencyLimit(method);
      Optional<ConcurrencyLimit.Permit> taken = limit.take();
      if (taken.isEmpty()) {
        taken = attempts.awaitTurn(limit, node.address());
        // The node may have failed while this call waited.
        if (taken.isEmpty() || !choice.get().equals(node)) {
          taken.ifPresent(ConcurrencyLimit.Permit::close);
          continue;
        }
      }
      try (ConcurrencyLimit.Permit permit = taken.get()) {
        nodes.formats().require(request, attempts.isChange(), node, attempts);
        R response = node.call(method, attempts.withAge(request), attempts.timeout(), earlier);
        permit.served();
        nodes.served(node);
        Headers.of(response).ifPresent(nodes::learn);
        CallLog.served(method, request, node, Headers.of(response));
        return response;
      } catch (StatusRuntimeException thrown) {
        Failure failure = explained(node, method, node.failure(thrown));
        limit.failed(taken.get(), failure);
        CallLog.failed(method, request, node, failure);
        moveOn(node, failure);
        attempts.failed(node.address(), failure);
      }
    }
  }

  /// Replaces gRPC's "Method not found", which a node of an older release returns, by an
  /// explanation.
  private static Failure explained(Node node, MethodDescriptor<?, ?> method, Failure failure) {
    return failure.code() == Status.Code.UNIMPLEMENTED
            && failure.message().startsWith("Method not found")
        ? new Failure.Broken(
            failure.code(),
            "The node at %s does not support %s: it runs an older release, or is not a Holdfast node. During an upgrade (format-not-yet), upgrade that node and try again"
                .formatted(node.address(), method.getBareMethodName()))
        : failure;
  }

  /// Rejects an oversized request before it is sent, because every node would refuse it.
  static void requireFitting(Message request) {
    RequestSize.excess(request)
        .ifPresent(excess -> {
          throw HoldfastException.of(excess);
        });
  }

  /// Switches to the next node if `node` could not serve the call. A node that answered stays in
  /// use, even if it refused the call.
  void moveOn(Node node, Failure failure) {
    switch (failure.kind()) {
      case UNAVAILABLE -> {
        // Only a node that has answered names a pause.
        if (((Failure.Unavailable) failure).retryAfter().isZero()) {
          nodes.failed(node);
        } else {
          nodes.declined(node);
        }
      }
      case TLS_MISMATCH, TOO_LATE, OUTCOME_UNKNOWN, BROKEN -> nodes.failed(node);
      case REFUSED, INVALID_INPUT, NOT_FOUND, OUTCOME_FORGOTTEN -> {}
      case HISTORY_GONE, AUDIT_GONE, OVER_LIMIT, THROTTLED -> {}
      case NOT_PERMITTED, UNAUTHENTICATED -> {}
    }
  }

  /// Logs each attempt at debug level, with the request id that also appears in the nodes' logs.
  private static final class CallLog {

    private static final Logger log = LoggerFactory.getLogger("dev.holdfast.client");

    private CallLog() {}

    static void served(
        MethodDescriptor<?, ?> method,
        Message request,
        Node node,
        Optional<ResponseHeader> header) {
      if (!log.isDebugEnabled()) {
        return;
      }
      LoggingEventBuilder line = named(request);
      if (header.isPresent()) {
        line =
            line.addKeyValue("log_index", header.get().getLogIndex())
                .addKeyValue("revision", header.get().getRevision())
                .addKeyValue("node", header.get().getNodeId());
      }
      line.log("{} was served at {}", method.getBareMethodName(), node.address());
    }

    static void failed(MethodDescriptor<?, ?> method, Message request, Node node, Failure failure) {
      if (log.isDebugEnabled()) {
        named(request)
            .log(
                "{} failed at {}: {}",
                method.getBareMethodName(),
                node.address(),
                failure.getClass().getSimpleName());
      }
    }

    private static LoggingEventBuilder named(Message request) {
      LoggingEventBuilder line = log.atDebug();
      String id = Headers.requestId(request);
      return id.isEmpty() ? line : line.addKeyValue("request_id", id);
    }
  }
}
