package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/// Binds processes to processors with `taskset`, and reads the processor time that they have used.
final class Processors {

  /// The processor of the measured server.
  static final int SERVER = 0;

  /// The processor of the client.
  static final int CLIENT = 1;

  private Processors() {}

  /// Binds all threads of a process to `processors`, such as `0` or `0-1`.
  static void bind(long pid, String processors) throws InterruptedException {
    try {
      Program taskset = Program.of("taskset", "-a", "-c", "-p", processors, Long.toString(pid));
      if (taskset.run().exitCode() != 0) {
        throw new ClusterException(
            "taskset could not bind a process to processor %s; two are needed"
                .formatted(processors));
      }
    } catch (IOException missing) {
      throw new ClusterException(
          "taskset cannot be started; install it, as with 'apt-get install util-linux' ("
              + missing.getMessage()
              + ")");
    }
  }

  /// The processor time that a process and those it started have used.
  static Duration used(long pid) {
    return ProcessHandle.of(pid).stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }
}
