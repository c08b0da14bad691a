package dev.holdfast.replica.snapshot;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.LowPriority;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.SnapshotCounts;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.Snapshot;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.WritePace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks every second whether a snapshot is due and writes it, beside the apply thread: a state is
/// immutable, so the next entries can be applied meanwhile. It writes slowly, to leave CPU time for
/// requests. Only a snapshot that is complete and on disk is reported to Raft, which then drops its
/// log up to it.
public final class SnapshotTaker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

  private static final Duration LOOKS = Duration.ofSeconds(1);

  /// The writer has a low priority, so on a busy machine it may notice its cancellation late. The
  /// next start deletes the unfinished file.
  private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final SnapshotDirectory directory;
  private final String cluster;
  private final ReplicaConfig.Retention retention;
  private final SnapshotLeases leases;
  private final LongConsumer dropLog;
  private final ScheduledExecutorService writer;
  private final SnapshotSchedule due;
  private final WritePace pace = WritePace.throttled();

  /// The state for the next snapshot; null before the first entry.
  private volatile Applied newest;

  /// CPU time of writing the last snapshot, without pauses. For the writer alone.
  private Duration lastWork = Duration.ZERO;

  private final AtomicReference<Optional<Snapshot>> finished;
  private final AtomicReference<Optional<Snapshot>> announced;
  private final AtomicReference<SnapshotCounts> tally;

  private record Applied(LogPosition at, State state, Map<String, String> members) {}

  /// @param loaded the snapshot this node started from
  /// @param leases the snapshots that others are fetching, which must be kept
  /// @param dropLog receives the last entry that a new snapshot makes needless in the log
  public SnapshotTaker(
      ReplicaConfig config,
      SnapshotDirectory directory,
      SnapshotLeases leases,
      Optional<Snapshot> loaded,
      LongConsumer dropLog) {
    this.directory = directory;
    this.cluster = config.cluster();
    this.retention = config.retention();
    this.due =
        new SnapshotSchedule(
            retention, config.members().headMap(config.node()).size(), config.members().size());
    this.leases = leases;
    this.dropLog = dropLog;
    this.finished = new AtomicReference<>(loaded);
    this.announced = new AtomicReference<>(loaded);
    this.tally =
        new AtomicReference<>(
            loaded
                .map(snapshot -> SnapshotCounts.NONE.withNewest(snapshot.at().index()))
                .orElse(SnapshotCounts.NONE));
    this.writer =
        Executors.newSingleThreadScheduledExecutor(
            LowPriority.threads("snapshot-" + config.node()));
  }

  /// Starts checking for due snapshots. Called when the node has applied its log again after a
  /// start. An earlier snapshot would delay the node's first answers, and would add little to the
  /// existing one.
  public void begin() {
    writer.scheduleWithFixedDelay(
        new RepeatedWork("taking snapshots", this::poll),
        LOOKS.toMillis(),
        LOOKS.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /// Counts an applied entry.
  ///
  /// @param nanos CPU time of applying it
  public void applied(
      LogPosition at,
      State state,
      int requests,
      long entryBytes,
      long nanos,
      Map<String, String> members) {
    newest = new Applied(at, state, members);
    due.applied(requests, entryBytes, nanos);
  }

  /// Takes a snapshot if one is due. The snapshot gets the format version of its state and not the
  /// version in use, because later entries may have raised that since.
  void poll() {
    if (due.take(lastWork)) {
      Applied last = newest;
      int format = last.state().rules().format();
      write(
          new SnapshotHeader(format, cluster, last.at(), new TreeMap<>(last.members())),
          last.state());
    }
  }

  private void write(SnapshotHeader header, State state) {
    try {
      long start = System.nanoTime();
      long work = THREADS.getCurrentThreadCpuTime();
      Snapshot written = directory.write(header, state, pace);
      finished(written);
      note(announced, written);
      lastWork = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - work);
      SortedSet<Long> needed = leases.now();
      directory.keepNewest(retention.snapshots(), needed);
      needed.add(header.at().index());
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      tally.updateAndGet(before -> before.withTaken(header.at().index(), took));
      LOG.info("Took a snapshot at {} in {} ms", header.at(), took.toMillis());
      // The last entry of the snapshot stays in the log, because a leader has to name the entry
      // before those that it sends.
      dropLog.accept(needed.first() - 1);
    } catch (CancellationException _) {
      LOG.info("Abandoned the snapshot at {}, because the node stops", header.at());
    } catch (IOException | RuntimeException e) {
      tally.updateAndGet(SnapshotCounts::withFailed);
      LOG.error(
          "The snapshot at {} could not be written; the log is kept and the next one is tried after"
              + " {} more changes",
          header.at(),
          retention.snapshotChanges(),
          e);
    }
  }

  /// Notes a complete snapshot, taken here or by another node; [#announce] makes it known.
  public void finished(Snapshot snapshot) {
    note(finished, snapshot);
  }

  /// Keeps the snapshot with the higher index, whichever was finished last.
  private static void note(AtomicReference<Optional<Snapshot>> newest, Snapshot snapshot) {
    newest.updateAndGet(known ->
        known.filter(it -> it.at().index() > snapshot.at().index()).isPresent()
            ? known
            : Optional.of(snapshot));
  }

  /// Reports the newest finished snapshot to Raft and returns it.
  public Optional<Snapshot> announce() {
    finished.get().ifPresent(snapshot -> note(announced, snapshot));
    return announced.get();
  }

  /// The last snapshot that was reported to Raft.
  public Optional<Snapshot> announced() {
    return announced.get();
  }

  public SnapshotCounts tally() {
    return tally.get();
  }

  /// Abandons a snapshot that is being written. For a large state, its completion would take longer
  /// than a node may take to stop, and the log still has all of its changes.
  @Override
  public void close() {
    pace.cancel();
    writer.shutdown();
    try {
      if (!writer.awaitTermination(CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("A snapshot was still being written at shutdown; it is left unfinished");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
