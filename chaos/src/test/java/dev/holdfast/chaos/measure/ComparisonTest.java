package dev.holdfast.chaos.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.measure.Comparison.Quantity;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/// A comparison reports medians, and computes its ratios within each round.
class ComparisonTest {

  private static final Quantity RATE = new Quantity("writes", "/s");
  private static final Quantity TIME = new Quantity("one write", "ms");

  private final StringWriter progress = new StringWriter();
  private final Rounds rounds = new Rounds(new PrintWriter(progress));
  private final Comparison comparison = new Comparison("ours", "theirs", rounds);

  @Test
  void reportsTheMedianOfTheRatiosAndNotTheRatioOfTheMedians() {
    comparison.add(RATE, 300, 100);
    comparison.add(RATE, 10, 10);
    comparison.add(RATE, 200, 20);

    assertThat(comparison.markdown())
        .isEqualTo(
            """
            | work | ours | theirs | ratio | range of ratios | rounds |
            |---|--:|--:|--:|--:|--:|
            | writes | 200 /s | 20.00 /s | 3.00 | 1.00 to 10.00 | 3 |
            """);
  }

  @Test
  void theMedianOfAnEvenNumberOfRoundsIsTheMeanOfTheMiddleTwo() throws InterruptedException {
    rounds.repeat("round", 4, number -> comparison.add(TIME, number * number, 1));

    assertThat(comparison.rows().getFirst().ours().median()).isEqualTo(6.5);
  }

  @Test
  void logsEachRoundAndItsFigures() throws InterruptedException {
    rounds.repeat("start", 2, number -> comparison.add(TIME, number, 4));

    assertThat(progress.toString().lines())
        .containsExactly(
            "start 1 of 2",
            "  one write: ours 1.00, theirs 4.00 ms, ratio 0.25",
            "start 2 of 2",
            "  one write: ours 2.00, theirs 4.00 ms, ratio 0.50");
  }
}
