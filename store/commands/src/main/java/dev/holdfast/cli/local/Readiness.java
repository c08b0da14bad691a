package dev.holdfast.cli.local;

import dev.holdfast.cli.connect.ReadinessProbe;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.local.AgentStatus.Step;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.cli.running.RunningProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Waits until the processes of a local cluster are ready, for as long as they make progress.
final class Readiness {

  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  /// How often a line is printed where there is no terminal to show progress.
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(15);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);
  private static final int LOG_LINES = 5;

  private final DataDirectory directory;
  private final Ports ports;
  private final LocalCluster cluster;
  private final ReadinessProbe probe;
  private final int toleratedFailures;
  private final Progress progress;
  private final Set<String> missing = new TreeSet<>();
  private final AgentStatus agents;
  private final StallDetector stalls = new StallDetector();
  private final long began = System.nanoTime();
  private Duration nextSample = Duration.ZERO;
  private Duration nextLine = LINE_INTERVAL;

  /// The reason why a process is not ready.
  ///
  /// @param step stays the same while only details of the text change
  private record Obstacle(String step, String text) {}

  private interface Check {
    Optional<Obstacle> obstacle() throws IOException;
  }

  /// @param toleratedFailures how many nodes may end while they start, and the others go on
  Readiness(
      DataDirectory directory,
      Ports ports,
      LocalCluster cluster,
      int toleratedFailures,
      PrintWriter err) {
    this.progress = new Progress(err);
    this.directory = directory;
    this.agents = new AgentStatus(directory);
    this.ports = ports;
    this.cluster = cluster;
    this.toleratedFailures = toleratedFailures;
    this.probe =
        new ReadinessProbe(cluster.credentials(LocalCertificates.OPERATOR).tls(), ANSWER_TIMEOUT);
  }

  void awaitNodes() throws InterruptedException, IOException {
    for (int node : IntStream.rangeClosed(1, Ports.NODES).toArray()) {
      require("node-" + node, () -> obstacle(node));
    }
    agents.markNodesReady();
  }

  /// Waits until the store is prepared and the agents have been started.
  void awaitAgents() throws InterruptedException, IOException {
    require(LocalCluster.AGENTS, () -> stepBefore(Step.PLAN));
  }

  /// Returns whether a plan of the planner has become live. The cluster is usable without one, and
  /// the user may have changed the plan files.
  boolean awaitFirstPlan() throws InterruptedException, IOException {
    boolean isLive = await(LocalCluster.AGENTS, () -> stepBefore(Step.DONE)).isEmpty();
    agents.reach(Step.DONE);
    return isLive;
  }

  private Optional<Obstacle> stepBefore(Step goal) throws IOException {
    return Optional.of(agents.step())
        .filter(step -> step.compareTo(goal) < 0)
        .map(step -> new Obstacle(step.name(), step.text));
  }

  private void require(String name, Check check) throws InterruptedException, IOException {
    Optional<Obstacle> left = await(name, check);
    if (left.isPresent()) {
      throw CommandException.unreachable(
          "The start has made no progress for %d s while it waited for %s: %s. The log is %s."
              .formatted(
                  StallDetector.WINDOW.toSeconds(), name, left.get().text(), directory.log(name)));
    }
  }

  /// Returns the obstacle at which the start has stalled, if it has.
  private Optional<Obstacle> await(String name, Check check)
      throws InterruptedException, IOException {
    Duration since = elapsed();
    try {
      while (!missing.contains(name)) {
        Optional<Obstacle> obstacle = check.obstacle();
        if (obstacle.isEmpty() || isStalled(name + " " + obstacle.get().step())) {
          return obstacle;
        }
        show(
            "waiting for %s, %d s: %s"
                .formatted(name, elapsed().toSeconds(), obstacle.get().text()));
        Thread.sleep(pauseAfter(elapsed().minus(since)));
        refuseDead();
      }
      return Optional.empty();
    } finally {
      progress.clear();
    }
  }

  /// The pause between two checks. It grows, because the checks themselves keep a node busy.
  static Duration pauseAfter(Duration waited) {
    return Duration.ofMillis(Math.clamp(waited.toMillis() / 30, 100, 2000));
  }

  /// The work of any process counts, because each one also waits for the others.
  private boolean isStalled(String state) {
    Duration now = elapsed();
    if (now.compareTo(nextSample) < 0) {
      return false;
    }
    nextSample = now.plus(SAMPLE_INTERVAL);
    return stalls.isStalled(
        now,
        state,
        cluster.running().processes().stream()
            .flatMap(process -> process.identity().process().stream())
            .map(ProcessActivity::of)
            .toList());
  }

  private void show(String line) {
    progress.show(line);
    if (elapsed().compareTo(nextLine) >= 0) {
      nextLine = elapsed().plus(LINE_INTERVAL);
      progress.print(line);
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - began);
  }

  /// A message on nodes that ended during the start while the others go on.
  Optional<String> missing() throws IOException {
    StringBuilder text = new StringBuilder();
    for (String node : missing) {
      text.append(
          "%s did not start; the others run without it. %s\n".formatted(node, logTail(node)));
    }
    return Optional.of(text.toString()).filter(it -> !it.isEmpty());
  }

  /// The reason the node gives for not being ready; empty if it is ready.
  private Optional<Obstacle> obstacle(int node) {
    try {
      return probe
          .whyNotReady(ports.http(node), ReadinessProbe.Service.ALL)
          .map(reason -> new Obstacle("answers", reason));
    } catch (IOException silent) {
      return Optional.of(new Obstacle("silent", "it does not answer yet"));
    }
  }

  /// @throws CommandException if one of the processes has ended that cannot be done without
  void refuseDead() throws IOException {
    for (RunningProcess dead : cluster.running().dead()) {
      if (dead.isNode() && missing.size() < toleratedFailures) {
        missing.add(dead.name());
      } else if (!missing.contains(dead.name())) {
        throw CommandException.refused(
            "%s ended during its start. %s".formatted(dead.name(), logTail(dead.name())));
      }
    }
  }

  /// The last lines of a log, without where in the code they come from.
  private String logTail(String process) throws IOException {
    Path log = directory.log(process);
    List<String> lines =
        Files.readAllLines(log).stream().filter(line -> !line.startsWith("\t")).toList();
    return lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()).stream()
        .map("  "::concat)
        .collect(Collectors.joining("\n", "The end of its log, %s:\n".formatted(log), ""));
  }
}
