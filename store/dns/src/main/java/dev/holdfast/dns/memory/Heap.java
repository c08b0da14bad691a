package dev.holdfast.dns.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Comparator;
import java.util.Optional;

/// The use of this JVM's heap, measured in the old generation after the last garbage collection.
/// Only data that is still referenced makes it grow.
///
/// @param usedMebibytes in use when last collected
/// @param maxMebibytes the most there can be
public record Heap(long usedMebibytes, long maxMebibytes) {

  private static final int MEBIBYTE = 1 << 20;

  private static final Optional<MemoryPoolMXBean> OLD =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .filter(MemoryPoolMXBean::isCollectionUsageThresholdSupported)
          .max(Comparator.comparingLong(pool -> pool.getUsage().getMax()));

  /// The current use; the maximum is unlimited for collectors that do not report one.
  public static Heap now() {
    Optional<MemoryUsage> usage =
        OLD.map(MemoryPoolMXBean::getCollectionUsage).filter(known -> known.getMax() > 0);
    return new Heap(
        usage.map(MemoryUsage::getUsed).orElse(0L) / MEBIBYTE,
        usage.map(MemoryUsage::getMax).orElse(Long.MAX_VALUE) / MEBIBYTE);
  }

  public boolean isFilledTo(double fraction) {
    return usedMebibytes > fraction * maxMebibytes;
  }
}
