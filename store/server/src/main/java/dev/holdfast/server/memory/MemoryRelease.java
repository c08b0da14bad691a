package dev.holdfast.server.memory;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.server.memory.ReleaseSchedule.Usage;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Returns memory to the operating system once after each load. A JVM collects garbage only when
/// it needs room, so a resting node would keep all the memory of its last load.
public final class MemoryRelease {

  private static final Logger log = LoggerFactory.getLogger(MemoryRelease.class);

  private static final Duration CHECK_EVERY = Duration.ofSeconds(2);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final Optional<G1Heap> heap = G1Heap.ofThisJvm();
  private final ReleaseSchedule schedule = new ReleaseSchedule(usage());
  private final Runnable dropCaches;
  private boolean isTrimmed;

  private MemoryRelease(Runnable dropCaches) {
    this.dropCaches = dropCaches;
  }

  /// Starts a thread that runs until the process ends. It changes options of the whole JVM, so only
  /// a process that consists of one node may call this.
  ///
  /// @param dropCaches runs before the heap is shrunk
  public static void start(Runnable dropCaches) {
    RepeatedWork.start("releasing memory", () -> true, new MemoryRelease(dropCaches)::check);
  }

  private void check() throws InterruptedException {
    Thread.sleep(CHECK_EVERY);
    schedule.add(usage());
    if (heap.isPresent() && schedule.isShrinkingDue()) {
      shrink(heap.get());
      isTrimmed = false;
    }
    if (!schedule.isResting()) {
      heap.ifPresent(G1Heap::sizeForLoad);
      isTrimmed = false;
    } else {
      heap.ifPresent(G1Heap::sizeForRest);
      if (!isTrimmed) {
        NativeHeap.trim();
        isTrimmed = true;
      }
    }
  }

  private void shrink(G1Heap g1) throws InterruptedException {
    dropCaches.run();
    Usage before = usage();
    // The collector takes processor time itself, so only allocations show a new load here.
    if (g1.shrink(() -> usage().allocatedMuchSince(before))) {
      Usage after = usage();
      schedule.shrunk(after);
      log.info(
          "The node is idle, and has resized its heap from {} to {} MiB",
          before.heapBytes() >> 20,
          after.heapBytes() >> 20);
    } else {
      schedule.interrupted(usage());
    }
  }

  private Usage usage() {
    return new Usage(
        System.nanoTime(),
        system.getProcessCpuTime(),
        threads.getTotalThreadAllocatedBytes(),
        Runtime.getRuntime().totalMemory());
  }
}
