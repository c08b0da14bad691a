package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.lab.ZoneFileServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The name servers to compare with.
public enum NameServer {
  GDNSD(ZoneFileServer.Kind.GDNSD),
  KNOT(ZoneFileServer.Kind.KNOT),
  NSD(ZoneFileServer.Kind.NSD),
  BIND(ZoneFileServer.Kind.BIND),
  POWERDNS(ZoneFileServer.Kind.POWERDNS),

  /// CoreDNS with etcd, which has no zone file.
  COREDNS(null);

  private final ZoneFileServer.Kind kind;

  NameServer(ZoneFileServer.Kind kind) {
    this.kind = kind;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The programs that this server needs, and that are in no directory of `PATH`.
  List<String> missingPrograms() {
    return (this == COREDNS ? Stream.of("coredns", "etcd") : Stream.of(kind.program()))
        .filter(program -> !isInstalled(program))
        .toList();
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  /// Starts a server with a zone file on CPU [CpuAffinity#SERVER].
  ///
  /// @param plugins for the configuration of gdnsd
  ZoneFileServer start(Path directory, String apex, String zoneText, String plugins) {
    List<String> launcher = CpuAffinity.ON_SERVER_CPU;
    try {
      return this == GDNSD
          ? ZoneFileServer.gdnsd(directory, apex, zoneText, plugins, launcher)
          : ZoneFileServer.start(kind, directory, apex, zoneText, launcher);
    } catch (IOException failed) {
      throw new ClusterException("%s cannot be started: %s".formatted(kind.program(), failed));
    }
  }
}
