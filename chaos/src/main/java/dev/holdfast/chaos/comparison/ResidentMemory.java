package dev.holdfast.chaos.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Resident memory of processes, as the kernel reports it.
public final class ResidentMemory {

  private ResidentMemory() {}

  /// `VmRSS` of the largest process.
  public static double mebibytes(List<Long> pids) {
    return pids.stream().mapToLong(ResidentMemory::kibibytes).max().orElseThrow() / 1024.0;
  }

  private static long kibibytes(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElseThrow();
    } catch (IOException problem) {
      throw new UncheckedIOException(
          "cannot read the memory of process %d".formatted(pid), problem);
    }
  }
}
