package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.testing.dns.ZoneFileServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The name servers to compare with.
public enum NameServer {
  GDNSD(ZoneFileServer.Kind.GDNSD, 1.0),
  KNOT(ZoneFileServer.Kind.KNOT, 1.5),
  NSD(ZoneFileServer.Kind.NSD, 1.3),
  BIND(ZoneFileServer.Kind.BIND, 1.3),
  POWERDNS(ZoneFileServer.Kind.POWERDNS, 1.3);

  private final ZoneFileServer.Kind kind;
  private final double goal;

  NameServer(ZoneFileServer.Kind kind, double goal) {
    this.kind = kind;
    this.goal = goal;
  }

  /// The least ratio of Holdfast's rate to that of this server.
  double goal() {
    return goal;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether the program is in a folder of `PATH`.
  public boolean isInstalled() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, kind.program())));
  }

  /// Starts the server on processor [Processors#SERVER].
  ZoneFileServer start(Path folder, String apex, String zoneText) {
    List<String> launcher = List.of("taskset", "-c", Integer.toString(Processors.SERVER));
    try {
      return ZoneFileServer.start(kind, folder, apex, zoneText, launcher);
    } catch (IOException failed) {
      throw new ClusterException("%s cannot be started: %s".formatted(kind.program(), failed));
    }
  }
}
