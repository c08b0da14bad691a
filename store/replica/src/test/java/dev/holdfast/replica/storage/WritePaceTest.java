package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// An easy pace pauses between writes, and writes the same bytes.
class WritePaceTest {

  private static final int PIECES = 40;

  /// Writes pieces that take a while each.
  ///
  /// @return how long it took
  private static Duration write(WritePace pace, ByteArrayOutputStream into) throws IOException {
    long begun = System.nanoTime();
    OutputStream out = pace.over(into);
    for (int piece = 0; piece < PIECES; piece++) {
      long until = System.nanoTime() + 1_000_000;
      while (System.nanoTime() < until) {
        Thread.onSpinWait();
      }
      out.write(new byte[] {(byte) piece, 1}, 0, 2);
    }
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  @Test
  void anEasyPaceRestsTwiceAsLongAsItWorks() throws IOException {
    ByteArrayOutputStream throttled = new ByteArrayOutputStream();
    ByteArrayOutputStream hurried = new ByteArrayOutputStream();

    assertThat(write(WritePace.throttled(), throttled))
        .isGreaterThan(Duration.ofMillis(3 * PIECES));
    write(WritePace.hurried(), hurried);

    assertThat(throttled.toByteArray()).isEqualTo(hurried.toByteArray()).hasSize(2 * PIECES);
  }

  @Test
  void aHurriedWriterDoesNotRest() throws IOException {
    WritePace pace = WritePace.throttled();
    OutputStream out = pace.over(OutputStream.nullOutputStream());
    // A rest would end at once, with an exception.
    Thread.currentThread().interrupt();
    assertThatExceptionOfType(InterruptedIOException.class)
        .isThrownBy(() -> out.write(new byte[1], 0, 1));
    assertThat(Thread.currentThread().isInterrupted()).isTrue();

    WritePace.hurried().over(OutputStream.nullOutputStream()).write(new byte[1], 0, 1);
    assertThat(Thread.interrupted()).isTrue();
  }
}
