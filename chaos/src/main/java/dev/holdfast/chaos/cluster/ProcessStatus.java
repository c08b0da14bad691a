package dev.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Reads the memory and the CPU time of running processes from Linux.
public final class ProcessStatus {

  private ProcessStatus() {}

  /// The memory of a process that is in RAM.
  static long residentBytes(long pid) throws IOException {
    return bytes(pid, "VmRSS:");
  }

  /// The most resident memory that a process has had.
  static long mostResidentBytes(long pid) throws IOException {
    return bytes(pid, "VmHWM:");
  }

  /// The resident memory of the largest of these processes.
  public static double largestMebibytes(List<Long> pids) {
    long largest = 0;
    for (long pid : pids) {
      try {
        largest = Math.max(largest, residentBytes(pid));
      } catch (IOException problem) {
        throw new UncheckedIOException("cannot read the memory of process " + pid, problem);
      }
    }
    return largest / (double) (1 << 20);
  }

  /// The CPU time that a process and its running descendants have used.
  public static Duration cpuTime(long pid) {
    return ProcessHandle.of(pid).stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /// The CPU time that these processes and their running descendants have used together.
  public static Duration cpuTime(List<Long> pids) {
    return pids.stream().map(ProcessStatus::cpuTime).reduce(Duration.ZERO, Duration::plus);
  }

  static long threads(long pid) throws IOException {
    return number(pid, "Threads:");
  }

  static long fileDescriptors(long pid) throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
      return open.count();
    }
  }

  private static long bytes(long pid, String field) throws IOException {
    return number(pid, field) << 10;
  }

  private static long number(long pid, String field) throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElseThrow();
  }
}
