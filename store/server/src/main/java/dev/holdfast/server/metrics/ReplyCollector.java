package dev.holdfast.server.metrics;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.server.ReplyCounts;
import dev.holdfast.dns.server.ReplyCounts.QueryType;
import dev.holdfast.record.DomainName;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/// Adds up the DNS replies of all threads when the metrics are read.
final class ReplyCollector implements MultiCollector {

  private static final double NANOS_PER_SECOND = 1e9;

  private final List<ReplyCounts> threads = new CopyOnWriteArrayList<>();

  void add(ReplyCounts counts) {
    threads.add(counts);
  }

  @Override
  public MetricSnapshots collect() {
    HistogramSnapshot.Builder times =
        HistogramSnapshot.builder()
            .name("holdfast_dns_replies_seconds")
            .help("Time from reading a DNS request until its reply is ready");
    CounterSnapshot.Builder queries =
        CounterSnapshot.builder()
            .name("holdfast_dns_queries")
            .help("DNS replies, by the record type that was asked for");
    for (Transport transport : Transport.values()) {
      for (Rcode rcode : Rcode.values()) {
        times.dataPoint(times(transport, rcode));
        for (QueryType type : QueryType.values()) {
          long replies = sum(counts -> counts.replies(transport, rcode, type));
          if (replies > 0) {
            queries.dataPoint(
                CounterDataPointSnapshot.builder()
                    .labels(labels(transport, rcode).add("type", type.name()))
                    .value(replies)
                    .build());
          }
        }
      }
    }
    CounterSnapshot.Builder zones =
        CounterSnapshot.builder()
            .name("holdfast_dns_zone_queries")
            .help(
                "DNS replies for each of the first 1000 zones that were asked for. The zone `other` has the rest, and names in no zone");
    repliesByZone()
        .forEach((zone, replies) ->
            replies.forEach((rcode, count) ->
                zones.dataPoint(
                    CounterDataPointSnapshot.builder()
                        .labels(
                            Labels.of(
                                "rcode",
                                rcode,
                                "zone",
                                zone.map(DomainName::toString).orElse("other")))
                        .value(count)
                        .build())));
    return MetricSnapshots.of(queries.build(), times.build(), zones.build());
  }

  Map<Optional<DomainName>, Map<String, Long>> repliesByZone() {
    Map<Optional<DomainName>, Map<String, Long>> replies = new HashMap<>();
    for (ReplyCounts counts : threads) {
      BiConsumer<Optional<DomainName>, Integer> add =
          (zone, number) -> {
            for (Rcode rcode : Rcode.values()) {
              long count = counts.repliesInZone(number, rcode);
              if (count > 0) {
                replies
                    .computeIfAbsent(zone, _ -> new TreeMap<>())
                    .merge(rcode.name(), count, Long::sum);
              }
            }
          };
      counts.zones().numbers().forEach((apex, number) -> add.accept(Optional.of(apex), number));
      add.accept(Optional.empty(), CountedZones.OTHER);
    }
    return replies;
  }

  private HistogramDataPointSnapshot times(Transport transport, Rcode rcode) {
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    List<Long> bounds = ReplyCounts.TIME_BOUNDS_NANOS;
    for (int i = 0; i <= bounds.size(); i++) {
      int group = i;
      buckets.bucket(
          i < bounds.size() ? bounds.get(i) / NANOS_PER_SECOND : Double.POSITIVE_INFINITY,
          sum(counts -> counts.replies(transport, rcode, group)));
    }
    return HistogramDataPointSnapshot.builder()
        .labels(labels(transport, rcode))
        .classicHistogramBuckets(buckets.build())
        .sum(sum(counts -> counts.nanos(transport, rcode)) / NANOS_PER_SECOND)
        .build();
  }

  private static Labels labels(Transport transport, Rcode rcode) {
    return Labels.of("rcode", rcode.name(), "transport", name(transport));
  }

  static String name(Transport transport) {
    return transport.name().toLowerCase(Locale.ROOT);
  }

  /// The longest time since the last call.
  long takeLongestNanos(Transport transport, Rcode rcode) {
    return threads.stream()
        .mapToLong(counts -> counts.takeLongestNanos(transport, rcode))
        .max()
        .orElse(0);
  }

  /// Replies since the start by response code, over all transports.
  Map<String, Long> repliesByRcode() {
    Map<String, Long> replies = new TreeMap<>();
    for (Rcode rcode : Rcode.values()) {
      long count = 0;
      for (Transport transport : Transport.values()) {
        for (QueryType type : QueryType.values()) {
          count += sum(counts -> counts.replies(transport, rcode, type));
        }
      }
      if (count > 0) {
        replies.put(rcode.name(), count);
      }
    }
    return replies;
  }

  private long sum(ToLongFunction<ReplyCounts> count) {
    return threads.stream().mapToLong(count).sum();
  }
}
