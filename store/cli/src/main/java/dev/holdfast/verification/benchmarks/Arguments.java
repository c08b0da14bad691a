package dev.holdfast.verification.benchmarks;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import java.time.Duration;

/// Checks the options of a benchmark before it starts any server.
final class Arguments {

  /// No load needs more, and much longer times would overflow a count of nanoseconds.
  private static final Duration MAX = Duration.ofDays(7);

  private Arguments() {}

  static void requireAtLeast(String option, int value, int least) {
    if (value < least) {
      throw CommandException.usage(
          "%s is %d. It must be at least %d.".formatted(option, value, least));
    }
  }

  static void requireTime(String option, Duration value) {
    if (!value.isPositive() || value.compareTo(MAX) > 0) {
      throw CommandException.usage(
          "%s is %s. It must be greater than 0, and at most %dd."
              .formatted(option, Durations.print(value), MAX.toDays()));
    }
  }
}
