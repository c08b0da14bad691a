package dev.holdfast.replica.ratis;

import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.storage.NodeDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;

/// Tracks which entries of the log are on the disk, through the hooks of Ratis' log writer.
///
/// The defect is that `SegmentedRaftLogWorker` lowers its flush index only when it executes a
/// truncation. While the truncation waits in the queue, the log in memory has the new entries
/// already, and the flush index still covers the old ones. Ratis would then acknowledge, commit and
/// apply entries that are in no file.
///
/// This class also runs [LogDirectorySync] before each sync, and writes the [SyncedMark] after it.
final class LogSync implements StateMachine.DataApi, AutoCloseable {

  private final LogDirectorySync directorySync;
  private final SyncedMark mark;
  private final Supplier<Optional<RaftLog>> log;
  private final FatalErrorHandler halt;

  /// The truncations that Ratis' flush index may not reflect yet.
  private final List<Truncation> truncations = new ArrayList<>();

  private long marked = RaftLog.INVALID_LOG_INDEX;
  private boolean closed;

  private static final class Truncation {
    final long firstRemoved;
    volatile boolean executed;

    Truncation(long firstRemoved) {
      this.firstRemoved = firstRemoved;
    }
  }

  /// @param log is empty until Ratis has started
  LogSync(NodeDirectory directory, Supplier<Optional<RaftLog>> log, FatalErrorHandler halt)
      throws IOException {
    this.directorySync = new LogDirectorySync(directory.raftCurrent());
    this.mark = SyncedMark.open(directory);
    this.log = log;
    this.halt = halt;
    // Without a valid mark on the disk, a start could repair only the last entry.
    mark.write(marked);
    mark.force();
    directory.syncRaft();
  }

  /// Marks the entries that Ratis has read at its start. [LogCheck] has synced them.
  synchronized void started() throws IOException {
    raiseMark(synced());
  }

  /// The index up to which the log in memory is on the disk.
  synchronized long synced() {
    return Math.min(unreplaced(), log.get().map(RaftLog::getFlushIndex).orElse(-1L));
  }

  /// The last index before any entry that a queued truncation removes; unlimited without one.
  synchronized long unreplaced() {
    // The installation of a snapshot empties Ratis' queue, so these may never be executed.
    long snapshot = log.get().map(RaftLog::getSnapshotIndex).orElse(-1L);
    truncations.removeIf(it -> it.firstRemoved <= snapshot);
    long last = Long.MAX_VALUE;
    for (Truncation truncation : truncations) {
      last = Math.min(last, truncation.firstRemoved - 1);
    }
    return last;
  }

  boolean isTruncating() {
    return unreplaced() != Long.MAX_VALUE;
  }

  /// Ratis' log writer calls this before it syncs the entries up to `index`. It asks for the result
  /// after the sync, and before it raises its flush index.
  @Override
  public CompletableFuture<Void> flush(long index) {
    forgetExecutedTruncations();
    orStop("the Raft directory could not be synchronised", directorySync::beforeSync);
    return whenAsked(
        () -> orStop("the synced log index could not be written", () -> raiseMark(index)));
  }

  /// The log writer has only one thread, so it has lowered its flush index for these.
  private synchronized void forgetExecutedTruncations() {
    truncations.removeIf(it -> it.executed);
  }

  /// Ratis calls this before it queues the removal of the entries from `index` on. Its log writer
  /// asks for the result after it has removed them from the files.
  @Override
  public CompletableFuture<Void> truncate(long index) {
    Truncation truncation = new Truncation(index);
    orStop("the synced log index could not be written", () -> begin(truncation));
    directorySync.beforeTruncate();
    return whenAsked(() -> truncation.executed = true);
  }

  private synchronized void begin(Truncation truncation) throws IOException {
    truncations.add(truncation);
    if (!closed && marked >= truncation.firstRemoved) {
      marked = truncation.firstRemoved - 1;
      mark.write(marked);
      mark.force();
    }
  }

  private synchronized void raiseMark(long synced) throws IOException {
    long index = Math.min(synced, unreplaced());
    if (!closed && index > marked) {
      marked = index;
      mark.write(index);
    }
  }

  /// Ratis has no hook after a sync or a truncation. But at these points its log writer calls `get`
  /// on the future of the earlier hook, and this future runs `action` in that call.
  private static CompletableFuture<Void> whenAsked(Runnable action) {
    CompletableFuture<Void> future =
        new CompletableFuture<>() {
          @Override
          public Void get() {
            action.run();
            return null;
          }
        };
    future.complete(null);
    return future;
  }

  @FunctionalInterface
  private interface Write {
    void run() throws IOException;
  }

  private void orStop(String failure, Write write) {
    try {
      write.run();
    } catch (IOException e) {
      halt.now(failure + "; check the disk", e);
      throw new IllegalStateException(failure, e);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    mark.close();
  }
}
