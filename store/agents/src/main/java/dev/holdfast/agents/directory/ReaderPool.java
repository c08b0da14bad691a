package dev.holdfast.agents.directory;

import dev.holdfast.contract.RepeatedWork;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads that access the files of zones. A task that takes long gets its thread replaced, so
/// that it delays no other task. They are platform threads, because a parser would occupy a carrier
/// of the virtual threads that check backends.
final class ReaderPool implements AutoCloseable {

  static final int MAX_THREADS = 64;
  private static final int USUAL_THREADS = 2;

  /// Threads are added when no task has ended for this time.
  private static final Duration STALL = Duration.ofMillis(50);

  /// A task that has run for this time keeps its additional thread while others make progress.
  private static final Duration SLOW = Duration.ofSeconds(1);

  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          USUAL_THREADS,
          USUAL_THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("plan file reader ", 1).factory());
  private final Map<Thread, Long> startedNanos = new ConcurrentHashMap<>();

  private final Semaphore queued = new Semaphore(0);
  private final Thread supervisor =
      RepeatedWork.start("adding plan file readers", () -> !threads.isShutdown(), this::supervise);

  void execute(Runnable task) {
    threads.execute(() -> {
      startedNanos.put(Thread.currentThread(), System.nanoTime());
      try {
        task.run();
      } finally {
        startedNanos.remove(Thread.currentThread());
      }
    });
    queued.release();
  }

  /// Adjusts the number of threads for as long as tasks are waiting. More threads than necessary
  /// would take the CPUs from the rest of the planner.
  private void supervise() throws InterruptedException {
    queued.acquire();
    do {
      queued.drainPermits();
      long ended = threads.getCompletedTaskCount();
      Thread.sleep(STALL);
      boolean hasStalled = threads.getCompletedTaskCount() == ended;
      resize(Math.min(MAX_THREADS, USUAL_THREADS + tasksOlderThan(hasStalled ? STALL : SLOW)));
    } while (!threads.getQueue().isEmpty());
  }

  private void resize(int size) {
    // The core size must never exceed the maximum.
    threads.setMaximumPoolSize(MAX_THREADS);
    threads.setCorePoolSize(size);
    threads.setMaximumPoolSize(size);
  }

  boolean isExhausted() {
    return tasksOlderThan(SLOW) == MAX_THREADS;
  }

  private int tasksOlderThan(Duration age) {
    long now = System.nanoTime();
    return (int) startedNanos.values().stream().filter(at -> now - at > age.toNanos()).count();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    supervisor.interrupt();
  }
}
