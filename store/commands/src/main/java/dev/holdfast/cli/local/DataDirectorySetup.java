package dev.holdfast.cli.local;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.file.FileTrees;
import dev.holdfast.server.config.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates and deletes the data directory of `up`, and writes the configuration of its processes.
final class DataDirectorySetup {

  static final String ZONE_FILE = "eu.example.zone";
  static final String PLAN_FILE = "eu.example.yaml";

  private static final String TLS =
      "tls: {certificate: ../certs/node-%d.crt, key: ../certs/node-%d.key, ca: ../certs/ca.crt}\n";
  private static final String TRACE = "trace: {file: trace.jsonl}\n";
  private static final String LISTEN = "listen: ";

  private final DataDirectory directory;
  private final boolean traced;
  private final boolean isProtected;
  private final boolean listensEverywhere;

  DataDirectorySetup(DataDirectory directory) {
    this(directory, false, true, false);
  }

  /// @param traced whether the nodes are to record what they apply
  /// @param isProtected whether nodes and clients use certificates
  /// @param listensEverywhere whether clients reach the nodes at all addresses of the machine
  DataDirectorySetup(
      DataDirectory directory, boolean traced, boolean isProtected, boolean listensEverywhere) {
    this.directory = directory;
    this.traced = traced;
    this.isProtected = isProtected;
    this.listensEverywhere = listensEverywhere;
  }

  /// Deletes everything `up` has kept in the directory, if it has made it.
  void deleteAll() throws IOException {
    if (Marker.read(directory).isPresent()) {
      FileTrees.deleteExcept(directory.path(), directory.lock());
    }
  }

  /// The base port: the requested one, else that of the existing data directory.
  ///
  /// @param anew whether what the directory holds is about to be deleted
  int basePort(Optional<Integer> asked, boolean anew) throws IOException {
    Optional<Integer> made = Marker.read(directory).map(Marker::basePort);
    if (!anew && asked.isPresent() && made.isPresent() && !asked.equals(made)) {
      throw CommandException.refused(
          "The nodes in %s use the base port %d. Leave out --base-port, or start over with --fresh or with another --data."
              .formatted(directory, made.get()));
    }
    return asked.or(() -> made).orElse(Ports.STANDARD_BASE);
  }

  /// Makes the directory ready for a start.
  Marker prepare(Ports ports) throws IOException {
    if (isProtected) {
      new CertificateSetup(directory.certificates()).prepare();
    }
    Files.createDirectories(directory.logs());
    Files.createDirectories(directory.plans());
    Optional<Marker> found = Marker.read(directory);
    if (found.isPresent()) {
      writeConfigs(found.get());
      return found.get();
    }
    Marker marker = new Marker(ports.base(), false);
    marker.write(directory);
    Path plan = directory.plans().resolve(PLAN_FILE);
    copyExample(PLAN_FILE, plan);
    ExampleBackends.create(directory, ports, plan);
    markFinished(plan);
    copyExample(ZONE_FILE, exampleZone());
    writeConfigs(marker);
    return marker;
  }

  /// A planner waits for a file that was written in place, unless its times were set after that.
  private static void markFinished(Path file) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(1)));
  }

  /// Whether the nodes were last started with traces.
  boolean wasTraced() throws IOException {
    return Files.readString(directory.config("node-1")).contains(TRACE);
  }

  /// Whether the nodes were last started at all addresses of the machine.
  boolean wasListeningEverywhere() throws IOException {
    return Files.readString(directory.config("node-1")).contains(LISTEN);
  }

  Path exampleZone() {
    return directory.path().resolve(ZONE_FILE);
  }

  /// A user who works inside the data directory may not expect `--fresh` to delete that work.
  void refuseDeleting(Path current) {
    if (current.startsWith(directory.path())) {
      throw CommandException.refused(
          "--fresh would delete the files of the current directory, %s. If you want that, run the command in %s."
              .formatted(current, directory.path().getParent()));
    }
  }

  /// Files that are not ours are neither mixed with ours nor deleted.
  void refuseForeign() throws IOException {
    if (!Files.exists(directory.path()) || Files.exists(directory.marker())) {
      return;
    }
    try (Stream<Path> entries = Files.list(directory.path())) {
      if (entries.anyMatch(entry -> !entry.equals(directory.lock()))) {
        throw CommandException.refused(
            "%s has files that 'holdfast up' did not create. Choose another directory with --data."
                .formatted(directory));
      }
    }
  }

  /// Nodes may initialise empty directories only until the first start is complete. A node that
  /// loses its data later must not start as a new member, since it could vote twice.
  void writeConfigs(Marker marker) throws IOException {
    Path secret = directory.path().resolve("secret");
    if (!Files.exists(secret)) {
      AtomicFile.replaceSecret(
          secret, AtomicFile.utf8(out -> out.write(ClusterSecret.randomLine())));
    }
    Ports ports = new Ports(marker.basePort());
    for (int node = 1; node <= Ports.NODES; node++) {
      Path config = directory.config("node-" + node);
      Files.createDirectories(config.getParent());
      Files.writeString(
          config,
          config(ports, node, !marker.initialised(), isProtected)
              + (isProtected ? TLS.formatted(node, node) : "")
              + (listensEverywhere ? wildcards(ports, node) : "")
              + (traced ? TRACE : ""));
    }
  }

  /// Replication stays on the loopback address, because only the other nodes use it.
  private static String wildcards(Ports ports, int node) {
    return LISTEN
        + "{grpc: '%s', dns: '%s', http: '%s'}\n"
            .formatted(
                wildcard(ports.grpc(node)), wildcard(ports.dns(node)), wildcard(ports.http(node)));
  }

  private static String wildcard(String address) {
    return "0.0.0.0:" + HostPort.parse(address).port();
  }

  private static String config(Ports ports, int self, boolean initialise, boolean isProtected) {
    StringBuilder text = new StringBuilder();
    text.append(
        """
        # Written by 'holdfast up' at each start.
        cluster: local
        node: node-%d
        data: data
        secret_file: ../secret
        initialise: %s
        # A node whose process ends is noticed at once. These times are for one that hangs; short ones cost idle nodes CPU time.
        replication: {election_timeout_min: 1500ms, election_timeout_max: 3s, free_space_min: 64MiB}
        dns: {transfer_to: [127.0.0.0/8, '::1/128'], local_updates: %s}
        members:
        """
            .formatted(self, initialise, !isProtected));
    for (int node = 1; node <= Ports.NODES; node++) {
      text.append(
          "  - {id: node-%d, raft: '%s', grpc: '%s', dns: '%s', http: '%s'}\n"
              .formatted(
                  node, ports.raft(node), ports.grpc(node), ports.dns(node), ports.http(node)));
    }
    return text.toString();
  }

  static void copyExample(String name, Path target) throws IOException {
    try (InputStream in = DataDirectorySetup.class.getResourceAsStream("example/" + name)) {
      Files.copy(in, target);
    }
  }
}
