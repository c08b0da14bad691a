package dev.holdfast.server.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Resizes the heap of the collector G1 without a full collection, through the options that a
/// running JVM accepts.
///
/// G1 resizes its heap once in each concurrent cycle, so that the free part lies between
/// `MinHeapFreeRatio` and `MaxHeapFreeRatio`, and never below `-Xms`. This class starts such cycles
/// by switching periodic collections on for a moment. `System.gc()` would either stop all threads
/// for the whole collection or, if it is concurrent, skip the mixed collections that compact the
/// heap.
final class G1Heap {

  private static final String INTERVAL = "G1PeriodicGCInterval";
  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";

  /// The time between two pauses of the collector, in which waiting queries are answered.
  private static final Duration BETWEEN_PAUSES = Duration.ofMillis(200);

  /// The JVM counts the pauses "Remark" and "Cleanup" of each cycle.
  private static final int PAUSES_PER_CYCLE = 2;

  /// G1 leaves some garbage in each cycle. A further one follows if the used heap has fallen below
  /// this share, up to this number of cycles.
  private static final double PROGRESS = 0.97;

  private static final int MAX_CYCLES = 5;

  /// How far a resting heap stays below the occupancy at which G1 starts a cycle by itself.
  private static final int MARGIN_PERCENT = 3;

  private static final int MAX_FREE_PERCENT = 60;

  private final HotSpotDiagnosticMXBean jvm =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  private final int configuredLeastFree = option(MIN_FREE);
  private final int configuredMostFree = option(MAX_FREE);
  private final int initiatingOccupancy = initiatingOccupancyPercent();
  private final GarbageCollectorMXBean concurrent;

  /// The size before the heap was last shrunk, or 0 once a load has got that size back.
  private long formerBytes;

  /// The number of cycles that had ended when the present load began.
  private long cyclesAtRest;

  private G1Heap(GarbageCollectorMXBean concurrent) {
    this.concurrent = concurrent;
  }

  /// Empty with another collector, or if the user has configured periodic collections.
  ///
  /// @throws IllegalArgumentException if this JVM lacks one of the options
  static Optional<G1Heap> ofThisJvm() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(collector -> collector.getName().equals("G1 Concurrent GC"))
        .findAny()
        .map(G1Heap::new)
        .filter(G1Heap::hasDefaultPeriodicOptions);
  }

  private boolean hasDefaultPeriodicOptions() {
    return Stream.of(INTERVAL, "G1PeriodicGCInvokesConcurrent", "G1PeriodicGCSystemLoadThreshold")
        .allMatch(name -> jvm.getVMOption(name).getOrigin() == VMOption.Origin.DEFAULT);
  }

  /// Returns all pages without live data, in a few cycles. Each cycle returns the regions that the
  /// mixed collections after the previous one have emptied. The last cycle adds free regions again,
  /// which take no memory until they are used.
  ///
  /// @return false if it stopped early, because `isBusy` became true
  boolean shrink(BooleanSupplier isBusy) throws InterruptedException {
    formerBytes = Runtime.getRuntime().totalMemory();
    try {
      setFreePercent(0, 0);
      set(INTERVAL, BETWEEN_PAUSES.toMillis());
      long used = Long.MAX_VALUE;
      for (int cycle = 0; cycle < MAX_CYCLES && usedBytes() < PROGRESS * used; cycle++) {
        // The first cycle only finds the garbage, so it shows no progress.
        used = cycle == 0 ? used : usedBytes();
        if (!awaitCycle(isBusy)) {
          return false;
        }
      }
      sizeForRest();
      return awaitCycle(isBusy);
    } finally {
      set(INTERVAL, 0);
      sizeForRest();
    }
  }

  private boolean awaitCycle(BooleanSupplier isBusy) throws InterruptedException {
    long end = cycles() + 1;
    while (cycles() < end) {
      if (isBusy.getAsBoolean()) {
        return false;
      }
      Thread.sleep(BETWEEN_PAUSES.dividedBy(4));
    }
    return true;
  }

  /// Lets the next cycle leave so much of the heap free that no further one follows. In a fuller
  /// heap, G1 would mark the whole store after every young collection.
  void sizeForRest() {
    cyclesAtRest = cycles();
    keepFree(100 - initiatingOccupancy + MARGIN_PERCENT);
  }

  /// Lets the first cycle of a load restore the size that the last load needed. G1 would otherwise
  /// grow the heap region by region, and collect more often until then.
  void sizeForLoad() {
    if (cycles() > cyclesAtRest) {
      formerBytes = 0;
    }
    long used = usedBytes();
    keepFree(used < formerBytes ? 100 - 100 * used / formerBytes : 0);
  }

  private void keepFree(long percent) {
    long least = Math.max(configuredLeastFree, Math.min(percent, MAX_FREE_PERCENT));
    setFreePercent(least, Math.max(least, configuredMostFree));
  }

  /// The JVM refuses a minimum above the maximum, even between two calls.
  private void setFreePercent(long least, long most) {
    set(MAX_FREE, 100);
    set(MIN_FREE, least);
    set(MAX_FREE, most);
  }

  /// The number of concurrent cycles that have ended.
  private long cycles() {
    return concurrent.getCollectionCount() / PAUSES_PER_CYCLE;
  }

  private static long usedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /// JDK 27 has renamed the option, and a running JVM does not find an option by its alias.
  private int initiatingOccupancyPercent() {
    try {
      return option("G1IHOP");
    } catch (IllegalArgumentException _) {
      return option("InitiatingHeapOccupancyPercent");
    }
  }

  private int option(String name) {
    return Integer.parseInt(jvm.getVMOption(name).getValue());
  }

  private void set(String name, long value) {
    jvm.setVMOption(name, Long.toString(value));
  }
}
