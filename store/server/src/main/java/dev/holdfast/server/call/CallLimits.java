package dev.holdfast.server.call;

import com.google.protobuf.MessageLite;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.RequestSize;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.v1.ExchangeRequest;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// Limits the load of a node. It limits the size of each request, and for each [Lane] the number of
/// concurrent calls and streams and the total size of their requests. A call that exceeds a limit
/// is never queued, but refused at once with the limit's name.
public final class CallLimits implements ServerInterceptor {

  private final Lanes lanes;
  private final Map<Lane, Capacity> capacities = new EnumMap<>(Lane.class);

  /// @param calls how many unary calls may be under way. Reads and changes are counted separately
  /// @param streams how many streams, such as watches, may be open. Reads and changes are counted
  ///   separately
  /// @param octets how many bytes the requests of all changes under way may have together
  public CallLimits(Lanes lanes, int calls, int streams, int octets) {
    this.lanes = lanes;
    capacities.put(Lane.FAST, Capacity.ofFast());
    capacities.put(Lane.REPORTS, Capacity.ofReports());
    capacities.put(Lane.READS, Capacity.ofReads(calls, streams, octets));
    capacities.put(Lane.BULK, Capacity.ofBulk(calls, streams, octets));
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Capacity capacity = capacities.get(lanes.of(call.getMethodDescriptor()));
    String caller = CallerInterceptor.name();
    ByteQuota octets = new ByteQuota(capacity.octets(), caller);
    return switch (call.getMethodDescriptor().getType()) {
      case UNARY -> {
        Share share = new Share(capacity.calls().take(caller, 1));
        yield admitted(
            share,
            () ->
                new Unary<>(next.startCall(releasingOnClose(call, share), headers), share, octets));
      }
      case CLIENT_STREAMING, SERVER_STREAMING, BIDI_STREAMING, UNKNOWN -> {
        Share share = new Share(capacity.streams().take(caller, 1));
        yield admitted(
            share,
            () ->
                new Stream<>(
                    next.startCall(releasingOnClose(call, share), headers), share, octets));
      }
    };
  }

