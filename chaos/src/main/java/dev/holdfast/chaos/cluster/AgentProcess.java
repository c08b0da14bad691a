package dev.holdfast.chaos.cluster;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A planner or an enactor of a [Cluster], as a process of its own.
public final class AgentProcess {

  private final String name;
  private final Path log;
  private final ChildProcess process;

  private AgentProcess(String name, Path log, ChildProcess process) {
    this.name = name;
    this.log = log;
    this.process = process;
  }

  static AgentProcess start(String name, List<String> command, Path log) {
    try {
      return new AgentProcess(name, log, Program.of(command).logTo(log).start());
    } catch (IOException problem) {
      throw new ClusterException("cannot start " + name, problem);
    }
  }

  /// @throws ClusterException with the end of its log if it has ended
  public void check() {
    if (!process.isAlive()) {
      throw new ClusterException(
          "%s ended by itself with code %d%n%s"
              .formatted(name, process.exitCode(), LogTail.of(name, log)));
    }
  }

  /// The most resident memory that its process has had.
  public long mostResidentBytes() throws IOException {
    return ProcessStatus.mostResidentBytes(process.pid());
  }

  public Duration cpuTime() {
    return ProcessStatus.cpuTime(process.pid());
  }

  void kill() {
    process.kill();
  }
}
