package dev.holdfast.server.gateway;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A call as interceptors and services see it, whose request came over HTTP.
///
/// Services respond from threads that must not wait for a browser. So responses go through a queue,
/// and the thread of the HTTP request writes them.
final class HttpCall<Q, R> extends ServerCall<Q, R> {

  static final Status TOO_LATE =
      Status.DEADLINE_EXCEEDED.withDescription("The node did not answer in time");

  /// Responses in the queue from which on a stream waits.
  private static final int QUEUED = 4;

  private sealed interface Event<R> {
    record Message<R>(R message) implements Event<R> {}

    record End<R>(Status status, Metadata trailers) implements Event<R> {}

    record TimeUp<R>() implements Event<R> {}

    record Abandoned<R>() implements Event<R> {}
  }

  private final MethodDescriptor<Q, R> method;
  private final Attributes connection;
  private final BlockingQueue<Event<R>> events = new LinkedBlockingQueue<>();
  private volatile boolean cancelled;

  /// @param connection identifies the caller, as the attributes of a gRPC connection do
  HttpCall(MethodDescriptor<Q, R> method, Attributes connection) {
    this.method = method;
    this.connection = connection;
  }

  /// Makes the call and returns once it is over. A stream that has lasted for `limit` ends without
  /// an error.
  ///
  /// @throws io.grpc.StatusRuntimeException if the call fails
  void run(
      ServerMethodDefinition<Q, R> definition,
      Metadata headers,
      Q request,
      Optional<Duration> limit,
      ApiBridge.Sink<R> sink)
      throws IOException {
    Optional<Long> deadline = limit.map(it -> System.nanoTime() + it.toNanos());
    Listener<Q> listener = definition.getServerCallHandler().startCall(this, headers);
    boolean complete = false;
    try {
      listener.onMessage(request);
      listener.onHalfClose();
      while (!complete) {
        switch (next(deadline)) {
          case Event.Message<R>(R message) -> {
            sink.accept(message);
            listener.onReady();
          }
          case Event.End<R>(Status status, Metadata trailers) -> {
            complete = true;
            listener.onComplete();
            if (!status.isOk()) {
              throw status.asRuntimeException(trailers);
            }
          }
          case Event.TimeUp<R>() -> {
            if (method.getType() == MethodDescriptor.MethodType.UNARY) {
              throw TOO_LATE.asRuntimeException();
            }
            return;
          }
          case Event.Abandoned<R>() -> throw new IOException("the client has left");
        }
      }
    } finally {
      if (!complete) {
        cancelled = true;
        listener.onCancel();
      }
    }
  }

  /// Cancels the call, because its client has left. Any thread may call this.
  void abandon() {
    events.add(new Event.Abandoned<>());
  }

  private Event<R> next(Optional<Long> deadline) throws IOException {
    try {
      return deadline.isEmpty()
          ? events.take()
          : Objects.requireNonNullElseGet(
              events.poll(deadline.get() - System.nanoTime(), TimeUnit.NANOSECONDS),
              Event.TimeUp::new);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node stops", stopping);
    }
  }

  @Override
  public void sendMessage(R message) {
    events.add(new Event.Message<>(message));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    events.add(new Event.End<>(status, trailers));
  }

  @Override
  public boolean isReady() {
    return events.size() < QUEUED;
  }

  @Override
  public void request(int messages) {
    // There is one, and it has come.
  }

  @Override
  public void sendHeaders(Metadata headers) {
    // The response has those of HTTP.
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Attributes getAttributes() {
    return connection;
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
