package dev.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/// The last lines of a process's log, for messages.
public final class LogTail {

  private static final int LINES = 12;

  private LogTail() {}

  public static String of(String process, Path log) {
    return of(process, log, _ -> true);
  }

  /// Leaves out the frames of stack traces, which would push the error itself out of the excerpt.
  public static String withoutFrames(String process, Path log) {
    return of(process, log, line -> !line.stripLeading().startsWith("at "));
  }

  private static String of(String process, Path log, Predicate<String> isShown) {
    try {
      List<String> lines =
          Files.exists(log) ? Files.readAllLines(log).stream().filter(isShown).toList() : List.of();
      List<String> last = lines.subList(Math.max(0, lines.size() - LINES), lines.size());
      return "  %s, last lines of its log:%n    %s"
          .formatted(process, String.join(System.lineSeparator() + "    ", last));
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
