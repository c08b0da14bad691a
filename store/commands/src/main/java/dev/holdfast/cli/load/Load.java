package dev.holdfast.cli.load;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Puts a target under load. Keys are drawn evenly, and each write has a unique value.
public final class Load {

  private static final Duration TICK = Duration.ofMillis(1);

  private static final AtomicLong NUMBERS = new AtomicLong(System.nanoTime());

  private final Target target;
  private final LoadOptions options;
  private final Values values;
  private final Tally tally = new Tally();
  private final long begin = System.nanoTime();
  private final long measuredFrom;
  private final long end;

  private Load(Target target, LoadOptions options) {
    this.target = target;
    this.options = options;
    this.values = new Values(options.valueBytes());
    this.measuredFrom = begin + options.warmUp().toNanos();
    this.end = measuredFrom + options.measured().toNanos();
  }

  /// Runs the load. The target must have been prepared for these keys and values.
  public static LoadReport run(Target target, LoadOptions options) throws InterruptedException {
    Load load = new Load(target, options);
    return options.rate().isPresent()
        ? load.atRate(options.rate().getAsInt(), () -> false)
        : load.closedLoop();
  }

  /// Runs a load that has a rate until `isOver`, whatever times its options have.
  public static LoadReport runUntil(Target target, LoadOptions options, BooleanSupplier isOver)
      throws InterruptedException {
    return new Load(target, options.lasting(Duration.ZERO, Duration.ofDays(1)))
        .atRate(options.rate().orElseThrow(), isOver);
  }

  /// Counts the operations that end in the measured time.
  private LoadReport closedLoop() {
    try (ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int worker = 0; worker < options.inFlight(); worker++) {
        int seed = worker;
        workers.submit(() -> runWorker(seed));
      }
    }
    return tally.report(target.name(), seconds(end - measuredFrom));
  }

  private void runWorker(int seed) {
    Random random = new Random(seed);
    Mix.Draw draw = options.mix().draw(random);
    long now = System.nanoTime();
    while (now < end) {
      long before = now;
      Work work = draw.next();
      Result result = call(work, random.nextInt(options.keys()));
      now = System.nanoTime();
      if (now >= measuredFrom && now < end) {
        tally.count(work, result, now - before);
      }
    }
  }

  /// Starts operations at fixed times, and counts those due in the measured time, however late they
  /// end. An operation beyond the maximum in flight waits, and the wait counts in its time.
  private LoadReport atRate(int perSecond, BooleanSupplier isOver) throws InterruptedException {
    Random random = new Random(perSecond);
    Mix.Draw draw = options.mix().draw(random);
    Semaphore free = new Semaphore(options.inFlight());
    try (ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (long number = 0, due = begin;
          due < end && !isOver.getAsBoolean();
          due = dueAt(++number, perSecond)) {
        sleepUntil(due);
        free.acquire();
        Work work = draw.next();
        int key = random.nextInt(options.keys());
        long since = due;
        workers.submit(() -> {
          Result result = call(work, key);
          free.release();
          if (since >= measuredFrom) {
            tally.count(work, result, System.nanoTime() - since);
          }
        });
      }
    }
    long last = isOver.getAsBoolean() ? System.nanoTime() : Math.max(end, System.nanoTime());
    return tally.report(target.name(), seconds(last - measuredFrom));
  }

  private long dueAt(long number, int perSecond) {
    return begin + number * TimeUnit.SECONDS.toNanos(1) / perSecond;
  }

  /// Returns at once if the time has passed: yielding would cost its turn on a busy machine.
  /// Otherwise it sleeps until several operations are due, because one wake-up costs as much as
  /// starting one; the delay counts in the operation's time.
  private static void sleepUntil(long nanos) throws InterruptedException {
    long left = nanos - System.nanoTime();
    if (left > 0) {
      Thread.sleep(Duration.ofNanos(Math.max(left, TICK.toNanos())));
    }
  }

  private static double seconds(long nanos) {
    return nanos / 1e9;
  }

  private Result call(Work work, int key) {
    return target.call(work, key, values.of(NUMBERS.incrementAndGet()));
  }
}
