package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.FileSync;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Syncs the folder of Raft's log, so that file names survive a power cut. Ratis syncs the content
/// of files and never the folder, so a file of acknowledged entries could lose its name, or a vote
/// could be found under its old one.
///
/// It is called before each sync of the log and then only checks that the file being written still
/// has its name: as long as it has, no file has begun or ended.
final class LogFolderSync {

  /// Syncs that may be queued in front of a truncation: a dropped file may come back under the same
  /// name behind them.
  private static final int QUEUED = 4096;

  private final Path folder;
  private Set<Path> durable = Set.of();
  private Path open;
  private int syncsOwed;

  LogFolderSync(Path folder) {
    this.folder = folder;
    this.open = folder.resolve("none yet");
  }

  /// Entries are about to be synchronised, and acknowledged after that.
  synchronized void beforeSync() throws IOException {
    if (syncsOwed > 0 || !Files.exists(open)) {
      syncsOwed = Math.max(0, syncsOwed - 1);
      sync();
    }
  }

  /// Entries at the end of the log are about to be dropped, because a leader has others there.
  synchronized void beforeTruncate() {
    syncsOwed = QUEUED;
  }

  /// Syncs the folder, and the files that were completed and cut to their length since.
  private void sync() throws IOException {
    LogSegments segments = LogSegments.in(folder);
    Set<Path> names = new HashSet<>();
    for (LogSegments.Segment closed : segments.closed()) {
      names.add(closed.file());
      if (!durable.contains(closed.file())) {
        force(closed.file());
      }
    }
    FileSync.directory(folder);
    durable = names;
    open = newest(segments.open());
  }

  private Path newest(List<LogSegments.Segment> all) {
    return all.isEmpty() ? folder.resolve("none yet") : all.getLast().file();
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    } catch (NoSuchFileException purged) {
      // A snapshot has made it needless.
    }
  }
}
