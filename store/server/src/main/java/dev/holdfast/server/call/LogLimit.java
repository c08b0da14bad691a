package dev.holdfast.server.call;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Limits the rate of log lines that callers can cause. Each line that is written reports how many
/// were left out before it.
public final class LogLimit {

  public static final int LINES_A_SECOND = 10;

  private final LongSupplier nanos;
  private final TokenBucket lines;
  private final AtomicLong leftOut = new AtomicLong();

  /// @param nanos a clock like [System#nanoTime]
  public LogLimit(LongSupplier nanos) {
    this.nanos = nanos;
    this.lines = new TokenBucket(LINES_A_SECOND, nanos.getAsLong());
  }

  /// The number of lines that were left out since the last one; absent if this one is left out too.
  public OptionalLong next() {
    if (lines.take(nanos.getAsLong()).isEmpty()) {
      return OptionalLong.of(leftOut.getAndSet(0));
    }
    leftOut.incrementAndGet();
    return OptionalLong.empty();
  }
}
