package dev.holdfast.server.metrics;

import dev.holdfast.server.call.CallLimits;
import dev.holdfast.server.call.Lane;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleFunction;

/// Counts and times calls by method and status, refusals by rule, and what callers measure.
public final class CallMeter implements ServerInterceptor {

  private final MeterRegistry registry;
  private final Map<Ending, Timer> timers = new ConcurrentHashMap<>();

  /// Is there from the start: an alert on its increase would miss the first failure otherwise.
  private final Counter failed;

  public CallMeter(MeterRegistry registry) {
    this.registry = registry;
    this.failed =
        Counter.builder("holdfast.grpc.failed")
            .description("gRPC calls that failed because of a bug. The node's log has the cause")
            .register(registry);
  }

  /// Adds gauges for what `limits` holds.
  public void watch(CallLimits limits) {
    for (Lane lane : Lane.values()) {
      gauge(
          "calls",
          "gRPC calls in progress. The setting `limits.calls` limits them",
          it -> it.callsUnderWay(lane),
          limits,
          lane);
      gauge(
          "streams",
          "Open gRPC streams. The setting `limits.streams` limits them",
          it -> it.streamsOpen(lane),
          limits,
          lane);
      gauge(
          "request.octets",
          "Total size of the requests of all calls in progress, in bytes. The setting"
              + " `limits.request_octets` limits it",
          it -> it.bytesHeld(lane),
          limits,
          lane);
    }
  }

  private void gauge(
      String what,
      String description,
      ToDoubleFunction<CallLimits> value,
      CallLimits limits,
      Lane lane) {
    Gauge.builder("holdfast.grpc.open." + what, limits, value)
        .description(description)
        .tag("lane", lane.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }

  /// Counts one refusal by `rule`.
  public void refused(String rule) {
    Counter.builder("holdfast.refusals")
        .description(
            "Refusals, by the rule that refused. The leader counts one for each" + " refused name")
        .tag("rule", rule)
        .register(registry)
        .increment();
  }

  /// Notes how long the name servers of an external provider took to answer with a change.
  public void targetAnswered(String target, Duration delay) {
    Timer.builder("holdfast.target.delay")
        .description(
            "Time from a change until the name servers of an external provider answer with"
                + " it. Only enactors for Route 53 report it")
        .tag("target", target)
        .register(registry)
        .record(delay);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Measured measured = new Measured(call.getMethodDescriptor());
    ServerCall<Q, R> closing =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void close(Status status, Metadata trailers) {
            measured.ended(status.getCode());
            super.close(status, trailers);
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(closing, headers)) {
      @Override
      public void onCancel() {
        measured.ended(Status.Code.CANCELLED);
        super.onCancel();
      }
    };
  }

  /// One call, which ends once: by its service, or by its caller going away.
  private final class Measured {
    private final MethodDescriptor<?, ?> method;
    private final long begunNanos = System.nanoTime();
    private final AtomicBoolean ended = new AtomicBoolean();

    Measured(MethodDescriptor<?, ?> method) {
      this.method = method;
    }

    void ended(Status.Code code) {
      if (ended.compareAndSet(false, true)) {
        record(method, code, System.nanoTime() - begunNanos);
      }
    }
  }

  /// Finding a timer in the registry costs as much as a small call does; so each is found once.
  private record Ending(String method, Status.Code code) {}

  private void record(MethodDescriptor<?, ?> method, Status.Code code, long nanos) {
    if (code == Status.Code.INTERNAL) {
      failed.increment();
    }
    timers
        .computeIfAbsent(
            new Ending(method.getFullMethodName(), code), ending -> timer(method, ending.code()))
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer timer(MethodDescriptor<?, ?> method, Status.Code code) {
    return Timer.builder("holdfast.grpc.calls")
        .description(
            "Duration of finished gRPC calls. A forwarded call counts at both nodes, and a"
                + " stream counts when it closes")
        .tag("service", String.valueOf(method.getServiceName()))
        .tag("method", String.valueOf(method.getBareMethodName()))
        .tag("code", code.name())
        .serviceLevelObjectives(
            Duration.ofMillis(1),
            Duration.ofMillis(5),
            Duration.ofMillis(25),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofSeconds(2),
            Duration.ofSeconds(10))
        .register(registry);
  }
}
