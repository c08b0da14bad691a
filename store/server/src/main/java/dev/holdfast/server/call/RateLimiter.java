package dev.holdfast.server.call;

import dev.holdfast.contract.Failure;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Limits the calls of each caller per second at this node. Calls above the limit are refused at
/// once.
///
/// Nodes and the fast lane are exempt, so an operator can freeze an endpoint even while a flood of
/// their own calls is changing it. Reports of backends are exempt too. A forwarded call counts at
/// both nodes, under the same name.
public final class RateLimiter implements ServerInterceptor {

  /// How many callers are tracked at a time. Further callers share one rate until others become
  /// idle.
  static final int MAX_CALLERS = 10_000;

  private static final String FURTHER_CALLERS = "";

  private final Lanes lanes;
  private final Optional<Integer> perSecond;
  private final LongSupplier clock;
  private final Map<String, TokenBucket> buckets = new ConcurrentHashMap<>();

  /// @param perSecond calls a second, absent where there is no limit
  /// @param clock nanoseconds from an arbitrary origin
  public RateLimiter(Lanes lanes, Optional<Integer> perSecond, LongSupplier clock) {
    this.lanes = lanes;
    this.perSecond = perSecond;
    this.clock = clock;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Lane lane = lanes.of(call.getMethodDescriptor());
    if (lane != Lane.FAST && lane != Lane.REPORTS) {
      admit(CallerInterceptor.identity());
    }
    return next.startCall(call, headers);
  }

  /// Counts a call of `caller`; fails if it is one too many.
  public void admit(Identity caller) {
    if (perSecond.isEmpty() || caller instanceof Identity.Node) {
      return;
    }
    String name =
        remembered(caller instanceof Identity.Named named ? named.name() : FURTHER_CALLERS);
    Optional<Duration> wait =
        buckets
            .computeIfAbsent(name, _ -> new TokenBucket(perSecond.get(), clock.getAsLong()))
            .take(clock.getAsLong());
    if (wait.isPresent()) {
      throw new Failure.OverLimit(
              "calls of %s at this node".formatted(name.isEmpty() ? "further clients" : name),
              perSecond.get() + " a second",
              "one more",
              wait)
          .toException();
    }
  }

  /// The name under which a caller is counted.
  private String remembered(String name) {
    if (buckets.containsKey(name)) {
      return name;
    }
    if (buckets.size() >= MAX_CALLERS) {
      buckets.values().removeIf(bucket -> bucket.isFull(clock.getAsLong()));
    }
    return buckets.size() < MAX_CALLERS ? name : FURTHER_CALLERS;
  }

  int remembered() {
    return buckets.size();
  }
}
