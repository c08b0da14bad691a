package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.State;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.drift.DriftMonitor.Reading;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.metrics.DriftMeter;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.server.refresh.NameConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a survey of drift that hangs or fails holds up no reader, and every reader learns whether
/// its result is current.
class DriftMonitorTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final AtomicInteger begun = new AtomicInteger();
  private final DriftMonitor monitor = new DriftMonitor("n1", this::survey);

  /// A survey ends when this future does, and fails if it has failed.
  private volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

  @AfterEach
  void close() {
    end.complete(null);
    monitor.close();
  }

  /// The time of each survey is its number, in seconds.
  private DriftScan survey() {
    Instant time = Instant.ofEpochSecond(begun.incrementAndGet());
    end.join();
    return new DriftScan(
        new WaitingNames(), NameConditions.NONE, State.EMPTY, time, Optional.empty());
  }

  private static long number(Reading reading) {
    return reading.result().orElseThrow().time().getEpochSecond();
  }

  private Reading current() {
    return await().atMost(TIMEOUT).until(monitor::read, reading -> reading.lag().isZero());
  }

  @Test
  void aReaderGetsTheLastResultAndItsAgeWhileASurveyHangs() {
    long last = number(current());
    end = new CompletableFuture<>();

    Reading reading = monitor.read();

    assertThat(number(reading)).isEqualTo(last);
    assertThat(reading.lag()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void readersThatArriveDuringASurveyShareTheNextOne() {
    end = new CompletableFuture<>();
    monitor.read();
    await().atMost(TIMEOUT).until(() -> begun.get() == 1);
    monitor.read();
    monitor.read();

    end.complete(null);
    await().atMost(TIMEOUT).until(() -> begun.get() >= 2);
    AtomicInteger reads = new AtomicInteger();
    Reading reading =
        await()
            .atMost(TIMEOUT)
            .until(
                () -> {
                  reads.incrementAndGet();
                  return monitor.read();
                },
                it -> it.lag().isZero());

    assertThat(number(reading)).isBetween(3L, 2L + reads.get());
  }

  @Test
  void aFailedSurveyLeavesTheLastResultAndTheNextOneReplacesIt() {
    long last = number(current());
    end = CompletableFuture.failedFuture(new IllegalStateException("a bug"));

    Reading reading = monitor.read();

    assertThat(number(reading)).isEqualTo(last);
    assertThat(reading.lag()).isPositive();
    end = CompletableFuture.completedFuture(null);
    assertThat(number(current())).isGreaterThan(last);
  }

  @Test
  void aScrapeBeforeTheFirstResultClaimsNoCount() {
    end = new CompletableFuture<>();
    try (Metrics metrics = new Metrics("0.0.0")) {
      DriftMeter.bind(monitor, metrics);

      assertThat(metrics.scrape())
          .contains(
              "holdfast_plan_waiting_seconds NaN", "holdfast_drift_names{cause=\"frozen\"} NaN")
          .containsPattern("\nholdfast_drift_lag_seconds [1-9]");

      end.complete(null);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(metrics.scrape())
                  .contains(
                      "holdfast_plan_waiting_seconds 0.0\n", "holdfast_drift_lag_seconds 0.0\n"));
    }
  }
}
