package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question.Family;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The planners' files: a directory for the zone, with a line for each endpoint.
final class RegionFiles {

  /// The lines of a file. Larger ones would exceed what a planner reads.
  private static final int LINES = 10_000;

  /// The same for pools, whose lines are five times as long.
  private static final int STEADY_LINES = LINES / 5;

  private final Path directory;
  private final RegionNames names;
  private final int port;
  private final Map<Integer, Long> versions = new HashMap<>();

  /// @param directory the planners'
  /// @param port of all backends
  RegionFiles(Path directory, RegionNames names, int port) {
    this.directory = directory.resolve(RegionNames.ZONE);
    this.names = names;
    this.port = port;
  }

  /// @param steadyInterval of the checks of backends that never fail
  void writeAll(Duration steadyInterval) throws IOException {
    Files.createDirectories(directory);
    for (int first = 0; first < names.steady(); first += STEADY_LINES) {
      try (BufferedWriter out =
          Files.newBufferedWriter(
              directory.resolve("steady-%04d.yaml".formatted(first / STEADY_LINES)))) {
        for (int i = first; i < Math.min(names.steady(), first + STEADY_LINES); i++) {
          out.write(
              pool(
                  RegionNames.steady(i),
                  RegionBackends.steadyAddresses(i),
                  "/" + i,
                  steadyInterval));
        }
      }
    }
    for (int first = 0; first < names.pools() + names.fixed(); first += LINES) {
      write(first / LINES);
    }
  }

  /// Gives a fixed endpoint other addresses.
  ///
  /// @return when the file was complete
  Instant change(int fixed, long version) throws IOException {
    versions.put(fixed, version);
    return write((names.pools() + fixed) / LINES);
  }

  private Instant write(int number) throws IOException {
    Path file = directory.resolve("part-%04d.yaml".formatted(number));
    Path next = directory.resolve("." + file.getFileName() + ".new");
    try (BufferedWriter out = Files.newBufferedWriter(next)) {
      int end = Math.min(names.pools() + names.fixed(), (number + 1) * LINES);
      for (int i = number * LINES; i < end; i++) {
        out.write(i < names.pools() ? pool(i) : fixed(i - names.pools()));
      }
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    return Instant.now();
  }

  private String fixed(int index) {
    List<String> addresses = PlanAddresses.of(versions.getOrDefault(index, 1L), Family.A);
    return "%s: {type: A, ttl: %d, values: [%s]}%n"
        .formatted(RegionNames.fixed(index), RegionNames.TTL_SECONDS, String.join(", ", addresses));
  }

  private String pool(int index) {
    return pool(
        RegionNames.pool(index), RegionBackends.addresses(index), "/", Duration.ofSeconds(2));
  }

  /// Only a pool without any healthy backend is published whole, so that answers keep their order.
  private String pool(String owner, List<String> addresses, String path, Duration interval) {
    return """
    %s: {type: A, ttl: %d, values: [%s], \
    dynamic: {pools: {main: {values: [%s]}}, rules: [{pool: main}]}, \
    octodns: {healthcheck: {protocol: HTTP, port: %d, path: %s, host: backend}}, \
    holdfast: {interval: %ds, min_healthy: 20%%}}
    """
        .formatted(
            owner,
            RegionNames.TTL_SECONDS,
            String.join(", ", addresses),
            addresses.stream().map("{value: %s}"::formatted).collect(Collectors.joining(", ")),
            port,
            path,
            interval.toSeconds());
  }
}
