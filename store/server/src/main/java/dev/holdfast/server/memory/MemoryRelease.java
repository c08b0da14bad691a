package dev.holdfast.server.memory;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.server.memory.ReleaseSchedule.Usage;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Returns memory to the operating system once after each load. A JVM collects garbage only when it
/// needs room, so a resting node would keep all the memory of its last load.
public final class MemoryRelease {

  private static final Logger log = LoggerFactory.getLogger(MemoryRelease.class);

  private static final Duration CHECK_EVERY = Duration.ofSeconds(2);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final G1Heap heap;
  private final ReleaseSchedule schedule = new ReleaseSchedule(usage());
  private final Runnable dropCaches;
  private boolean isTrimmed;

  private MemoryRelease(G1Heap heap, Runnable dropCaches) {
    this.heap = heap;
    this.dropCaches = dropCaches;
  }

  /// Starts a thread that runs until the process ends. It changes options of the whole JVM, so only
  /// a process that consists of one node may call this. With another collector than G1, or with
  /// periodic collections that the user has configured, it does nothing.
  ///
  /// @param dropCaches runs before the heap is shrunk
  public static void start(Runnable dropCaches) {
    try {
      G1Heap.ofThisJvm()
          .map(heap -> new MemoryRelease(heap, dropCaches))
          .ifPresent(release ->
              RepeatedWork.startOptional("releasing memory", () -> true, release::check));
    } catch (IllegalArgumentException missingOption) {
      log.warn(
          "The node will not return memory when it is idle, because Java {} lacks an option: {}. Set JAVA_HOME to a JDK 25, with which Holdfast is tested",
          Runtime.version(),
          missingOption.getMessage());
    }
  }

  private void check() throws InterruptedException {
    Thread.sleep(CHECK_EVERY);
    schedule.add(usage());
    if (schedule.isShrinkingDue()) {
      shrink();
      isTrimmed = false;
    }
    if (!schedule.isResting()) {
      heap.sizeForLoad();
      isTrimmed = false;
    } else {
      heap.sizeForRest();
      if (!isTrimmed) {
        NativeHeap.trim();
        isTrimmed = true;
      }
    }
  }

  private void shrink() throws InterruptedException {
    dropCaches.run();
    Usage before = usage();
    // The collector takes CPU time itself, so only allocations show a new load here.
    if (heap.shrink(() -> usage().allocatedMuchSince(before))) {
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
