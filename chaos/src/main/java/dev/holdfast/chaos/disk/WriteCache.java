package dev.holdfast.chaos.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Records what a running node has written and not synced, in the Raft log and the applied-index
/// file, so that a power cut can remove it.
///
/// It also slows every sync down, so that there is data to lose.
public final class WriteCache implements AutoCloseable {

  private static final String SLOW_SYNC = "inject=fdatasync:delay_enter=150ms";

  /// Every sync fails with EINTR, and the JDK retries it for ever. One long delay would not work,
  /// because strace keeps a killed process from ending until the delay is over.
  private static final String ENDLESS_SYNC = SLOW_SYNC + ":error=EINTR";

  private final LogFile log;
  private final AppliedIndexFile mark;
  private final byte[] markBefore;
  private final byte[] syncedMarkBefore;
  private final Path dataDirectory;
  private final Path output;
  private final Strace strace;

  private WriteCache(
      LogFile log,
      AppliedIndexFile mark,
      byte[] markBefore,
      byte[] syncedMarkBefore,
      Path dataDirectory,
      Path output,
      Strace strace) {
    this.log = log;
    this.mark = mark;
    this.markBefore = markBefore;
    this.syncedMarkBefore = syncedMarkBefore;
    this.dataDirectory = dataDirectory;
    this.output = output;
    this.strace = strace;
  }

  /// Starts recording. Earlier writes count as synced.
  public static WriteCache of(long pid, Path directory) throws IOException, InterruptedException {
    return attach(pid, directory, SLOW_SYNC);
  }

  /// Like [#of], but no sync finishes. A power cut then removes all that was written after this
  /// call, however late it comes.
  public static WriteCache stalled(long pid, Path directory)
      throws IOException, InterruptedException {
    return attach(pid, directory, ENDLESS_SYNC);
  }

  private static WriteCache attach(long pid, Path directory, String injection)
      throws IOException, InterruptedException {
    Path dataDirectory = directory.toRealPath();
    LogFile log = LogFile.of(dataDirectory);
    AppliedIndexFile mark = AppliedIndexFile.of(dataDirectory);
    Path output = dataDirectory.resolveSibling(dataDirectory.getFileName() + "-cache.strace");
    Strace strace =
        Strace.attach(
            pid,
            output,
            List.of(
                "-P",
                log.path().toString(),
                "-P",
                mark.path().toString(),
                "-e",
                "trace=write,pwrite64,fdatasync",
                "-e",
                injection));
    return new WriteCache(
        log,
        mark,
        mark.read(),
        Files.readAllBytes(log.syncedMark()),
        dataDirectory,
        output,
        strace);
  }

  /// Removes all unsynced data after the process has ended.
  ///
  /// @return bytes of the log that were removed
  public long lose() throws IOException {
    long bytes = cutPower();
    if (bytes > 0) {
      log.lose(bytes);
    }
    return bytes;
  }

  /// Like [#lose()], but the disk keeps a random selection of the log's unsynced sectors.
  public long lose(RandomGenerator random) throws IOException {
    long bytes = cutPower();
    return bytes > 0 ? log.loseSectors(bytes, random) : 0;
  }

  /// Takes the two marks back, and returns the unsynced bytes of the log. If the node has begun a
  /// new log file meanwhile, the log counts as synced, because its writes were not recorded.
  private long cutPower() throws IOException {
    strace.close();
    List<String> lines = strace.lines();
    Files.delete(output);
    Optional<byte[]> synced = AppliedIndexFile.synchronised(FileCall.of(mark.path(), lines));
    mark.write(synced.orElse(markBefore));
    // The node never syncs this file, and a start would apply the log up to the entry in it.
    Files.deleteIfExists(dataDirectory.resolve("applying"));
    if (!LogFile.of(dataDirectory).equals(log)) {
      return 0;
    }
    Files.write(log.syncedMark(), syncedMarkBefore);
    return LogFile.unsynchronised(FileCall.of(log.path(), lines));
  }

  /// Stops recording; the node continues.
  @Override
  public void close() {
    strace.close();
  }
}
