package dev.holdfast.chaos.fault;

import dev.holdfast.chaos.cluster.NodeHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sets the clock of each node while it runs. A node reads its offset from a file once a second.
///
/// @param directory holds those files
/// @param library is preloaded and replaces the system's clock functions
public record Clocks(NodeHosts nodeHosts, Path directory, Path library) implements NodeHosts {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The libfaketime without locks, if installed: it takes a thirtieth of the other one's time. A
  /// clock that is read while it is set is part of the fault.
  static Optional<Path> installed() {
    try (Stream<Path> directories = Files.walk(Path.of("/usr/lib"), 2)) {
      return directories
          .map(directory -> directory.resolve("faketime/libfaketime.so.1"))
          .filter(Files::isReadable)
          .findFirst();
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /// The clocks of nodes on `nodeHosts`, if libfaketime is installed.
  public static Optional<Clocks> over(NodeHosts nodeHosts, Path directory) {
    return installed().map(library -> new Clocks(nodeHosts, directory, library));
  }

  @Override
  public String host(String node) {
    return nodeHosts.host(node);
  }

  @Override
  public List<String> at(String node, List<String> command) {
    if (!Files.exists(file(node))) {
      set(node, Duration.ZERO);
    }
    List<String> timed =
        new ArrayList<>(
            List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + file(node),
                "FAKETIME_CACHE_DURATION=" + POLL_INTERVAL.toSeconds(),
                // Timed waits use the monotonic clock, which stays unchanged: with the fix that
                // libfaketime has for older C libraries, a JVM's waits return at once, in a busy
                // loop.
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "FAKETIME_DISABLE_SHM=1"));
    timed.addAll(command);
    return nodeHosts.at(node, timed);
  }

  /// @param ahead of the right time; negative for behind
  public void set(String node, Duration ahead) {
    Path next = directory.resolve(node + ".next");
    try {
      Files.writeString(next, "%+d\n".formatted(ahead.toSeconds()));
      Files.move(next, file(node), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot set the clock of " + node, problem);
    }
  }

  private Path file(String node) {
    return directory.resolve(node + ".clock");
  }
}
