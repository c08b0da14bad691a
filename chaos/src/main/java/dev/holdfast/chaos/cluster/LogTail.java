package dev.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The last lines of a process's log, for messages.
public final class LogTail {

  private static final int LINES = 12;

  private LogTail() {}

  public static String of(String process, Path log) {
    try {
      List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
      List<String> last = lines.subList(Math.max(0, lines.size() - LINES), lines.size());
      return "  %s, last lines of its log:%n    %s"
          .formatted(process, String.join(System.lineSeparator() + "    ", last));
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
