package dev.holdfast.cli.local;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.RunningProcess;
import dev.holdfast.cli.running.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Supervises a cluster in the foreground: reports processes that have ended, and stops all of them
/// on Ctrl-C.
final class ClusterSupervisor {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  private final DataDirectory directory;
  private final LocalCluster cluster;
  private final StateFile stateFile;
  private final Duration grace;
  private final PrintWriter out;
  private final Thread hook = new Thread(this::endQuietly, "end");
  private boolean ended;

  ClusterSupervisor(
      DataDirectory directory, LocalCluster cluster, Duration grace, PrintWriter out) {
    this.directory = directory;
    this.cluster = cluster;
    this.stateFile = directory.stateFile();
    this.grace = grace;
    this.out = out;
  }

  /// From now on this process does not end without ending the cluster.
  void begin() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /// Starts the warm-up, unless the cluster is being stopped.
  synchronized void warmUp(PrintWriter err) {
    if (!stateFile.isEnding()) {
      new BackgroundWarmUp(directory).startIfWanted(err);
    }
  }

  /// The cluster runs on without this process.
  void leave() {
    Runtime.getRuntime().removeShutdownHook(hook);
  }

  /// Returns when all processes have ended.
  ExitCode keep() throws InterruptedException {
    Set<RunningProcess> reported = new HashSet<>();
    AgentStatus agents = new AgentStatus(directory);
    Set<String> failures = new HashSet<>();
    while (reported.size() < cluster.running().processes().size()) {
      Thread.sleep(POLL_INTERVAL);
      if (stateFile.isEnding()) {
        return awaitEnd();
      }
      cluster.running().dead().stream().filter(reported::add).forEach(this::report);
      agents.failures().stream().filter(failures::add).forEach(this::print);
    }
    endQuietly();
    return ExitCode.REFUSED;
  }

  /// Someone else ends the cluster; that is reported there.
  private ExitCode awaitEnd() throws InterruptedException {
    while (cluster.running().dead().size() < cluster.running().processes().size()) {
      Thread.sleep(POLL_INTERVAL);
    }
    leave();
    print("'holdfast down' has stopped the cluster.");
    return ExitCode.DONE;
  }

  private void report(RunningProcess dead) {
    List<RunningProcess> nodes =
        cluster.running().processes().stream().filter(RunningProcess::isNode).toList();
    long alive = nodes.stream().filter(RunningProcess::isAlive).count();
    print(
        "%s (process %d) has ended; its log is %s. %d of %d nodes are alive%s"
            .formatted(
                dead.name(),
                dead.identity().pid(),
                directory.log(dead.name()),
                alive,
                nodes.size(),
                2 * alive > nodes.size()
                    ? "."
                    : ": no quorum, so changes are refused. The remaining nodes still answer DNS"
                        + " queries."));
  }

  /// Ends the cluster, once.
  ///
  /// @return whether it was this call that did
  synchronized boolean end() throws IOException {
    if (ended) {
      return false;
    }
    ended = true;
    stateFile.markEnding();
    print("Stopping the enactors and the planner, then the nodes.");
    new BackgroundWarmUp(directory).stop();
    new ProcessStopper(grace, this::print).end(cluster.running().processes());
    stateFile.delete();
    print("The cluster has stopped. The data is kept in %s.".formatted(directory));
    return true;
  }

  private void endQuietly() {
    try {
      end();
    } catch (IOException failed) {
      throw new UncheckedIOException("the cluster may still be running", failed);
    }
  }

  private void print(String sentence) {
    out.println(sentence);
    out.flush();
  }
}
