package dev.holdfast.server.exchange;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.v1.CarriedCall;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.ExchangeRequest;
import dev.holdfast.v1.ExchangeResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// One stream that carries calls.
///
/// It requests the next frame only while fewer calls than the limit are under way and the client
/// reads its responses. Otherwise the frame waits at the client.
final class MultiplexedStream extends ServerCall.Listener<ExchangeRequest> {

  /// What all streams of a node share.
  ///
  /// @param methods the methods that can be called, by their full names
  /// @param ending whether the node is shutting down and takes no further calls
  record Shared(
      Map<String, ServerMethodDefinition<?, ?>> methods,
      Executor threads,
      int callsPerStream,
      BooleanSupplier ending) {}

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  private final Shared shared;
  private final ServerCall<ExchangeRequest, ExchangeResponse> stream;
  private final Metadata headers;
  private final Consumer<MultiplexedStream> ended;
  private final ResponseFrames responses;
  private final AtomicInteger underWay = new AtomicInteger();

  /// Runs the calls, see [SerialExecutor].
  private final Executor serial;

  /// Whether the next frame has been asked for.
  private volatile boolean frameRequested;

  private volatile boolean noMore;
  private boolean closed;

  MultiplexedStream(
      Shared shared,
      ServerCall<ExchangeRequest, ExchangeResponse> stream,
      Metadata headers,
      Consumer<MultiplexedStream> ended) {
    this.shared = shared;
    this.stream = stream;
    this.headers = headers;
    this.ended = ended;
    this.serial = new SerialExecutor(shared.threads());
    this.responses = new ResponseFrames(stream, shared.threads(), underWay::get);
  }

  void begin() {
    stream.sendHeaders(new Metadata());
    askForMore();
  }

  /// Requests the next frame if there is capacity for it. The first check is outside the lock,
  /// because every finished call comes here, and a frame has nearly always been requested already.
  private void askForMore() {
    if (!frameRequested) {
      synchronized (this) {
        if (!frameRequested
            && !noMore
            && !closed
            && underWay.get() < shared.callsPerStream()
            && responses.isClientReading()) {
          frameRequested = true;
          stream.request(1);
        }
      }
    }
  }

  @Override
  public void onMessage(ExchangeRequest frame) {
    frameRequested = false;
    if (frame.getCallsCount() > Limits.CARRIED_CALLS) {
      throw new Failure.OverLimit(
              "calls of one frame",
              Limits.CARRIED_CALLS + " calls",
              frame.getCallsCount() + " calls")
          .toException();
    }
    underWay.addAndGet(frame.getCallsCount());
    for (CarriedCall call : frame.getCallsList()) {
      take(call);
    }
    askForMore();
  }

  private void take(CarriedCall call) {
    ServerMethodDefinition<?, ?> method = shared.methods().get(call.getMethod());
    if (method == null) {
      answer(
          CarriedResult.newBuilder()
              .setId(call.getId())
              .setStatus(
                  com.google.rpc.Status.newBuilder()
                      .setCode(Status.Code.UNIMPLEMENTED.value())
                      .setMessage("This node cannot multiplex calls of " + call.getMethod()))
              .build());
    } else if (shared.ending().getAsBoolean()) {
      answer(
          CarriedResult.newBuilder()
              .setId(call.getId())
              .setStatus(
                  StatusProto.fromThrowable(
                      new Failure.Unavailable(
                              "This node is being shut down; try another", RETRY_AFTER)
                          .toException()))
              .build());
    } else {
      carry(method, call);
    }
  }

  /// Admits or refuses a call in the order of the stream. The call then runs without waiting for
  /// those before it.
  private <Q, R> void carry(ServerMethodDefinition<Q, R> method, CarriedCall call) {
    MultiplexedServerCall<Q, R> serverCall =
        new MultiplexedServerCall<>(
            stream,
            method.getMethodDescriptor(),
            call.getId(),
            CallDeadline.within(call.getTimeoutMillis()),
            this::answer);
    if (serverCall.begin(method.getServerCallHandler(), headers)) {
      ByteString request = call.getRequest();
      serial.execute(() -> serverCall.receive(request));
    }
  }

