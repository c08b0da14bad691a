package dev.holdfast.replica.apply;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.storage.AppliedMark;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The newest applied state that survives a power cut, even if the node then starts without the
/// others. DNS answers from this state, so that no answer is older than an earlier one.
///
/// Raft applies only entries that are synced in this node's own log. What a restart would lack is
/// the knowledge that they were committed. So a thread syncs the [AppliedMark], and only then
/// publishes the state that the mark refers to.
public final class DurableIndex implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DurableIndex.class);

  /// The pause after each sync. Under load, one sync then covers many entries and leaves the disk
  /// to the log. [#syncNow] ends the pause when the load ends.
  private static final Duration PACE = Duration.ofMillis(20);

  private static final Duration CLOSE_WAIT = Duration.ofSeconds(10);

  private final Duration pace;
  private final AppliedMark mark;
  private final LongConsumer synced;
  private final FatalErrorHandler halt;
  private final Thread writer;
  private Applied newest;
  private volatile Applied durable;
  private boolean pausing;
  private long urgent = -1;
  private boolean closed;
  private volatile boolean halted;

  /// @param start the state that is on disk already
  /// @param synced receives each synced index, just before its state is published
  public DurableIndex(
      String node, AppliedMark mark, Applied start, LongConsumer synced, FatalErrorHandler halt) {
    this(node, mark, start, synced, halt, PACE);
  }

  DurableIndex(
      String node,
      AppliedMark mark,
      Applied start,
      LongConsumer synced,
      FatalErrorHandler halt,
      Duration pace) {
    this.pace = pace;
    this.mark = mark;
    this.synced = synced;
    this.halt = halt;
    this.durable = start;
    this.newest = start;
    this.writer =
        RepeatedWork.thread("syncing what DNS answers at " + node, this::isOpen, this::syncNext);
  }

  /// Syncs and publishes the state that the node has applied again after its start, and starts the
  /// thread.
  public void begin() throws IOException {
    sync(newest());
    writer.start();
  }

  public Applied applied() {
    return durable;
  }

  /// Called when an entry has been applied, and its position has been written to the mark.
  synchronized void follow(Applied applied) {
    newest = applied;
    if (!pausing) {
      notifyAll();
    }
  }

  /// Has the applied entry at `index` synced without a pause, because no further entry is coming
  /// that could share the sync.
  public synchronized void syncNow(long index) {
    urgent = index;
    if (pausing && index > durable.index()) {
      notifyAll();
    }
  }

  private synchronized Applied newest() {
    return newest;
  }

  /// The thread continues after [#close] until the last applied index is synced.
  private synchronized boolean isOpen() {
    return !halted && (!closed || newest.index() > durable.index());
  }

  private void syncNext() throws InterruptedException {
    try {
      if (awaitNewer()) {
        sync(newest());
        pause();
      }
    } catch (IOException e) {
      halted = true;
      halt.now("the index of the last applied log entry could not be synced to disk", e);
    }
  }

  /// Waits for a newer state; returns false when this is closed.
  private synchronized boolean awaitNewer() throws InterruptedException {
    while (!closed && newest.index() <= durable.index()) {
      wait();
    }
    return newest.index() > durable.index();
  }

  private void sync(Applied applied) throws IOException {
    if (applied.index() > durable.index()) {
      mark.force();
      synced.accept(applied.index());
      durable = applied;
    }
  }

  private synchronized void pause() throws InterruptedException {
    pausing = true;
    long until = System.nanoTime() + pace.toNanos();
    for (long left = pace.toMillis();
        !closed && left > 0 && urgent <= durable.index();
        left = Duration.ofNanos(until - System.nanoTime()).toMillis()) {
      wait(left);
    }
    pausing = false;
  }

  /// Syncs the last applied index and stops the thread. If the disk does not respond, this returns
  /// after [#CLOSE_WAIT].
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    if (writer.getState() == Thread.State.NEW) {
      return;
    }
    try {
      if (!writer.join(CLOSE_WAIT)) {
        LOG.warn("The index of the last applied log entry was still being synced at shutdown");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
