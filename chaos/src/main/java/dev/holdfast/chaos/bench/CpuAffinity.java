package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.util.List;

/// Binds processes to CPUs with `taskset`.
final class CpuAffinity {

  /// The CPU of the measured server.
  static final int SERVER = 0;

  /// The CPU of the client.
  static final int CLIENT = 1;

  /// Starts the program that follows it on the command line on the CPU [#SERVER].
  static final List<String> ON_SERVER_CPU = List.of("taskset", "-c", Integer.toString(SERVER));

  private CpuAffinity() {}

  /// Binds all threads of a process to `cpus`, such as `0` or `0-1`.
  static void bind(long pid, String cpus) throws InterruptedException {
    try {
      Program taskset = Program.of("taskset", "-a", "-c", "-p", cpus, Long.toString(pid));
      if (taskset.run().exitCode() != 0) {
        throw new ClusterException(
            "taskset could not bind a process to CPU %s. This benchmark needs CPUs 0 and 1."
                .formatted(cpus));
      }
    } catch (IOException missing) {
      throw new ClusterException(
          "taskset cannot be started: %s. On Debian, install it with 'apt-get install util-linux'."
              .formatted(missing.getMessage()));
    }
  }
}
