package dev.holdfast.agents.planner;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.v1.WatchDrainsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notices when a drain begins, is ended or expires. While the store offers no watch, it reports a
/// change at intervals, so that the planner polls.
final class DrainWatch implements AutoCloseable {

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(DrainWatch.class);

  private final HoldfastClient client;
  private final Thread thread = new DaemonThreads("watching the drains").newThread(this::follow);
  private final AtomicBoolean hasChanged = new AtomicBoolean();
  private boolean isStarted;
  private volatile boolean isClosed;

  // Only the thread of the watch uses the fields from here on.
  private Optional<List<Long>> ids = Optional.empty();
  private boolean isFailing;

  DrainWatch(HoldfastClient client) {
    this.client = client;
  }

  /// Whether the drains may have changed since the last call. The first call starts the watch.
  synchronized boolean takeChange() {
    if (!isStarted) {
      isStarted = true;
      thread.start();
    }
    return hasChanged.getAndSet(false);
  }

  private void follow() {
    try {
      while (!isClosed) {
        watch();
        Thread.sleep(PAUSE_AFTER_FAILURE);
        hasChanged.set(true);
      }
    } catch (InterruptedException _) {
      // The planner is being closed.
    }
  }

  private void watch() throws InterruptedException {
    ids = Optional.empty();
    try (Watch<WatchDrainsResponse> watch = client.drains().watch()) {
      watch.forEach(event -> {
        isFailing = false;
        if (!ids.equals(Optional.of(event.getIdsList()))) {
          ids = Optional.of(event.getIdsList());
          hasChanged.set(true);
        }
      });
    } catch (RuntimeException failure) {
      if (!isFailing && !isClosed) {
        log.info(
            "The planner cannot watch the drains, and reads them every {} seconds. {}",
            PAUSE_AFTER_FAILURE.toSeconds(),
            failure.getMessage());
      }
      isFailing = true;
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}
