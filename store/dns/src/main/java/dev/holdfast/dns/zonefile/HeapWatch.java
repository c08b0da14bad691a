package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.memory.Heap;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Stops reading a file when its data has nearly filled the heap. A JVM at its limit would collect
/// garbage for minutes before it fails.
public final class HeapWatch extends FilterInputStream {

  private static final double MAX_USED = 0.85;

  public HeapWatch(InputStream in) {
    super(in);
  }

  @Override
  public int read() throws IOException {
    check();
    return super.read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    check();
    return super.read(buffer, offset, length);
  }

  /// @throws OutOfHeapException if the heap is nearly full
  public static void check() {
    if (Heap.now().isFilledTo(MAX_USED)) {
      throw new OutOfHeapException();
    }
  }
}
