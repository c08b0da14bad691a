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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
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

  /// The attempts of one call that have timed out, by the streams that may still carry them.
  static final class EarlierAttempts {
    private final Map<MultiplexedStream, Long> ids = new HashMap<>();
  }

  /// Sends a call on this stream, and waits for its result. If the stream still carries an earlier
  /// attempt, the call first waits for that one, because a copy would only add to the node's load.
  ///
  /// @throws io.grpc.StatusRuntimeException in the same cases as an ordinary gRPC call
  CarriedResult call(
      String method, MessageLite request, Duration timeout, EarlierAttempts earlier) {
    long endNanos = System.nanoTime() + timeout.toNanos();
    Optional<CarriedResult> resumed =
        Optional.ofNullable(earlier.ids.get(this))
            .flatMap(id -> waiting.resume(id, timeout, endNanos).map(result -> await(id, result)));
    // The earlier attempt may have failed only because its deadline was shorter.
    if (resumed.filter(CarriedResult::hasResponse).isPresent()) {
      return resumed.get();
    }
    long id = ids.incrementAndGet();
    CompletableFuture<CarriedResult> result = waiting.add(id, timeout, endNanos);
    frames.add(
        CarriedCall.newBuilder()
            .setId(id)
            .setMethod(method)
            .setRequest(request.toByteString())
            .build());
    try {
      return await(id, result);
    } catch (StatusRuntimeException unanswered) {
      earlier.ids.put(this, id);
      frames.forget(id);
      throw unanswered;
    }
  }

  private CarriedResult await(long id, CompletableFuture<CarriedResult> result) {
    try {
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

    /// The calls that were sent and have no result, also if their callers have stopped waiting.
    private final Set<Long> carried = ConcurrentHashMap.newKeySet();

    private final RepeatedWork checkTimeouts =
        new RepeatedWork("checking calls for timeouts", this::checkTimeouts);
    private final AtomicBoolean checkScheduled = new AtomicBoolean();

    int count() {
      return calls.size();
    }

    /// Notes that a call is about to be sent, and returns the milliseconds that it has left. The
    /// result is empty if its caller has stopped waiting.
    OptionalInt send(long id) {
      Call call = calls.get(id);
      if (call == null) {
        return OptionalInt.empty();
      }
      carried.add(id);
      long millis = TimeUnit.NANOSECONDS.toMillis(call.endNanos() - System.nanoTime());
      return OptionalInt.of((int) Math.max(1, Math.min(millis, Integer.MAX_VALUE)));
    }

    /// Registers a call, and returns the future for its result.
    CompletableFuture<CarriedResult> add(long id, Duration timeout, long endNanos) {
      CompletableFuture<CarriedResult> result = new CompletableFuture<>();
      calls.put(id, new Call(result, timeout, endNanos));
      scheduleCheck();
      return result;
    }

    /// Registers a call again, if it was sent and has no result yet.
    Optional<CompletableFuture<CarriedResult>> resume(long id, Duration timeout, long endNanos) {
      // The call is registered first, so that it cannot miss a result that arrives meanwhile.
      CompletableFuture<CarriedResult> result = add(id, timeout, endNanos);
      if (carried.contains(id)) {
        return Optional.of(result);
      }
      remove(id);
      return Optional.empty();
    }

    void remove(long id) {
      calls.remove(id);
    }

    /// Completes a call, unless it has timed out.
    void done(CarriedResult result) {
      carried.remove(result.getId());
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

    /// Drops a call from the queue, which would otherwise grow as long as the stream is stuck.
    synchronized void forget(long id) {
      waiting.removeIf(call -> call.getId() == id);
    }

    private synchronized ExchangeRequest frame() {
      ExchangeRequest.Builder frame = ExchangeRequest.newBuilder();
      int octets = 0;
      CarriedCall next = waiting.peek();
      while (next != null
          && (octets == 0 || octets + next.getSerializedSize() <= FRAME_BYTES)
          && frame.getCallsCount() < Limits.CARRIED_CALLS) {
        waiting.remove();
        OptionalInt millisLeft = awaited.send(next.getId());
        if (millisLeft.isPresent()) {
          octets += next.getSerializedSize();
          frame.addCalls(next.toBuilder().setTimeoutMillis(millisLeft.getAsInt()));
        }
        next = waiting.peek();
      }
      return frame.build();
    }
  }
}
