package dev.holdfast.server.drift;

import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.v1.DriftSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Surveys the drift of the whole store for the status and the metrics, on a thread of its own.
///
/// The first scan after a plan of hundreds of thousands of names was sealed can take seconds. A
/// node whose status or metrics took that long would count as dead. So a reader waits only briefly
/// for a new scan, and otherwise gets the result of the last one together with its age.
public final class DriftMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DriftMonitor.class);

  /// A client waits 3 s for the status of a node.
  private static final Duration READER_TIMEOUT = Duration.ofSeconds(1);

  /// The index keeps an old state in memory for at most this long.
  private static final Duration FOLLOW_EVERY = Duration.ofSeconds(1);

  /// The findings of a [DriftScan], without the state that it refers to.
  public record Result(
      DriftSummary summary, Instant time, Instant waitingSince, Instant unfrozenWaitingSince) {}

  /// @param result empty until the first scan has finished
  /// @param lag zero if the scan began after the reader asked. Otherwise the time since it began,
  ///   or since the start of the node if there is no result
  public record Reading(Optional<Result> result, Duration lag) {}

  private record Finished(Optional<Result> result, long beganNanos) {}

  private final Supplier<DriftScan> scans;
  private final ScheduledExecutorService thread;
  private volatile Finished last = new Finished(Optional.empty(), System.nanoTime());

  /// The end of the scan that has been requested but has not begun. All readers that arrive
  /// meanwhile share that scan, so requests cannot pile up.
  private Optional<CountDownLatch> queued = Optional.empty();

  /// @param scans supplies a scan of the newest state
  public DriftMonitor(String node, Supplier<DriftScan> scans) {
    this.scans = scans;
    this.thread = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("drift at " + node));
  }

  public static DriftMonitor of(
      String node, Replica replica, WaitingNames waiting, Refresher refresher) {
    DriftMonitor monitor =
        new DriftMonitor(
            node,
            () ->
                new DriftScan(
                    waiting,
                    refresher.currentConditions(),
                    replica.applied().state(),
                    replica.clock().now(),
                    Optional.empty()));
    var _ =
        monitor.thread.scheduleWithFixedDelay(
            () -> follow(replica, waiting),
            FOLLOW_EVERY.toMillis(),
            FOLLOW_EVERY.toMillis(),
            TimeUnit.MILLISECONDS);
    return monitor;
  }

  private static void follow(Replica replica, WaitingNames waiting) {
    try {
      waiting.follow(replica.applied().state(), replica.clock().now());
    } catch (RuntimeException failure) {
      LOG.error("The index of waiting names cannot be updated; the node tries again", failure);
    }
  }

  /// Requests a scan, and waits for it for at most a second.
  public Reading read() {
    long askedNanos = System.nanoTime();
    try {
      var _ = request().await(READER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    Finished found = last;
    boolean isCurrent = found.result().isPresent() && found.beganNanos() - askedNanos >= 0;
    return new Reading(
        found.result(),
        isCurrent ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - found.beganNanos()));
  }

  private synchronized CountDownLatch request() {
    if (queued.isEmpty()) {
      CountDownLatch done = new CountDownLatch(1);
      thread.execute(() -> scan(done));
      queued = Optional.of(done);
    }
    return queued.get();
  }

  private void scan(CountDownLatch done) {
    synchronized (this) {
      queued = Optional.empty();
    }
    long beganNanos = System.nanoTime();
    try {
      DriftScan scan = scans.get();
      Result result =
          new Result(scan.summary(), scan.now(), scan.waitingSince(), scan.unfrozenWaitingSince());
      last = new Finished(Optional.of(result), beganNanos);
    } catch (RuntimeException failure) {
      LOG.error("Drift cannot be counted; the status and the metrics keep the last count", failure);
    } finally {
      done.countDown();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
