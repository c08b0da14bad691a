package dev.holdfast.server.metrics;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.ReplyCounts;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.record.DomainName;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.distribution.TimeWindowMax;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// Counts the queries and answers of the DNS server. All meters are created beforehand: the
/// answering threads only count.
public final class DnsMeter implements DnsServerListener {

  private static final long MAX_SHOWN_AS_MILLIS = TimeUnit.MINUTES.toMillis(1);
  private static final int WINDOW_PARTS = 3;
  private static final double NANOS_PER_SECOND = 1e9;

  private final ReplyCollector replies = new ReplyCollector();
  private final Map<Transport, PerTransport> byTransport = new EnumMap<>(Transport.class);
  private final Counter refusedConnections;
  private final Supplier<TrafficSampler> samplers;

  public DnsMeter(
      PrometheusMeterRegistry registry, RateLimit limit, Supplier<TrafficSampler> samplers) {
    this.samplers = samplers;
    registry.getPrometheusRegistry().register(replies);
    limited("dropped", limit, RateLimit::dropped, registry);
    limited("truncated", limit, RateLimit::truncated, registry);
    for (Transport transport : Transport.values()) {
      byTransport.put(transport, PerTransport.of(transport, registry));
      for (Rcode rcode : Rcode.values()) {
        longest(transport, rcode, registry);
      }
    }
    refusedConnections =
        Counter.builder("holdfast.dns.refused.connections")
            .description("DNS connections that the node closed at once, because too many were open")
            .register(registry);
  }

  private static void limited(
      String action, RateLimit limit, ToDoubleFunction<RateLimit> count, MeterRegistry registry) {
    FunctionCounter.builder("holdfast.dns.limited", limit, count)
        .description(
            "DNS replies that were dropped or sent truncated, because they exceeded the"
                + " setting `dns.rate_limit`")
        .tag("action", action)
        .register(registry);
  }

  private void longest(Transport transport, Rcode rcode, MeterRegistry registry) {
    TimeWindowMax nanos =
        new TimeWindowMax(registry.config().clock(), MAX_SHOWN_AS_MILLIS, WINDOW_PARTS);
    Gauge.builder(
            "holdfast.dns.replies.seconds.max",
            () -> {
              nanos.record(replies.takeLongestNanos(transport, rcode));
              return nanos.poll() / NANOS_PER_SECOND;
            })
        .description("Longest time that a DNS reply took in the last minute")
        .tag("transport", ReplyCollector.name(transport))
        .tag("rcode", rcode.name())
        .register(registry);
  }

  private record PerTransport(Counter truncated, Counter ignored, Counter dropped, Counter failed) {

    static PerTransport of(Transport transport, MeterRegistry registry) {
      String name = ReplyCollector.name(transport);
      return new PerTransport(
          counter(
              "truncated",
              "DNS replies that were truncated, because they were too large for UDP",
              name,
              registry),
          counter(
              "ignored",
              "DNS messages that the node ignored, because they were not requests",
              name,
              registry),
          counter(
              "dropped",
              "DNS replies that the node could not send, because the network did not accept"
                  + " them",
              name,
              registry),
          counter(
              "failed",
              "DNS requests that failed because of a bug. The node's log has the cause",
              name,
              registry));
    }

    private static Counter counter(
        String what, String description, String transport, MeterRegistry registry) {
      return Counter.builder("holdfast.dns." + what)
          .description(description)
          .tag("transport", transport)
          .register(registry);
    }
  }

  /// Replies since the start by response code; codes without a reply are left out.
  public Map<String, Long> repliesByRcode() {
    return replies.repliesByRcode();
  }

  /// The same for each zone. The empty key has the zones that are not counted apart, and names in
  /// no zone.
  public Map<Optional<DomainName>, Map<String, Long>> repliesByZone() {
    return replies.repliesByZone();
  }

  @Override
  public void counts(ReplyCounts counts) {
    replies.add(counts);
  }

  @Override
  public TrafficSampler sampler() {
    return samplers.get();
  }

  @Override
  public void truncated(Transport transport) {
    byTransport.get(transport).truncated().increment();
  }

  @Override
  public void ignored(Transport transport) {
    byTransport.get(transport).ignored().increment();
  }

  @Override
  public void dropped(Transport transport) {
    byTransport.get(transport).dropped().increment();
  }

  @Override
  public void failed(Transport transport) {
    byTransport.get(transport).failed().increment();
  }

  @Override
  public void connectionRefused() {
    refusedConnections.increment();
  }
}
