package dev.holdfast.chaos.run.client;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.RefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/// Throughput and latency of clients in each interval of the run. Thread-safe.
public final class Samples {

  /// @param done responses, refusals included
  /// @param failed calls without a response
  public record Interval(long done, long failed, double p50Millis, double p99Millis) {}

  private static final long MAX_MICROS = 120_000_000;

  private final Stopwatch stopwatch;
  private final Duration width;
  private final Map<Work, List<Bin>> bins = new EnumMap<>(Work.class);

  private static final class Bin {
    final Histogram micros = new Histogram(MAX_MICROS, 2);
    long failed;
  }

  public Samples(Stopwatch stopwatch, Duration width) {
    this.stopwatch = stopwatch;
    this.width = width;
    for (Work work : Work.values()) {
      bins.put(work, new ArrayList<>());
    }
  }

  /// Measures a call. A refusal counts as a response.
  public <T> T time(Work work, Supplier<T> call) {
    Duration began = stopwatch.elapsed();
    try {
      T result = call.get();
      done(work, began);
      return result;
    } catch (RefusedException refused) {
      done(work, began);
      throw refused;
    } catch (HoldfastException failed) {
      failed(work);
      throw failed;
    }
  }

  synchronized void done(Work work, Duration began) {
    Duration now = stopwatch.elapsed();
    long micros = now.minus(began).toNanos() / 1000;
    bin(work, now).micros.recordValue(Math.min(micros, MAX_MICROS));
  }

  private synchronized void failed(Work work) {
    bin(work, stopwatch.elapsed()).failed++;
  }

  private Bin bin(Work work, Duration at) {
    List<Bin> all = bins.get(work);
    int index = (int) at.dividedBy(width);
    while (all.size() <= index) {
      all.add(new Bin());
    }
    return all.get(index);
  }

  public synchronized List<Interval> of(Work work) {
    return bins.get(work).stream()
        .map(bin ->
            new Interval(
                bin.micros.getTotalCount(),
                bin.failed,
                bin.micros.getValueAtPercentile(50) / 1e3,
                bin.micros.getValueAtPercentile(99) / 1e3))
        .toList();
  }

  public long total(Work work) {
    return of(work).stream().mapToLong(Interval::done).sum();
  }
}
