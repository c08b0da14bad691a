package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.BindFile;
import dev.holdfast.agents.planfile.layout.SkippedFile;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.record.DomainName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log lines about plan files. [WatchedDirectory] calls each method once for each change.
final class DirectoryLog {

  private static final Logger log = LoggerFactory.getLogger(WatchedDirectory.class);
  private static final int NAMES_SHOWN = 10;

  private DirectoryLog() {}

  static void directory(Optional<String> problem) {
    problem.ifPresentOrElse(
        reason -> log.warn("The plan files cannot be read; their last contents stay. {}", reason),
        () -> log.info("The plan files can be read again."));
  }

  static void zone(DomainName zone, List<String> problems, boolean isRead) {
    if (problems.isEmpty()) {
      log.info("The plan files of zone {} are valid again.", zone);
      return;
    }
    problems.forEach(line -> log.warn("{}", line));
    log.warn(
        isRead
            ? "Nothing is proposed for zone {} from its newest files; its last good contents stay in force, and the other zones go on."
            : "Nothing is proposed for zone {} until its files can be used; its live records stay, and the other zones go on.",
        zone);
  }

  static void checkout(String problem) {
    log.warn(
        "No plan is proposed while the commit or version number of the plan files is unknown. {}",
        problem);
  }

  static void unreadableRepository(String problem) {
    log.warn(
        "The plan files count as unversioned, and a source that has commits refuses them. {}",
        problem);
  }

  static void waiting(List<Path> files) {
    if (!files.isEmpty()) {
      log.info(
          "Waiting until {} is complete: it was written in place or deleted. Files that are renamed into place are read at once.{}",
          files.getFirst(),
          files.size() == 1 ? "" : " Other zones that wait too: %d.".formatted(files.size() - 1));
    }
  }

  static void warn(List<?> remarks) {
    remarks.forEach(remark -> log.warn("{}", remark));
  }

  /// Accesses the file system, to tell files from directories.
  static void ignored(List<Path> entries) {
    List<Path> ignored = new ArrayList<>();
    for (Path entry : entries) {
      if (Files.isRegularFile(entry)) {
        ignored.add(entry);
        BindFile.remarkIfUnread(entry).ifPresent(remark -> log.warn("{}", remark));
      } else {
        warn(SplitZone.remarkIfMisnamed(entry).stream().toList());
      }
    }
    if (!ignored.isEmpty()) {
      Collections.sort(ignored);
      log.info("Ignored, because they are not plan files: {}", shown(ignored));
    }
  }

  static void skipped(SkippedFile skipped) {
    skipped
        .warning()
        .ifPresentOrElse(
            warning -> log.warn("{}", warning),
            () -> log.info("Ignored, because it is not a plan file: {}", skipped.file()));
  }

  static void empty() {
    log.warn(
        "The plan files contain no names: nothing is proposed, and live records stay as they are.");
  }

  static void left(List<DomainName> names) {
    if (!names.isEmpty()) {
      log.warn(
          "Live, but no longer in the plan files; 'holdfast drift' shows what becomes of them: {}",
          shown(names));
    }
  }

  static void defect(Path file, Throwable cause) {
    log.error("Reading {} failed unexpectedly.", file, cause);
  }

  private static String shown(List<?> names) {
    String first =
        names.stream().limit(NAMES_SHOWN).map(Object::toString).collect(Collectors.joining(", "));
    return names.size() > NAMES_SHOWN
        ? first + " and %d more".formatted(names.size() - NAMES_SHOWN)
        : first;
  }
}
