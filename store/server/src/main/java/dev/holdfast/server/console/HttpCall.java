package dev.holdfast.server.console;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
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

  /// Receives what the service sends.
  interface Receiver<R> {
    void message(R message) throws IOException;

    void end(Status status, Metadata trailers) throws IOException;
  }

  private sealed interface Event<R> {
    record Message<R>(R message) implements Event<R> {}

    record End<R>(Status status, Metadata trailers) implements Event<R> {}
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

  /// Makes the call and returns once it is over, or has lasted for `limit`.
  void run(
      ServerMethodDefinition<Q, R> definition,
      Metadata headers,
      Q request,
      Duration limit,
      Receiver<R> receiver)
      throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    Listener<Q> listener = definition.getServerCallHandler().startCall(this, headers);
    boolean complete = false;
    try {
      listener.onMessage(request);
      listener.onHalfClose();
      while (!complete) {
        Optional<Event<R>> event = next(deadline);
        if (event.isEmpty()) {
          receiver.end(timeUp(), new Metadata());
          return;
        }
        switch (event.get()) {
          case Event.Message<R>(R message) -> {
            receiver.message(message);
            listener.onReady();
          }
          case Event.End<R>(Status status, Metadata trailers) -> {
            complete = true;
            listener.onComplete();
            receiver.end(status, trailers);
          }
        }
      }
    } finally {
      if (!complete) {
        cancelled = true;
        listener.onCancel();
      }
    }
  }

  private Status timeUp() {
    return method.getType() == MethodDescriptor.MethodType.UNARY ? TOO_LATE : Status.OK;
  }

  private Optional<Event<R>> next(long deadline) {
    try {
      return Optional.ofNullable(events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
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
