package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A streamed response that shows the store at one moment, such as a backup. Until the first
/// message arrives, a failure leads to an attempt at another node. After that it ends the stream,
/// because no other node could continue from the same moment.
final class MomentStream<Q, R> implements AutoCloseable {

  private final BlockingClientCall<Q, R> call;
  private final R first;
  private final Duration timeout;

  private MomentStream(BlockingClientCall<Q, R> call, R first, Duration timeout) {
    this.call = call;
    this.first = first;
    this.timeout = timeout;
  }

  static <Q, R> MomentStream<Q, R> open(Calls calls, MethodDescriptor<Q, R> method, Q request) {
    Attempts attempts = calls.attemptsOfRead();
    while (true) {
      Node node = calls.nodes().current();
      BlockingClientCall<Q, R> call = node.stream(method, request);
      try {
        R first =
            receive(call, attempts.timeout())
                .orElseThrow(
                    () -> Status.UNKNOWN.withDescription("the response is empty").asException());
        return new MomentStream<>(call, first, calls.options().deadline());
      } catch (StatusException thrown) {
        call.cancel("another node is asked", null);
        Failure failure = node.failure(thrown);
        calls.moveOn(node, failure);
        attempts.failed(node.address(), failure);
      }
    }
  }

  R first() {
    return first;
  }

  /// The next message after the first; empty at the end.
  Optional<R> next() throws StatusException {
    return receive(call, timeout);
  }

  private static <R> Optional<R> receive(BlockingClientCall<?, R> call, Duration timeout)
      throws StatusException {
    try {
      return Optional.ofNullable(call.read(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException late) {
      throw Status.DEADLINE_EXCEEDED.withDescription("the node stopped responding").asException();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asException();
    }
  }

  @Override
  public void close() {
    call.cancel("the stream is closed", null);
  }
}
