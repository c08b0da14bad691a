package dev.holdfast.chaos.measure;

import java.io.PrintWriter;
import java.util.Locale;

/// Runs the rounds of a benchmark and reports its progress.
public final class Rounds {

  /// Measures each candidate once.
  @FunctionalInterface
  public interface Round<E extends Exception> {

    /// @param number counts from 1
    void run(int number) throws E, InterruptedException;
  }

  private final PrintWriter progress;

  public Rounds(PrintWriter progress) {
    this.progress = progress;
  }

  /// @param name of a round in the lines of progress, such as `failover`
  public <E extends Exception> void repeat(String name, int count, Round<E> round)
      throws E, InterruptedException {
    for (int number = 1; number <= count; number++) {
      log("%s %d of %d", name, number, count);
      round.run(number);
    }
  }

  /// Prints a line of progress at once.
  public void log(String format, Object... arguments) {
    progress.println(String.format(Locale.ROOT, format, arguments));
    progress.flush();
  }
}
