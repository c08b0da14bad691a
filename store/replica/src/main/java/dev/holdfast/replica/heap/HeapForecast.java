package dev.holdfast.replica.heap;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the heap before an entry of the log is applied. A log that was written by an older
/// release without limits, or by members with larger heaps, may need more heap than this node has.
/// The error then names the heap size to configure, which an OutOfMemoryError would not. Only the
/// apply thread uses this class.
public final class HeapForecast {

  private static final Logger LOG = LoggerFactory.getLogger(HeapForecast.class);

  /// The heap is checked whenever this many endpoints have been staged, or are written at once.
  private static final int MANY = 100_000;

  /// The share of the heap that may be needed without a warning.
  private static final double SAFE_HEAP_SHARE = 0.9;

  private final long maxHeap;
  private int staged;

  /// @param maxHeap the largest size of this node's heap, in bytes
  public HeapForecast(long maxHeap) {
    this.maxHeap = maxHeap;
  }

  /// Called before `command` is applied to `state`.
  ///
  /// @throws IllegalStateException if this node cannot hold the result
  public void before(Command command, State state) {
    if (command instanceof Command.StageRecordSets chunk) {
      staged += chunk.endpoints().size();
      if (staged >= MANY) {
        staged = 0;
        judge("The store", state, 0, 0);
      }
      return;
    }
    HeapNeed need = HeapNeed.of(command, 0, state);
    if (need.endpoints() >= MANY) {
      judge(
          "Making %d names live".formatted(need.endpoints()),
          state,
          need.endpoints() * HeapSizes.NEW_ENDPOINT,
          need.now());
    }
  }

  /// Measures the state only if memory could run out, so that entries do not usually wait for that.
  ///
  /// @param added bytes that are needed permanently
  /// @param meanwhile bytes that may be needed in addition while the command is applied
  private void judge(String what, State state, long added, long meanwhile) {
    if (used() + added + meanwhile <= SAFE_HEAP_SHARE * maxHeap) {
      return;
    }
    long kept = StateHeap.of(state) + added;
    if (kept > maxHeap) {
      throw new IllegalStateException(HeapAdvice.text(what, kept + meanwhile, maxHeap));
    }
    if (kept + meanwhile > SAFE_HEAP_SHARE * maxHeap) {
      LOG.warn("Memory may run out: {}", HeapAdvice.text(what, kept + meanwhile, maxHeap));
    }
  }

  /// Bytes of the state and everything else, garbage included.
  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
