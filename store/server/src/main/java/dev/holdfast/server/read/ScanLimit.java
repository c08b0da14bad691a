package dev.holdfast.server.read;

import dev.holdfast.contract.Limits;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.call.WaitLimit;
import io.grpc.Deadline;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Ends a page whose filter has left out entries for too long, so that the client gets a token to
/// continue instead of a timeout.
///
/// A scan reads an immutable state and holds no lock. It could still delay other calls in two ways:
/// those of the same multiplexed stream run after it, and a virtual thread keeps its carrier thread
/// until it blocks. So a scan leaves the stream's executor, and yields at each check of the time.
@FunctionalInterface
public interface ScanLimit {

  ScanLimit NONE = _ -> false;

  /// The number of skipped entries between two checks of the time. Even a call without any time
  /// left gets this far, so every page makes progress.
  int CHECK_INTERVAL = 256;

  /// @param skipped the number of entries that the page has left out so far
  boolean isReachedAfter(long skipped);

  /// Begins a scan. Half of the client's remaining time is kept for the response.
  static ScanLimit ofThisCall() {
    SerialExecutor.pass();
    long nanos = Math.min(Limits.SCAN_TIME.toNanos(), WaitLimit.ofThisCall().left().toNanos() / 2);
    Deadline deadline = Deadline.after(nanos, TimeUnit.NANOSECONDS);
    AtomicLong before = new AtomicLong();
    return skipped -> {
      if (skipped / CHECK_INTERVAL <= before.getAndSet(skipped) / CHECK_INTERVAL) {
        return false;
      }
      Thread.yield();
      return deadline.isExpired();
    };
  }
}
