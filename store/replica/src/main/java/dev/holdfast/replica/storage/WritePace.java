package dev.holdfast.replica.storage;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/// Limits the CPU time of large writes, to leave some for serving: the writer pauses between
/// pieces. It can also be cancelled there.
public final class WritePace {

  /// How long a rest is, against the work before it.
  private static final int RESTS = 2;

  /// On a busy machine a piece takes long by itself, so long pauses are not needed.
  private static final Duration MAX_REST = Duration.ofMillis(10);

  private final boolean hurried;
  private volatile boolean cancelled;

  private WritePace(boolean hurried) {
    this.hurried = hurried;
  }

  /// A third of a CPU, on an idle machine.
  public static WritePace throttled() {
    return new WritePace(false);
  }

  /// Without rests.
  public static WritePace hurried() {
    return new WritePace(true);
  }

  /// Lets the writer fail at its next piece, with a [CancellationException].
  public void cancel() {
    cancelled = true;
  }

  /// Wraps `out`, with a pause after each piece.
  OutputStream over(OutputStream out) {
    return new FilterOutputStream(out) {
      private long begun = System.nanoTime();

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (cancelled) {
          throw new CancellationException("the write was cancelled");
        }
        out.write(bytes, offset, length);
        rest(System.nanoTime() - begun);
        begun = System.nanoTime();
      }
    };
  }

  private void rest(long workedNanos) throws IOException {
    if (hurried) {
      return;
    }
    try {
      Thread.sleep(Duration.ofNanos(Math.min(RESTS * workedNanos, MAX_REST.toNanos())));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while it was written");
    }
  }
}
