package dev.holdfast.server.watch;

import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.replica.Replica;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Wakes the streams of the audit log when the node has applied something.
///
/// It stores no entries: streams read them out of the state at their own speed, and the apply
/// thread never waits for one.
public final class AuditSignal implements AutoCloseable {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition applied = lock.newCondition();
  private final Replica replica;
  private final AutoCloseable listening;
  private boolean closed;

  /// How many steps the node has applied since this object was created.
  private long steps;

  private AuditSignal(Replica replica) {
    this.replica = replica;
    this.listening = replica.listen(_ -> wake());
  }

  public static AuditSignal of(Replica replica) {
    return new AuditSignal(replica);
  }

  private void wake() {
    lock.lock();
    try {
      steps++;
      applied.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Returns the audit log as soon as it has an entry after `sequence`. After `timeout`, or if the
  /// node is shutting down, it returns the log as it is.
  public AuditLog after(long sequence, Duration timeout) {
    long nanos = timeout.toNanos();
    try {
      while (true) {
        // The state is read without this lock, which the apply thread takes too: otherwise each
        // could wait for the other.
        long seen = steps();
        AuditLog log = log();
        if (log.last() > sequence || nanos <= 0 || isClosed()) {
          return log;
        }
        nanos = awaitStepAfter(seen, nanos);
      }
    } catch (InterruptedException _) {
      // The caller sees no new entry, and finds its interrupt flag set.
      Thread.currentThread().interrupt();
      return log();
    }
  }

  private long steps() {
    lock.lock();
    try {
      return steps;
    } finally {
      lock.unlock();
    }
  }

  /// @return how much is left of `nanos`
  private long awaitStepAfter(long seen, long nanos) throws InterruptedException {
    long left = nanos;
    lock.lock();
    try {
      while (steps == seen && !closed && left > 0) {
        left = applied.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
    return left;
  }

  private AuditLog log() {
    return replica.applied().state().audit();
  }

  /// Whether the node is being shut down.
  public boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  /// Ends all streams; no more entries are sent.
  public void endStreams() {
    lock.lock();
    try {
      closed = true;
      applied.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    endStreams();
    try {
      listening.close();
    } catch (Exception failed) {
      throw new IllegalStateException("the listener could not be removed from the replica", failed);
    }
  }
}
