package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.replica.backup.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A directory of backups that are named after their cluster and their time, such as
/// `main-20270101T031500Z.backup`.
record BackupDirectory(Path path) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final String PART = "holdfast-backup.";

  /// A part of this age is left from a command that was killed. A newer one may still be written.
  private static final Duration ABANDONED = Duration.ofDays(1);

  /// Creates the file for a backup that has not been checked yet.
  Path newPart() throws IOException {
    if (!Files.isDirectory(path)) {
      throw CommandException.usage(
          "--directory: %s is not a directory. Create it first.".formatted(path));
    }
    for (Path part : matching(Pattern.quote(PART) + "\\d+\\.part")) {
      if (Files.getLastModifiedTime(part).toInstant().plus(ABANDONED).isBefore(Instant.now())) {
        Files.deleteIfExists(part);
      }
    }
    return Files.createTempFile(path, PART, ".part");
  }

  Path fileOf(Backup backup) {
    return path.resolve(prefix(backup) + TIME.format(backup.manifest().takenAt()) + ".backup");
  }

  private static String prefix(Backup backup) {
    return backup.manifest().cluster().replaceAll("[^\\w.-]", "_") + "-";
  }

  /// The files of the cluster of `saved` that exceed `keep`. They never include `saved`, even if a
  /// wrong clock has given others a later name.
  List<Path> surplus(Backup saved, int keep) throws IOException {
    return matching(Pattern.quote(prefix(saved)) + "\\d{8}T\\d{6}Z\\.backup").stream()
        .filter(file -> !file.equals(fileOf(saved)))
        .sorted(Comparator.reverseOrder())
        .skip(keep - 1L)
        .toList();
  }

  private List<Path> matching(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .filter(
              file -> file.getFileName().toString().matches(pattern) && Files.isRegularFile(file))
          .toList();
    }
  }
}
