package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.ResourceUse;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.ResourceSample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Finds growth of a node's resources that the stored data does not explain.
///
/// Every sample is taken after the clients of a segment have disconnected, so an idle node is
/// compared with an idle node. The first sample of a process is its baseline, because a segment of
/// load has warmed it up. A later sample may exceed the baseline by a fixed tolerance, and by a
/// multiple of what the stored data has grown at its peak. One sample above that may be a snapshot
/// in progress; two in a row are a leak. The baseline never moves, so a slow leak adds up until it
/// is found.
///
/// For example, a process has 30 MiB of heap with 2 MiB of stored data, and later stores 3 MiB. It
/// may then have 30 + 8 + 6 * 1 = 44 MiB.
///
/// A restart frees memory, threads and file descriptors, so each process has its own baseline.
/// Files outlive a process, so the baseline of the disk is the node's first sample. The audit log
/// is left out of the disk as far as it keeps its limit.
final class GrowthJudge {

  /// How many samples in a row must be too large.
  static final int CONFIRMATIONS = 2;

  private static final long MIB = 1 << 20;

  /// @param perStoredByte how much it may grow for each further byte of stored data
  private record Resource(
      String name, ToLongFunction<ResourceUse> value, long tolerance, long perStoredByte) {}

  /// The tolerance of resident memory is for compiled code and for the pools of malloc and Netty.
  private static final List<Resource> OF_PROCESS =
      List.of(
          new Resource("bytes of heap after collection", ResourceUse::heapBytes, 8 * MIB, 6),
          new Resource("bytes of resident memory", ResourceUse::residentBytes, 64 * MIB, 0),
          new Resource("threads", ResourceUse::threads, 24, 0),
          new Resource("file descriptors", ResourceUse::fileDescriptors, 24, 0));

  private GrowthJudge() {}

  /// @param samples in the order of their time
  /// @param isComplete whether the run has ended, so that some process must have been compared
  static Check check(List<ResourceSample> samples, long auditLogLimitBytes, boolean isComplete) {
    List<String> against = new ArrayList<>();
    long processes = 0;
    long seconds = 0;
    for (List<ResourceSample> process : grouped(samples, it -> it.node() + " " + it.pid())) {
      OF_PROCESS.forEach(resource -> leak(resource, process).ifPresent(against::add));
      if (process.size() > CONFIRMATIONS) {
        processes++;
        seconds =
            Math.max(seconds, process.getLast().at().minus(process.getFirst().at()).toSeconds());
      }
    }
    Resource disk =
        new Resource(
            "bytes on disk beside the audit log",
            it -> it.diskBytes() - Math.min(it.auditLogBytes(), auditLogLimitBytes),
            16 * MIB,
            4);
    grouped(samples, ResourceSample::node)
        .forEach(node -> leak(disk, node).ifPresent(against::add));
    if (isComplete && processes == 0) {
      against.add(
          "nothing was checked: no process has lasted for %d segments"
              .formatted(1 + CONFIRMATIONS));
    }
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("samples", (long) samples.size());
    counts.put("processes compared", processes);
    counts.put("s between their first and last samples", seconds);
    return Check.of(
        "growth",
        "No node's heap, resident memory, threads, file descriptors or disk grow by more than the stored data explains.",
        counts,
        against);
  }

  private static Collection<List<ResourceSample>> grouped(
      List<ResourceSample> samples, Function<ResourceSample, String> key) {
    return samples.stream()
        .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
        .values();
  }

  private static Optional<String> leak(Resource resource, List<ResourceSample> series) {
    ResourceSample first = series.getFirst();
    long baseline = resource.value().applyAsLong(first.use());
    long storedGrowth = 0;
    int excesses = 0;
    for (ResourceSample sample : series) {
      storedGrowth = Math.max(storedGrowth, sample.storedBytes() - first.storedBytes());
      long allowed = baseline + resource.tolerance() + resource.perStoredByte() * storedGrowth;
      long value = resource.value().applyAsLong(sample.use());
      excesses = value > allowed ? excesses + 1 : 0;
      if (excesses == CONFIRMATIONS) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "node %s had %,d %s after segment %d, and has %,d after segment %d; the stored data allows %,d",
                sample.node(),
                baseline,
                resource.name(),
                first.segment(),
                value,
                sample.segment(),
                allowed));
      }
    }
    return Optional.empty();
  }
}
