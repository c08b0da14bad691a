package dev.holdfast.replica.ratis;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.server.RaftServerConfigKeys;

/// Syncs the directory of Raft's log, so that the names of its files survive a power cut.
///
/// The defect is that `SegmentedRaftLogWorker` creates, renames and deletes files without ever
/// syncing their directory. A power cut could remove a whole file of acknowledged entries.
///
/// This class is called before each sync of the log. Usually it only checks that the open file
/// still has its name, because no other file can have been started or closed in that case.
final class LogDirectorySync {

  /// The number of log syncs after a truncation for which the directory is synced in any case. A
  /// truncation can delete the open file, and a new one can get the same name, which the usual
  /// check would miss. The truncation waits in Ratis' queue behind at most this many writes.
  private static final int QUEUED = RaftServerConfigKeys.Log.QUEUE_ELEMENT_LIMIT_DEFAULT;

  private final Path directory;
  private Set<Path> durable = Set.of();
  private Path open;
  private int pendingSyncs;

  LogDirectorySync(Path directory) {
    this.directory = directory;
    this.open = directory.resolve("none yet");
  }

  /// Called before Ratis syncs entries and acknowledges them.
  synchronized void beforeSync() throws IOException {
    if (pendingSyncs > 0 || !Files.exists(open)) {
      pendingSyncs = Math.max(0, pendingSyncs - 1);
      sync();
    }
  }

  /// Called when Ratis queues the removal of entries that differ from the leader's.
  synchronized void beforeTruncate() {
    pendingSyncs = QUEUED;
  }

  /// Syncs the directory, and the files that Ratis has closed and cut to their length since the
  /// last time.
  private void sync() throws IOException {
    LogSegments segments = LogSegments.in(directory);
    Set<Path> names = new HashSet<>();
    for (LogSegments.Segment closed : segments.closed()) {
      names.add(closed.file());
      if (!durable.contains(closed.file())) {
        force(closed.file());
      }
    }
    AtomicFile.syncDirectory(directory);
    durable = names;
    open = newest(segments.open());
  }

  private Path newest(List<LogSegments.Segment> all) {
    return all.isEmpty() ? directory.resolve("none yet") : all.getLast().file();
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    } catch (NoSuchFileException purged) {
      // Ratis has just deleted the file, because a snapshot contains its entries.
    }
  }
}
