package dev.holdfast.cli.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A load does what its options request, counts the results, and includes operations that a stall
/// delayed.
class LoadTest {

  private static final LoadOptions SHORT =
      LoadOptions.DEFAULT.withInFlight(4).lasting(Duration.ZERO, Duration.ofMillis(300));

  /// A target with handwritten results.
  private interface Answer extends Target {
    @Override
    default String name() {
      return "answer";
    }

    @Override
    default void prepare(Values values, int keys) {
      // Needs no preparation.
    }

    @Override
    default void close() {
      // Holds no resources.
    }
  }

  @Test
  void aStallCountsForEveryOperationDueMeanwhile() throws InterruptedException {
    AtomicBoolean stalled = new AtomicBoolean();
    Answer target =
        (_, _, _) -> {
          if (stalled.compareAndSet(false, true)) {
            sleep(200);
          }
          return Result.DONE;
        };

    LoadReport report = Load.run(target, SHORT.withInFlight(1).withRate(1000));

    // 200 operations were due during the first one, half of them for more than half of its time.
    long late =
        report.done() - report.nanosByWork().get(Work.WRITE).getCountBetweenValues(0, 99_000_000);
    assertThat(late).isGreaterThanOrEqualTo(100);
    assertThat(report.done()).isEqualTo(300);
  }

  @Test
  void neverExceedsTheLimitOfOperationsInFlight() {
    AtomicInteger underWay = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    Answer target =
        (_, _, _) -> {
          most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
          sleep(1);
          underWay.decrementAndGet();
          return Result.DONE;
        };

    runWithoutPause(target);

    assertThat(most).hasValue(4);
  }

  @Test
  void countsRefusedAndFailedOperationsSeparately() {
    AtomicInteger calls = new AtomicInteger();
    Answer target =
        (_, _, _) -> {
          sleep(1);
          return Result.values()[calls.getAndIncrement() % 3];
        };

    LoadReport report = runWithoutPause(target);

    assertThat(report.done()).isPositive();
    assertThat(report.refused()).isPositive();
    assertThat(report.failed()).isPositive();
    assertThat(report.done() + report.refused() + report.failed()).isLessThanOrEqualTo(calls.get());
    assertThat(report.json().get("refused").getAsLong()).isEqualTo(report.refused());
  }

  @Test
  void writesUniqueValuesOfTheConfiguredSize() {
    Set<String> values = ConcurrentHashMap.newKeySet();
    AtomicInteger calls = new AtomicInteger();
    Answer target =
        (_, _, value) -> {
          values.add(value);
          calls.incrementAndGet();
          sleep(1);
          return Result.DONE;
        };

    runWithoutPause(target);

    assertThat(values).hasSize(calls.get()).allSatisfy(value -> assertThat(value).hasSize(256));
  }

  @Test
  void drawsOperationsByTheirShares() {
    Mix.Draw draw = Mix.parse("write=20, read=70,local-read=10").draw(new Random(1));
    Map<Work, Integer> drawn = new ConcurrentHashMap<>();
    for (int i = 0; i < 10_000; i++) {
      drawn.merge(draw.next(), 1, Integer::sum);
    }

    assertThat(drawn.get(Work.WRITE)).isBetween(1_800, 2_200);
    assertThat(drawn.get(Work.READ)).isBetween(6_700, 7_300);
    assertThat(drawn.get(Work.LOCAL_READ)).isBetween(850, 1_150);
  }

  @Test
  void refusesAnInvalidMix() {
    assertThatThrownBy(() -> Mix.parse("write=0")).hasMessageContaining("'0' is not a share");
    assertThatThrownBy(() -> Mix.parse("wirte"))
        .hasMessage("'wirte' is none of write, read, local-read");
    assertThatThrownBy(() -> Mix.parse("read,read=2")).hasMessage("read is listed twice");
  }

  /// A load lasts for a fixed time, so it is repeated if a busy machine has left it few operations.
  private static LoadReport runWithoutPause(Target target) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(TestTimeouts.WAIT)
        .until(() -> Load.run(target, SHORT), report -> report.done() >= 50);
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }
}
