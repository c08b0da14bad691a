package dev.holdfast.agents.folder;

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
final class Readers implements AutoCloseable {

  static final int MOST_THREADS = 64;
  private static final int USUAL_THREADS = 2;

  /// A task that has run for this time counts as slow.
  private static final Duration SLOW = Duration.ofMillis(50);

  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          USUAL_THREADS,
          MOST_THREADS,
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

  /// Adds a thread for each slow task, for as long as tasks are waiting.
  private void supervise() throws InterruptedException {
    queued.acquire();
    do {
      queued.drainPermits();
      Thread.sleep(SLOW);
      threads.setCorePoolSize(Math.min(MOST_THREADS, USUAL_THREADS + slowTasks()));
    } while (!threads.getQueue().isEmpty());
  }

  boolean isExhausted() {
    return slowTasks() == MOST_THREADS;
  }

  private int slowTasks() {
    long now = System.nanoTime();
    return (int) startedNanos.values().stream().filter(at -> now - at > SLOW.toNanos()).count();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    supervisor.interrupt();
  }
}
