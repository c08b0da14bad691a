package dev.holdfast.client;

import com.google.protobuf.MessageLite;
import dev.holdfast.contract.CarriedStatus;
import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.v1.CarriedCall;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.ExchangeRequest;
import dev.holdfast.v1.ExchangeResponse;
import dev.holdfast.v1.SessionServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// A stream to one node that carries many calls, which is cheaper than a gRPC call for each. Every
/// caller waits for its own result, and the results may arrive in any order.
final class MultiplexedStream extends ClientCall.Listener<ExchangeResponse> {

  private final ClientCall<ExchangeRequest, ExchangeResponse> stream;
  private final PendingCalls waiting = new PendingCalls();
  private final AtomicLong ids = new AtomicLong();
  private final FrameSender frames;
  private volatile Optional<StatusRuntimeException> ended = Optional.empty();

  private MultiplexedStream(Channel channel) {
    // Receiving a result only wakes its waiting thread, so the network thread may do it.
    this.stream =
        channel.newCall(
            SessionServiceGrpc.getExchangeMethod(),
            CallOptions.DEFAULT.withExecutor(Runnable::run));
    this.frames = new FrameSender(stream, waiting);
  }

  static MultiplexedStream open(Channel channel) {
    MultiplexedStream exchange = new MultiplexedStream(channel);
    exchange.stream.start(exchange, new Metadata());
    exchange.stream.request(1);
    return exchange;
  }

  boolean isOpen() {
    return ended.isEmpty();
  }

  /// Sends a call on this stream, and waits for its result.
  ///
  /// @throws io.grpc.StatusRuntimeException in the same cases as an ordinary gRPC call
  CarriedResult call(String method, MessageLite request, Duration timeout) {
    long id = ids.incrementAndGet();
    CompletableFuture<CarriedResult> result = waiting.add(id, timeout);
    try {
      frames.add(
          CarriedCall.newBuilder()
              .setId(id)
              .setMethod(method)
              .setRequest(request.toByteString())
              .setTimeoutMillis(millis(timeout))
              .build());
      ended.ifPresent(waiting::failAll);
      return result.get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      throw Status.fromThrowable(cause).asRuntimeException(Status.trailersFromThrowable(cause));
    } finally {
      waiting.remove(id);
    }
  }

  @Override
  public void onMessage(ExchangeResponse frame) {
    frame.getResultsList().forEach(waiting::done);
    stream.request(1);
  }

  @Override
  public void onReady() {
    frames.flush();
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    Status reason =
        status.isOk()
            ? Status.UNKNOWN.withDescription("the node ended the stream without an answer")
            : status;
    StatusRuntimeException failure = reason.asRuntimeException(trailers);
    ended = Optional.of(failure);
    waiting.failAll(failure);
  }

