package dev.holdfast.contract;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Work that a thread repeats for as long as its program serves users.
///
/// An error ends one turn and not the thread: it is logged, and the next turn follows after a short
/// pause. A node that has [#failing] work is not ready.
public final class RepeatedWork implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(RepeatedWork.class);

  /// How many failures in a row count as lasting. A single failure can be due to one request.
  private static final int LASTING = 3;

  /// Failures are forgotten after this time without another one, because the thread may be waiting
  /// for work and have had no chance to succeed.
  private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int MAX_PAUSE_BITS = 10;

  private static final Set<RepeatedWork> FAILING = ConcurrentHashMap.newKeySet();

  private final String name;
  private final Turn turn;
  private final boolean isOptional;
  private final LogLimit failureLines = LogLimit.oncePerMinute();
  private int failures;
  private long failedNanos;
  private volatile long failingUntilNanos;
  private volatile String reason = "";

  /// One piece of the work.
  @FunctionalInterface
  public interface Turn {
    void run() throws InterruptedException;
  }

  /// @param name of the work and its thread, for people
  public RepeatedWork(String name, Turn turn) {
    this(name, turn, false);
  }

  private RepeatedWork(String name, Turn turn, boolean isOptional) {
    this.name = name;
    this.turn = turn;
    this.isOptional = isOptional;
  }

  /// Starts a thread that does the work while `open` is true. An interrupt ends only a turn.
  public static Thread start(String name, BooleanSupplier open, Turn turn) {
    Thread thread = thread(name, open, turn);
    thread.start();
    return thread;
  }

  /// As [#start], for work that only saves resources. Its failures are logged as warnings, and it
  /// is never among the [#failing] work.
  public static Thread startOptional(String name, BooleanSupplier open, Turn turn) {
    RepeatedWork work = new RepeatedWork(name, turn, true);
    Thread thread = new DaemonThreads(name).newThread(() -> work.runWhile(open));
    thread.start();
    return thread;
  }

  /// As [#start], to be started later.
  public static Thread thread(String name, BooleanSupplier open, Turn turn) {
    RepeatedWork work = new RepeatedWork(name, turn);
    return new DaemonThreads(name).newThread(() -> work.runWhile(open));
  }

  /// Does the work on this thread until it is interrupted.
  public void runUntilInterrupted() throws InterruptedException {
    while (true) {
      run();
      pause();
      if (Thread.interrupted()) {
        throw new InterruptedException(name + " was interrupted");
      }
    }
  }

  private void runWhile(BooleanSupplier open) {
    while (open.getAsBoolean()) {
      run();
      pause();
      // The owner closes the work before it interrupts the thread, so `open` decides whether to
      // stop.
      Thread.interrupted();
    }
  }

  /// Runs one turn. It never throws, because an exception would cancel a scheduled task.
  @Override
  public void run() {
    try {
      turn.run();
      if (failures > 0) {
        failures = 0;
        FAILING.remove(this);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      failed(failure);
    }
  }

  private void failed(Throwable failure) {
    long now = System.nanoTime();
    long pause = now - failedNanos;
    failures = failures == 0 || pause > 2 * REMEMBERED_NANOS ? 1 : failures + 1;
    failedNanos = now;
    if (failures >= LASTING && !isOptional) {
      reason = failure.toString();
      failingUntilNanos = now + Math.max(REMEMBERED_NANOS, 2 * pause);
      FAILING.add(this);
    }
    failureLines.log(leftOut -> {
      if (isOptional) {
        log.warn(
            "{} failed and is repeated; the service does not depend on it{}",
            name,
            leftOut,
            failure);
      } else {
        log.error("{} failed and is repeated{}", name, leftOut, failure);
      }
    });
  }

  private void pause() {
    if (failures > 0) {
      int bits = Math.min(failures, MAX_PAUSE_BITS);
      LockSupport.parkNanos(Duration.ofMillis(1L << bits).toNanos());
    }
  }

  /// The work of this process that fails again and again, each with its reason.
  public static List<String> failing() {
    long now = System.nanoTime();
    FAILING.removeIf(work -> work.failingUntilNanos - now < 0);
    return FAILING.stream().map(work -> work.name + " fails: " + work.reason).sorted().toList();
  }
}