  private void answer(CarriedResult result) {
    responses.add(result);
    if (underWay.decrementAndGet() < shared.callsPerStream()) {
      askForMore();
    }
    endIfIdle();
  }

  @Override
  public void onReady() {
    responses.flush();
    askForMore();
  }

  @Override
  public void onHalfClose() {
    endWhenIdle();
  }

  /// Takes no further frame, and ends the stream when every call is answered.
  void endWhenIdle() {
    noMore = true;
    endIfIdle();
  }

  private void endIfIdle() {
    if (!noMore) {
      return;
    }
    synchronized (this) {
      if (closed || underWay.get() > 0) {
        return;
      }
      closed = true;
    }
    responses.end();
  }

  @Override
  public void onComplete() {
    onEnd();
  }

  @Override
  public void onCancel() {
    onEnd();
  }

  private void onEnd() {
    synchronized (this) {
      closed = true;
    }
    ended.accept(this);
  }

  /// Puts the results of a stream's calls into frames.
  ///
  /// If few calls are under way, the thread that has a result sends it at once. If many are, more
  /// results are about to come. A task is then queued behind the running calls, and sends all
  /// results that exist by then in one frame.
  private static final class ResponseFrames {

    /// How many bytes of results may wait for a client that does not read.
    private static final long MAX_QUEUED_BYTES = 1 << 20;

    private static final int FRAME_OCTETS = 256 << 10;
    private static final int FEW_CALLS = 4;

    private final ServerCall<ExchangeRequest, ExchangeResponse> stream;
    private final Executor threads;
    private final IntSupplier underWay;
    private final Queue<CarriedResult> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();

    /// How many times sending was requested since a thread began to send; 0 if no thread is
    /// sending.
    private final AtomicInteger sendRequests = new AtomicInteger();

    private volatile boolean noMore;
    private boolean ended;

    /// @param underWay how many calls have no result yet
    ResponseFrames(
        ServerCall<ExchangeRequest, ExchangeResponse> stream,
        Executor threads,
        IntSupplier underWay) {
      this.stream = stream;
      this.threads = threads;
      this.underWay = underWay;
    }

    /// Whether the client reads as fast as calls are answered.
    boolean isClientReading() {
      return queuedBytes.get() < MAX_QUEUED_BYTES;
    }

    void add(CarriedResult result) {
      queuedBytes.addAndGet(result.getSerializedSize());
      waiting.add(result);
      if (sendRequests.getAndIncrement() > 0) {
        return;
      }
      if (underWay.getAsInt() <= FEW_CALLS) {
        send();
      } else {
        SerialExecutor.behind(this::send, threads);
      }
    }

    /// Sends the queued results, if the stream is ready for them.
    void flush() {
      if (sendRequests.getAndIncrement() == 0) {
        send();
      }
    }

    /// Ends the stream once everything is sent.
    void end() {
      noMore = true;
      flush();
    }

    /// Only the thread that has raised `sendRequests` from 0 runs this, and it continues until no
    /// further request has arrived.
    private void send() {
      int seen;
      do {
        seen = sendRequests.get();
        while (!waiting.isEmpty() && stream.isReady() && !stream.isCancelled()) {
          stream.sendMessage(frame());
        }
        if (noMore && waiting.isEmpty() && !ended && !stream.isCancelled()) {
          ended = true;
          stream.close(Status.OK, new Metadata());
        }
      } while (sendRequests.addAndGet(-seen) > 0);
    }

    private ExchangeResponse frame() {
      ExchangeResponse.Builder frame = ExchangeResponse.newBuilder();
      long octets = 0;
      CarriedResult next = waiting.peek();
      while (next != null
          && (octets == 0 || octets + next.getSerializedSize() <= FRAME_OCTETS)
          && frame.getResultsCount() < Limits.CARRIED_CALLS) {
        octets += next.getSerializedSize();
        frame.addResults(waiting.remove());
        next = waiting.peek();
      }
      queuedBytes.addAndGet(-octets);
      return frame.build();
    }
  }
}
