package dev.holdfast.contract;

import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The rate limiter for log lines of one kind, so that a client or a lasting failure cannot flood
/// the log. Any thread may use it.
///
/// A period begins with its first line, and permits a fixed number of lines. Further lines are
/// suppressed and counted, and the next permitted line reports their number.
public final class LogLimit {

  /// The limit of [#perSecond].
  public static final int LINES_PER_SECOND = 10;

  private final int linesPerPeriod;
  private final long periodNanos;
  private final LongSupplier nanos;
  private long periodEndNanos;
  private int permitted;
  private long suppressed;

  /// @param nanos a clock like [System#nanoTime]
  public LogLimit(int linesPerPeriod, Duration period, LongSupplier nanos) {
    this.linesPerPeriod = linesPerPeriod;
    this.periodNanos = period.toNanos();
    this.nanos = nanos;
  }

  /// A limit for a class that tells the time by `clock`.
  public static LogLimit of(int linesPerPeriod, Duration period, InstantSource clock) {
    return new LogLimit(
        linesPerPeriod, period, () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
  }

  /// A limit for a failure that repeats, where each line says the same.
  public static LogLimit oncePerMinute() {
    return new LogLimit(1, Duration.ofMinutes(1), System::nanoTime);
  }

  /// A limit for lines that each describe another request of a client.
  public static LogLimit perSecond(LongSupplier nanos) {
    return new LogLimit(LINES_PER_SECOND, Duration.ofSeconds(1), nanos);
  }

  /// Calls `line` unless the line is suppressed. Its argument is the text to append to the line,
  /// such as "; 3 more lines were left out", and is empty if no line was suppressed before it.
  public void log(Consumer<String> line) {
    next()
        .ifPresent(count ->
            line.accept(
                count == 0
                    ? ""
                    : Plural.format("; %d more {line was|lines were} left out", count)));
  }

  /// Counts a line, for a caller that words the suppressed lines itself.
  ///
  /// @return the number of lines that were suppressed before this line; empty if this line is
  ///   suppressed too
  public synchronized OptionalLong next() {
    long now = nanos.getAsLong();
    if (permitted == 0 || now - periodEndNanos >= 0) {
      periodEndNanos = now + periodNanos;
      permitted = 0;
    }
    if (permitted == linesPerPeriod) {
      suppressed++;
      return OptionalLong.empty();
    }
    permitted++;
    return OptionalLong.of(takeSuppressed());
  }

  /// The number of suppressed lines that have not been reported yet.
  public synchronized long suppressed() {
    return suppressed;
  }

  /// Returns and resets the number of suppressed lines once their period has ended, and returns 0
  /// before. A timer can so report the end of a flood, after which no further line may come.
  public synchronized long takeSuppressedAfterPeriod() {
    return nanos.getAsLong() - periodEndNanos >= 0 ? takeSuppressed() : 0;
  }

  private long takeSuppressed() {
    long count = suppressed;
    suppressed = 0;
    return count;
  }
}
