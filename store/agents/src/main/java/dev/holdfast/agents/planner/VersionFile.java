package dev.holdfast.agents.planner;

import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the version of a planner's files over a restart. Without it, a planner whose checkout is
/// outdated would take its files for the newest, and plan the old records again.
///
/// The store cannot keep this for the planner, because it removes the report of a planner that is
/// away for more than a minute. A failure of the file never stops the planner.
final class VersionFile {

  private static final String FIRST_LINE = "holdfast planner state 1";
  private static final Logger log = LoggerFactory.getLogger(VersionFile.class);

  private final Path file;
  private FilesVersion version = FilesVersion.UNKNOWN;
  private Map<DomainName, Long> zones = Map.of();

  /// A file that cannot be read is not replaced, because it may belong to something else.
  private boolean isUsable = true;

  private volatile Optional<String> trouble = Optional.empty();

  VersionFile(Path file) {
    this.file = file;
    try {
      read(Files.readAllLines(file));
    } catch (NoSuchFileException _) {
      log.info("The state file {} is new, so the plan files count as the newest.", file);
    } catch (IOException | IllegalArgumentException failure) {
      isUsable = false;
      report("read", failure, "Restart the planner with a new path for --state-file.");
    }
  }

  private void read(List<String> lines) {
    if (lines.size() < 3 || !lines.getFirst().equals(FIRST_LINE)) {
      throw new IllegalArgumentException("no planner has written it");
    }
    Map<DomainName, Long> digests = new HashMap<>();
    for (String line : lines.subList(3, lines.size())) {
      int space = line.indexOf(' ');
      digests.put(
          DomainName.of(line.substring(space + 1)),
          Long.parseLong(line.substring(0, Math.max(0, space))));
    }
    version = new FilesVersion(Long.parseLong(lines.get(1)), Long.parseLong(lines.get(2)));
    zones = digests;
  }

  /// The stored version, if the files are unchanged. A zone that is broken or is still being read
  /// does not count as a change.
  ///
  /// @param revision the store's; a version from a later revision belongs to another cluster
  Optional<FilesVersion> versionOf(FolderContents folder, FilesDigest digest, long revision) {
    // The digests of the zones differ if a name has only moved between the files of nested zones.
    boolean isUnchanged = digest.whole() == version.digest() || hasSameZones(folder, digest);
    return !zones.isEmpty() && version.since() <= revision && isUnchanged
        ? Optional.of(version)
        : Optional.empty();
  }

  private boolean hasSameZones(FolderContents folder, FilesDigest digest) {
    return zones.entrySet().containsAll(digest.byZone().entrySet())
        && zones.keySet().stream()
            .allMatch(zone -> digest.byZone().containsKey(zone) || isUnread(zone, folder));
  }

  private static boolean isUnread(DomainName zone, FolderContents folder) {
    return folder.zones().containsKey(zone) && !folder.zones().get(zone).isRead();
  }

  void save(FilesVersion newer, FilesDigest digest) {
    if (!isUsable || newer.equals(version) || digest.byZone().isEmpty()) {
      return;
    }
    version = newer;
    zones = digest.byZone();
    StringBuilder text =
        new StringBuilder("%s\n%s\n%s\n".formatted(FIRST_LINE, newer.digest(), newer.since()));
    zones.forEach((zone, sum) -> text.append(sum).append(' ').append(zone).append('\n'));
    try {
      Path next = file.resolveSibling("." + file.getFileName() + ".new");
      Files.writeString(
          next,
          text,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      trouble = Optional.empty();
    } catch (IOException failure) {
      report(
          "write",
          failure,
          "Check that its folder exists and is writable, and restart the planner.");
    }
  }

  private void report(String action, Exception failure, String remedy) {
    String text =
        "This planner cannot %s its state file %s (%s), so after a restart it takes its plan files for the newest. %s"
            .formatted(action, file, failure.getMessage(), remedy);
    log.warn("{}", text);
    trouble = Optional.of(text);
  }

  Optional<String> trouble() {
    return trouble;
  }
}