  private static int millis(Duration timeout) {
    return (int) Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE));
  }

  /// The exception for a failed result.
  static RuntimeException failure(CarriedResult result) {
    return CarriedStatus.of(result.getStatus());
  }

  /// The calls of the stream that wait for their results, each with its own timeout.
  ///
  /// A timer for each call would cost as much as the call itself. Instead, one task checks all
  /// calls at a fixed interval, so a call may time out up to one interval late.
  private static final class PendingCalls {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(25);

    private static final ScheduledExecutorService TIMER =
        Executors.newSingleThreadScheduledExecutor(new DaemonThreads("holdfast-client-timer"));

    private record Call(CompletableFuture<CarriedResult> result, Duration timeout, long endNanos) {}

    private final Map<Long, Call> calls = new ConcurrentHashMap<>();
    private final RepeatedWork checkTimeouts =
        new RepeatedWork("checking calls for timeouts", this::checkTimeouts);
    private final AtomicBoolean checkScheduled = new AtomicBoolean();

    int count() {
      return calls.size();
    }

    boolean has(long id) {
      return calls.containsKey(id);
    }

    /// Registers a call, and returns the future for its result.
    CompletableFuture<CarriedResult> add(long id, Duration timeout) {
      CompletableFuture<CarriedResult> result = new CompletableFuture<>();
      calls.put(id, new Call(result, timeout, System.nanoTime() + timeout.toNanos()));
      scheduleCheck();
      return result;
    }

    void remove(long id) {
      calls.remove(id);
    }

    /// Completes a call, unless it has timed out.
    void done(CarriedResult result) {
      Optional.ofNullable(calls.remove(result.getId()))
          .ifPresent(call -> call.result().complete(result));
    }

    void failAll(StatusRuntimeException reason) {
      calls.values().forEach(call -> call.result().completeExceptionally(reason));
    }

    private void scheduleCheck() {
      if (!calls.isEmpty() && checkScheduled.compareAndSet(false, true)) {
        TIMER.schedule(checkTimeouts, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      }
    }

    private void checkTimeouts() {
      long now = System.nanoTime();
      try {
        calls.values().stream()
            .filter(call -> call.endNanos() - now <= 0)
            .forEach(call -> call.result().completeExceptionally(late(call.timeout())));
      } finally {
        checkScheduled.set(false);
        scheduleCheck();
      }
    }

    private static StatusRuntimeException late(Duration timeout) {
      return Status.DEADLINE_EXCEEDED
          .withDescription("the node gave no answer within %d ms".formatted(timeout.toMillis()))
          .asRuntimeException();
    }
  }

  /// Packs calls into the frames of the stream.
  ///
  /// If few calls are open, the calling thread sends its call at once. If many are, another thread
  /// sends all calls that have queued up by the time it runs, so that they share a frame. While the
  /// stream is not ready, calls wait in the queue. A queued call whose caller has given up is
  /// dropped, because a change that arrives late could undo a newer one.
  private static final class FrameSender {

    private static final int FRAME_BYTES = 128 << 10;
    private static final int FEW_CALLS = 4;

    /// The common pool cannot be used, because all its threads may be waiting for results of calls.
    private static final Executor SENDERS = Executors.newWorkStealingPool();

    private final ClientCall<ExchangeRequest, ExchangeResponse> stream;
    private final PendingCalls awaited;
    private final Queue<CarriedCall> waiting = new ConcurrentLinkedQueue<>();

    /// How many times sending was requested since a thread began to send; 0 if no thread is
    /// sending.
    private final AtomicInteger sendRequests = new AtomicInteger();

    /// @param awaited the calls that have no result yet
    FrameSender(ClientCall<ExchangeRequest, ExchangeResponse> stream, PendingCalls awaited) {
      this.stream = stream;
      this.awaited = awaited;
    }

    void add(CarriedCall call) {
      waiting.add(call);
      if (sendRequests.getAndIncrement() > 0) {
        return;
      }
      if (awaited.count() <= FEW_CALLS) {
        send();
      } else {
        SENDERS.execute(this::send);
      }
    }

    /// Sends the queued calls, if the stream is ready for them.
    void flush() {
      if (sendRequests.getAndIncrement() == 0) {
        send();
      }
    }

    /// Only the thread that has raised `sendRequests` from 0 runs this, and it continues until no
    /// further request has arrived.
    private void send() {
      int seen;
      do {
        seen = sendRequests.get();
        while (!waiting.isEmpty() && stream.isReady()) {
          ExchangeRequest frame = frame();
          if (frame.getCallsCount() > 0) {
            stream.sendMessage(frame);
          }
        }
      } while (sendRequests.addAndGet(-seen) > 0);
    }

    private ExchangeRequest frame() {
      ExchangeRequest.Builder frame = ExchangeRequest.newBuilder();
      int octets = 0;
      CarriedCall next = waiting.peek();
      while (next != null
          && (octets == 0 || octets + next.getSerializedSize() <= FRAME_BYTES)
          && frame.getCallsCount() < Limits.CARRIED_CALLS) {
        waiting.remove();
        if (awaited.has(next.getId())) {
          octets += next.getSerializedSize();
          frame.addCalls(next);
        }
        next = waiting.peek();
      }
      return frame.build();
    }
  }
}