  /// Releases the call's share before its caller sees the end and sends the next call.
  private static <Q, R> ServerCall<Q, R> releasingOnClose(ServerCall<Q, R> call, Share share) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      public void close(Status status, Metadata trailers) {
        share.release();
        super.close(status, trailers);
      }
    };
  }

  public int callsUnderWay(Lane lane) {
    return capacities.get(lane).calls().taken();
  }

  public int streamsOpen(Lane lane) {
    return capacities.get(lane).streams().taken();
  }

  public int bytesHeld(Lane lane) {
    return capacities.get(lane).octets().taken();
  }

  /// The quota that the messages of a call are counted in.
  private record ByteQuota(SharedQuota octets, String caller) {
    SharedQuota.Held take(Object message) {
      return octets.take(caller, size(message));
    }
  }

  private interface Start<Q> {
    ServerCall.Listener<Q> start();
  }

  private static <Q> ServerCall.Listener<Q> admitted(Share share, Start<Q> start) {
    try {
      return start.start();
    } catch (RuntimeException | Error thrown) {
      share.release();
      throw thrown;
    }
  }

  private static int size(Object message) {
    MessageLite request = (MessageLite) message;
    // A frame is exempt, because each call in it is checked and refused on its own.
    if (!(request instanceof ExchangeRequest)) {
      RequestSize.excess(request)
          .ifPresent(excess -> {
            throw excess.toException();
          });
    }
    return request.getSerializedSize();
  }

  /// The part of the quotas that one call holds: its slot, and the bytes of its request.
  private static final class Share {
    private final SharedQuota.Held slot;
    private volatile SharedQuota.Held request = SharedQuota.Held.NOTHING;

    Share(SharedQuota.Held slot) {
      this.slot = slot;
    }

    void hold(SharedQuota.Held bytes) {
      request.release();
      request = bytes;
    }

    void release() {
      slot.release();
      request.release();
    }
  }

  /// A unary call, which holds the bytes of its request until it ends.
  private static final class Unary<Q> extends ReleasingListener<Q> {
    private final ByteQuota octets;

    Unary(ServerCall.Listener<Q> listener, Share share, ByteQuota octets) {
      super(listener, share);
      this.octets = octets;
    }

    @Override
    public void onMessage(Q message) {
      share.hold(octets.take(message));
      super.onMessage(message);
    }
  }

  /// A stream, which holds the bytes of each message only while that message is processed.
  private static final class Stream<Q> extends ReleasingListener<Q> {
    private final ByteQuota octets;

    Stream(ServerCall.Listener<Q> listener, Share share, ByteQuota octets) {
      super(listener, share);
      this.octets = octets;
    }

    @Override
    public void onMessage(Q message) {
      SharedQuota.Held bytes = octets.take(message);
      try {
        super.onMessage(message);
      } finally {
        bytes.release();
      }
    }
  }

  /// Releases the share of a call that its caller has cancelled; an answered call has released it
  /// already.
  private abstract static class ReleasingListener<Q> extends SimpleForwardingServerCallListener<Q> {
    final Share share;

    ReleasingListener(ServerCall.Listener<Q> listener, Share share) {
      super(listener);
      this.share = share;
    }

    @Override
    public void onComplete() {
      share.release();
      super.onComplete();
    }

    @Override
    public void onCancel() {
      share.release();
      super.onCancel();
    }
  }

  /// The limits of one lane's calls.
  ///
  /// @param calls counts the unary calls under way
  /// @param streams counts the open streams
  /// @param octets counts the bytes of the requests under way
  private record Capacity(SharedQuota calls, SharedQuota streams, SharedQuota octets) {

    private static final int FAST_CALLS = 64;
    private static final int FAST_BYTES = 8 << 20;

    /// Each planner sends one report at a time.
    private static final int REPORT_CALLS = 2 * (int) Limit.PLANNERS.usual();

    private static final int REPORT_BYTES = 16 << 20;

    /// The capacity for rare calls that must always succeed. It has no limit for each caller.
    static Capacity ofFast() {
      return shared("urgent calls", FAST_CALLS, FAST_CALLS, FAST_BYTES);
    }

    /// Capacity for reports of backends, of which no caller may take more than half.
    static Capacity ofReports() {
      return new Capacity(
          new SharedQuota("reports under way at this node", "", REPORT_CALLS, half(REPORT_CALLS)),
          new SharedQuota("streams of reports open at this node", "", 0, 0),
          new SharedQuota(
              "reports under way at this node together",
              " bytes",
              REPORT_BYTES,
              half(REPORT_BYTES)));
    }

    /// Capacity for reads. Their requests are small.
    static Capacity ofReads(int calls, int streams, int octets) {
      return shared("reads", calls, streams, atLeastARequest(octets / 4));
    }

    /// Capacity for changes, of which no caller may take more than half.
    static Capacity ofBulk(int calls, int streams, int octets) {
      return new Capacity(
          new SharedQuota("changes under way at this node", "", calls, half(calls)),
          new SharedQuota("streams of changes open at this node", "", streams, half(streams)),
          new SharedQuota(
              "requests for changes under way at this node together",
              " bytes",
              octets,
              atLeastARequest(half(octets))));
    }

    private static Capacity shared(String things, int calls, int streams, int octets) {
      return new Capacity(
          new SharedQuota(things + " under way at this node", "", calls, calls),
          new SharedQuota(
              "streams of %s open at this node".formatted(things), "", streams, streams),
          new SharedQuota(
              "requests of %s under way at this node together".formatted(things),
              " bytes",
              octets,
              octets));
    }

    private static int half(int limit) {
      return (limit + 1) / 2;
    }

    private static int atLeastARequest(int octets) {
      return Math.max(octets, Limits.REQUEST_OCTETS);
    }
  }

  /// A quota that all callers share. No caller may take more than its part, so that the others can
  /// continue.
  private static final class SharedQuota {

    /// The pause that a refused caller is asked to make. Most calls under way finish within it.
    private static final Duration RETRY_AFTER = Duration.ofMillis(500);

    private final String subject;
    private final String unit;
    private final int limit;
    private final int share;
    private final Semaphore free;
    private final Map<String, Integer> takenByCaller = new ConcurrentHashMap<>();

    /// @param share how much of the `limit` one caller may take
    SharedQuota(String subject, String unit, int limit, int share) {
      this.subject = subject;
      this.unit = unit;
      this.limit = limit;
      this.share = share;
      this.free = new Semaphore(limit);
    }

    /// Takes `count` units for `caller`, or throws an exception that names the limit.
    Held take(String caller, int count) {
      if (share < limit) {
        takeShare(caller, count);
      }
      if (!free.tryAcquire(count)) {
        returnShare(caller, count);
        throw over(subject, limit, taken(), count);
      }
      return new Held(
          () -> {
            free.release(count);
            returnShare(caller, count);
          },
          new AtomicBoolean());
    }

    private void takeShare(String caller, int count) {
      int taken = takenByCaller.merge(caller, count, Integer::sum);
      if (taken > share) {
        returnShare(caller, count);
        throw over(subject + " by " + caller, share, taken - count, count);
      }
    }

    private void returnShare(String caller, int count) {
      takenByCaller.computeIfPresent(
          caller, (_, taken) -> taken == count ? null : Integer.valueOf(taken - count));
    }

    private RuntimeException over(String what, int most, int taken, int more) {
      return new Failure.OverLimit(
              what, most + unit, taken + unit + ", and " + more + " more", Optional.of(RETRY_AFTER))
          .toException();
    }

    int taken() {
      return limit - free.availablePermits();
    }

    /// A part of the quota that was taken. Releasing it a second time has no effect.
    record Held(Runnable onRelease, AtomicBoolean released) {

      static final Held NOTHING = new Held(() -> {}, new AtomicBoolean());

      void release() {
        if (released.compareAndSet(false, true)) {
          onRelease.run();
        }
      }
    }
  }
}
