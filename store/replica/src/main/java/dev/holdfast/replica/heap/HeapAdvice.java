package dev.holdfast.replica.heap;

/// Names the heap that a node should be started with.
public final class HeapAdvice {

  private static final long MIB = 1 << 20;
  private static final long STEP = 256 * MIB;

  /// The share of a heap that may be permanently in use; the collector needs the rest.
  private static final double USABLE = 0.75;

  private HeapAdvice() {}

  /// @param what needs it
  /// @param needed bytes
  /// @param heap the maximum heap, in bytes
  public static String text(String what, long needed, long heap) {
    return "%s needs about %d MiB of heap, and this node has %d MiB; start it with -Xmx%dm (HOLDFAST_JAVA_OPTIONS)"
        .formatted(what, needed / MIB, heap / MIB, enoughFor(needed) / MIB);
  }

  static long enoughFor(long needed) {
    return Math.ceilDiv((long) (needed / USABLE), STEP) * STEP;
  }
}
