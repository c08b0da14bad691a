package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// The files from which `up` reads how far the process of the agents has got, and which agents have
/// failed.
record AgentStatus(DataDirectory directory) {

  private static final String NODES_READY = "nodes-ready";

  /// The steps of a start, in their order.
  enum Step {
    STARTING("their process is starting"),
    ROLES("the roles are being granted"),
    ZONE("the example zone is being imported"),
    PLAN("the example plan is not live yet"),
    DONE("they are running");

    final String text;

    Step(String text) {
      this.text = text;
    }
  }

  void reach(Step step) throws IOException {
    write("step", step.name());
  }

  Step step() throws IOException {
    try {
      return Step.valueOf(Files.readString(file("step")));
    } catch (NoSuchFileException _) {
      // The agents of release 0.3.0 write no such file.
      return Step.DONE;
    }
  }

  void begin() throws IOException {
    Files.deleteIfExists(file(NODES_READY));
    reach(Step.STARTING);
  }

  void markNodesReady() throws IOException {
    write(NODES_READY, "");
  }

  boolean areNodesReady() {
    return Files.exists(file(NODES_READY));
  }

  void markFailed(String agent) throws IOException {
    write(agent + ".failed", "");
  }

  void markRunning(String agent) throws IOException {
    Files.deleteIfExists(file(agent + ".failed"));
  }

  /// A message for each agent that has failed and has not been started again yet.
  List<String> failures() {
    return LocalCluster.allAgents().stream()
        .filter(agent -> Files.exists(file(agent + ".failed")))
        .map(agent ->
            "%s has failed, and is started again every %d s; its log is %s."
                .formatted(agent, AgentThreads.RESTART_DELAY.toSeconds(), directory.log(agent)))
        .toList();
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    AtomicFile.replace(file(name), AtomicFile.utf8(out -> out.write(text)));
  }

  private Path file(String name) {
    return directory.path().resolve(LocalCluster.AGENTS).resolve(name);
  }
}
