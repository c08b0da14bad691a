package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.judge.log.LogArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/// Archives the nodes' log files during a run, because nodes delete what their snapshots cover.
final class LogArchiver implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Cluster cluster;
  private final LogArchive archive;
  private final Thread thread;

  private LogArchiver(Cluster cluster, LogArchive archive) {
    this.cluster = cluster;
    this.archive = archive;
    this.thread = Thread.ofPlatform().daemon().name("archivist").unstarted(this::run);
  }

  static LogArchiver start(Cluster cluster, LogArchive archive) {
    LogArchiver archiver = new LogArchiver(cluster, archive);
    archiver.thread.start();
    return archiver;
  }

  private void run() {
    try {
      while (true) {
        pollQuietly();
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Ignores files that are renamed or deleted during the search: the next search finds the new
  /// ones, and the last one reports what could not be read.
  private void pollQuietly() {
    try {
      poll();
    } catch (IOException | UncheckedIOException _) {
      // See above.
    }
  }

  /// Archives all files that the nodes have completed.
  void poll() throws IOException {
    for (NodeProcess node : cluster.nodes()) {
      archive.take(node.id(), node.dataDirectory());
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
