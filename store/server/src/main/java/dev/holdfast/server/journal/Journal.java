package dev.holdfast.server.journal;

import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.JournalGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The journal of one node. The applying thread only queues its steps here, and never waits for the
/// thread that writes them. A step that finds the queue full becomes a gap.
public final class Journal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

  /// The thread collects steps for this long, because waking it for each would slow the writes
  /// down. In a longer time their data would leave the CPU's cache, and more of it would outlive a
  /// collection.
  private static final Duration BATCH = Duration.ofMillis(10);

  private static final Duration FLUSH_EVERY = Duration.ofSeconds(1);
  private static final Duration LOSS_REPORTED_FOR = Duration.ofMinutes(10);
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /// A reader waits for the writer in slices, so that a pause of the process uses up only one.
  private static final Duration READER_SLICE = Duration.ofMillis(3);

  /// Estimates of the heap that a queued step keeps alive of its two states.
  private static final long BYTES_PER_STEP = 3 << 10;

  private static final long BYTES_PER_NAME = 256;

  /// @param maxBytes 0 switches the journal off
  /// @param queueBytes how much heap the steps that wait may hold
  /// @param spareBytes returns the free disk space that the store does not need, which may be
  ///   negative
  /// @param nanos the monotonic clock
  public record Options(
      Path directory,
      Duration maxAge,
      long maxBytes,
      long queueBytes,
      LongSupplier spareBytes,
      LongSupplier nanos) {
    private static final int PART_OF_HEAP = 16;
    private static final long MAX_SEGMENT_BYTES = 4 << 20;

    /// A segment has at most this part of the size and of the age, because it is deleted as a
    /// whole.
    private static final int SEGMENTS = 64;

    /// The journal gives way at a quarter above the limit of the alarm, which ends at a tenth above
    /// it.
    public static Options of(NodeConfig config) {
      long needed = config.replication().freeSpaceAlarm() / 4 * 5;
      return new Options(
          config.dataDirectory().resolve("journal"),
          config.journal().maxAge(),
          config.journal().maxBytes(),
          Runtime.getRuntime().maxMemory() / PART_OF_HEAP,
          () -> config.dataDirectory().toFile().getUsableSpace() - needed,
          System::nanoTime);
    }

    long segmentBytes() {
      return Math.min(MAX_SEGMENT_BYTES, maxBytes / SEGMENTS);
    }

    long segmentMillis() {
      return maxAge.toMillis() / SEGMENTS;
    }
  }

  private sealed interface Work {
    record Write(Replica.Step step, long bytes) implements Work {}

    /// The entries up to `end` are missing, unless the files have them.
    record Skip(Position end, JournalGap.Cause cause) implements Work {}
  }

  /// A copied segment that waits for the thread, and the result of [JournalWriter#insert].
  private record Insert(StagedSegment copy, CompletableFuture<Boolean> result) {}

  private final Options options;
  private final Thread thread;

  // The lock of `queue` guards these fields.
  private final Deque<Work> queue = new ArrayDeque<>();
  private long queuedBytes;
  private Position offered = Position.START;

  // Only the thread uses these fields.
  private Optional<JournalWriter> writer = Optional.empty();
  private Position taken = Position.START;
  private long flushedNanos = System.nanoTime();

  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final AtomicLong awaited = new AtomicLong();
  private final AtomicLong losses = new AtomicLong();
  private final AtomicLong gapVersion = new AtomicLong();
  private final Queue<Insert> inserts = new ConcurrentLinkedQueue<>();

  /// An insert moves entries between files, where a concurrent search could miss them.
  private final StampedLock layout = new StampedLock();

  /// The entries up to this sequence are in the files, or will never be.
  private volatile long settled;

  /// The end of the files when they were opened.
  private volatile Position recovered = Position.START;

  private volatile Optional<String> failure = Optional.empty();
  private volatile OptionalLong overloadedNanos = OptionalLong.empty();
  private volatile long startedAt;
  private volatile long bytes;
  private volatile boolean isClosed;
  private volatile boolean isIdle;

  /// Touches no file before the first step or [#begin], when the node has locked its data
  /// directory.
  public Journal(Options options) {
    this.options = options;
    this.thread = new DaemonThreads("journal").newThread(this::run);
  }

  /// Starts the journal of a node that may have had no step to apply.
  ///
  /// @param state read from the replica, which may not yet have passed its last steps to [#add]
  public void begin(State state) {
    start();
    startedAt = state.audit().last();
  }

  private void start() {
    if (!isOff() && !isStarted.get() && isStarted.compareAndSet(false, true)) {
      thread.start();
    }
  }

  /// Queues an applied step.
  public void add(Replica.Step step) {
    if (isOff()) {
      return;
    }
    start();
    if (Restore.isLastIn(step.after().audit())) {
      // The gap is marked when the next entry tells where it ends.
      return;
    }
    Position before = Position.lastOf(step.before().audit());
    Position after = Position.lastOf(step.after().audit());
    synchronized (queue) {
      if (before.sequence() > offered.sequence()) {
        for (Restore restore : Restore.allIn(step.after().audit())) {
          if (restore.last().sequence() > offered.sequence()) {
            skip(restore.first().previous(), JournalGap.Cause.CAUSE_SNAPSHOT);
            skip(restore.last(), JournalGap.Cause.CAUSE_RESTORED);
          }
        }
        skip(before, JournalGap.Cause.CAUSE_SNAPSHOT);
      }
      offered = after;
      if (after.sequence() == before.sequence()) {
        return;
      }
      if (isReplayed(after)) {
        skip(after, JournalGap.Cause.CAUSE_SNAPSHOT);
      } else if (queuedBytes >= options.queueBytes()) {
        skip(after, JournalGap.Cause.CAUSE_OVERLOAD);
      } else {
        // One huge plan must leave room for the steps behind it.
        long held = Math.min(heldBytes(step), options.queueBytes() / 2);
        queue.add(new Work.Write(step, held));
        queuedBytes += held;
        if (isIdle || queuedBytes > options.queueBytes() / 4) {
          LockSupport.unpark(thread);
        }
      }
    }
  }

  private boolean isReplayed(Position entry) {
    return entry.sequence() <= recovered.sequence() && entry.millis() <= recovered.millis();
  }

  private static long heldBytes(Replica.Step step) {
    Outcome outcome = step.answered().orElseThrow().reply().outcome();
    // Names that a plan only restates have no events.
    long written = outcome instanceof Outcome.PlanEnacted it ? it.enacted() : step.events().size();
    return BYTES_PER_STEP + BYTES_PER_NAME * (written + outcome.refusals().size());
  }

  private void skip(Position end, JournalGap.Cause cause) {
    if (queue.peekLast() instanceof Work.Skip last && last.cause() == cause) {
      queue.removeLast();
    }
    queue.add(new Work.Skip(end, cause));
  }

  private Optional<Work> take() {
    synchronized (queue) {
      Work work = queue.poll();
      if (work instanceof Work.Write write) {
        queuedBytes -= write.bytes();
      }
      return Optional.ofNullable(work);
    }
  }

  private void run() {
    attempt(this::maintain);
    while (!isClosed) {
      drain();
      awaitWork();
    }
    drain();
    attempt(this::maintain);
  }

  private void awaitWork() {
    LockSupport.parkNanos(BATCH.toNanos());
    synchronized (queue) {
      isIdle = queue.isEmpty() && !isClosed;
    }
    if (isIdle) {
      LockSupport.parkNanos(flushedNanos + FLUSH_EVERY.toNanos() - System.nanoTime());
      isIdle = false;
    }
  }

  private void drain() {
    Optional<Work> next;
    do {
      next = take();
      next.ifPresent(work -> attempt(() -> carryOut(work)));
      Optional.ofNullable(inserts.poll()).ifPresent(this::carryOut);
      boolean isAwaited = awaited.get() > settled && taken.sequence() >= awaited.get();
      if (isAwaited || System.nanoTime() - flushedNanos > FLUSH_EVERY.toNanos()) {
        attempt(this::maintain);
        flushedNanos = System.nanoTime();
        settled = taken.sequence();
      }
    } while (next.isPresent());
  }

  private void carryOut(Work work) throws IOException {
    taken =
        switch (work) {
          case Work.Write it -> Position.lastOf(it.step().after().audit());
          case Work.Skip it -> it.end();
        };
    if (writer.isEmpty() || isReplayed(taken)) {
      return;
    }
    // The end of a restore's gap has a later time than its entry, which proves nothing.
    boolean hasTimeOfEntry =
        !(work instanceof Work.Skip skip && skip.cause() == JournalGap.Cause.CAUSE_RESTORED);
    if (taken.sequence() <= recovered.sequence() && hasTimeOfEntry) {
      putAside();
    }
    switch (work) {
      case Work.Write it -> writer.orElseThrow().add(it.step());
      case Work.Skip it -> markGap(it.cause());
    }
  }

  private void carryOut(Insert insert) {
    if (writer.isPresent()) {
      long stamp = layout.writeLock();
      attempt(() -> {
        insert.result().complete(writer.orElseThrow().insert(insert.copy()));
        bytes = writer.orElseThrow().totalBytes();
      });
      layout.unlockWrite(stamp);
    }
    if (!insert.result().isDone()) {
      insert.result().completeExceptionally(new IOException(failure.orElse("it is not open")));
    }
  }

  /// Lets the journal's thread run [JournalWriter#insert], and waits for the result. The caller may
  /// delete the files of `copy` afterwards, even if it was interrupted.
  boolean insert(StagedSegment copy) throws IOException, InterruptedException {
    Insert insert = new Insert(copy, new CompletableFuture<>());
    inserts.add(insert);
    LockSupport.unpark(thread);
    try {
      return insert.result().get();
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause().getMessage(), failed);
    } catch (InterruptedException interrupted) {
      if (!inserts.remove(insert)) {
        var _ = insert.result().exceptionally(_ -> false).join();
      }
      throw interrupted;
    }
  }

  /// Runs a search of the files, and again if a segment was inserted meanwhile. Only the second run
  /// can delay the journal's thread.
  <T> T betweenInserts(Supplier<T> search) {
    long stamp = layout.tryOptimisticRead();
    if (stamp != 0) {
      T found = search.get();
      if (layout.validate(stamp)) {
        return found;
      }
    }
    stamp = layout.readLock();
    try {
      return search.get();
    } finally {
      layout.unlockRead(stamp);
    }
  }

  /// A known sequence with a later time shows that the files belong to a store whose data was
  /// deleted.
  private void putAside() throws IOException {
    Path aside = options.directory().resolveSibling("journal-until-" + recovered.millis());
    Files.move(options.directory(), aside);
    LOG.warn(
        "The audit log belongs to an earlier store, and was moved to {}. Delete it when you no longer need it",
        aside);
    open();
  }

  private void open() throws IOException {
    writer = Optional.of(new JournalWriter(options));
    recovered = writer.get().last();
    gapVersion.incrementAndGet();
  }

  private void markGap(JournalGap.Cause cause) throws IOException {
    JournalWriter open = writer.orElseThrow();
    if (taken.sequence() <= open.last().sequence()) {
      return;
    }
    if (cause == JournalGap.Cause.CAUSE_OVERLOAD) {
      if (!wasOverloadedWithin(LOSS_REPORTED_FOR)) {
        LOG.warn(
            "The audit log leaves out entries after {}, because changes come faster than it can write them",
            open.last().sequence());
      }
      overloadedNanos = OptionalLong.of(options.nanos().getAsLong());
      losses.incrementAndGet();
    }
    open.skipTo(taken, cause);
    gapVersion.incrementAndGet();
  }

  /// Writes the buffered lines and deletes old files. After a failure, it tries to begin again.
  private void maintain() throws IOException {
    boolean wasClosed = writer.isEmpty();
    if (wasClosed) {
      open();
    }
    JournalWriter open = writer.orElseThrow();
    boolean hasSpace = open.trim();
    bytes = open.totalBytes();
    if (!hasSpace) {
      fail(
          "the audit log has deleted its files, because the store needs the free disk space; free some space in "
              + options.directory().getParent(),
          Optional.empty());
      return;
    }
    if (wasClosed) {
      markGap(JournalGap.Cause.CAUSE_NOT_WRITTEN);
    }
    open.flush();
    bytes = open.totalBytes();
    if (failure.isPresent()) {
      LOG.info("The audit log is written again, after entry {}", taken.sequence());
      failure = Optional.empty();
    }
  }

  private interface FileWork {
    void run() throws IOException;
  }

  /// No failure of the journal may stop the node or make it unready.
  private void attempt(FileWork work) {
    try {
      work.run();
    } catch (IOException | RuntimeException | OutOfMemoryError failed) {
      fail(
          "the audit log cannot be written (%s); check the disk and the directory %s"
              .formatted(failed, options.directory()),
          Optional.of(failed));
    }
  }

  private void fail(String warning, Optional<Throwable> cause) {
    if (failure.isEmpty()) {
      LOG.atWarn().setCause(cause.orElse(null)).log("Entries are lost: {}", warning);
      losses.incrementAndGet();
    }
    failure = Optional.of(warning);
    writer = Optional.empty();
  }

  /// Waits until the files have all that they will get up to `sequence`, but leaves the current
  /// call half of its time.
  void awaitWritten(long sequence) {
    awaited.accumulateAndGet(sequence, Math::max);
    long nanos =
        CallDeadline.ofThisCall()
            .map(it -> it.timeRemaining(TimeUnit.NANOSECONDS) / 2)
            .orElse(Long.MAX_VALUE);
    long slices = Math.min(nanos, MAX_WAIT.toNanos()) / READER_SLICE.toNanos();
    for (long i = 0; i < slices && isPending(sequence); i++) {
      LockSupport.unpark(thread);
      LockSupport.parkNanos(READER_SLICE.toNanos());
    }
  }

  private boolean isPending(long sequence) {
    synchronized (queue) {
      // A node that has started from a snapshot gets no steps for the entries in it.
      boolean isInSnapshot = offered.sequence() == 0 && sequence <= startedAt;
      return thread.isAlive() && settled < sequence && !isInSnapshot;
    }
  }

  boolean isOff() {
    return options.maxBytes() == 0;
  }

  Options options() {
    return options;
  }

  /// Grows whenever the files may have got a gap.
  long gapVersion() {
    return gapVersion.get();
  }

  Path directory() {
    return options.directory();
  }

  /// Why the journal loses entries, or has lost some in the last minutes.
  public Optional<String> warning() {
    return failure.or(() ->
        wasOverloadedWithin(LOSS_REPORTED_FOR)
            ? Optional.of(
                "the audit log has left out entries, because changes came faster than it could write them; give the node more CPUs or heap")
            : Optional.empty());
  }

  boolean wasOverloadedWithin(Duration time) {
    return overloadedNanos.stream()
        .anyMatch(it -> options.nanos().getAsLong() - it < time.toNanos());
  }

  /// How often the journal has begun to lose entries.
  public long losses() {
    return losses.get();
  }

  /// The size of the files.
  public long bytes() {
    return bytes;
  }

  /// Writes what is queued.
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    try {
      if (thread.isAlive() && !thread.join(MAX_WAIT)) {
        LOG.warn("The audit log has not written its last entries in time; check the disk");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
