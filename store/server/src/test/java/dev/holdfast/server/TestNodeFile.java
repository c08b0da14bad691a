package dev.holdfast.server;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The configuration file of a node in a test. It has the [TestTimeouts], needs little disk space,
/// and leaves everything else at its default.
///
/// @param settings by the keys of the manual, such as `dns.max_age`
public record TestNodeFile(List<Member> members, Map<String, String> settings) {

  /// A member's id, its host and its ports.
  public record Member(String id, String host, int raft, int grpc, int dns, int http) {

    /// @param loopback `127.0.0.1` or `[::1]`
    public static Member onFreePorts(String id, String loopback) {
      int first = FreePorts.firstOf(4);
      return new Member(id, loopback, first, first + 1, first + 2, first + 3);
    }

    private String yaml() {
      boolean isLoopback = List.of("127.0.0.1", "[::1]").contains(host);
      return "{id: %s, raft: '%2$s:%3$d', grpc: '%2$s:%4$d', dns: '%2$s:%5$d', http: '%2$s:%6$d', allow_non_loopback: %7$b}"
          .formatted(id, host, raft, grpc, dns, http, !isLoopback);
    }
  }

  /// The file of the only node, `n1`, of a new cluster.
  public static TestNodeFile single() {
    return cluster(1).getFirst();
  }

  /// The files of all nodes, `n1` and so on, of a new cluster.
  public static List<TestNodeFile> cluster(int nodes) {
    List<Member> members =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(number -> Member.onFreePorts("n" + number, "127.0.0.1"))
            .toList();
    return members.stream().map(member -> of(member.id(), members)).toList();
  }

  /// The file of one of these members. Its data directory lies beside the file, and is named `id`.
  public static TestNodeFile of(String id, List<Member> members) {
    return new TestNodeFile(members, Map.of())
        .with("cluster", "test")
        .with("node", id)
        .with("data", id)
        .with("initialise", true)
        .with("replication.election_timeout_min", TestTimeouts.ELECTION_MIN)
        .with("replication.election_timeout_max", TestTimeouts.ELECTION_MAX)
        .with("replication.free_space_min", "1MiB");
  }

  public String id() {
    return settings.get("node");
  }

  /// @param value for a key that takes several values, a text with commas between them
  public TestNodeFile with(String key, Object value) {
    Map<String, String> changed = new TreeMap<>(settings);
    changed.put(key, value instanceof Duration time ? time.toMillis() + "ms" : value.toString());
    return new TestNodeFile(members, changed);
  }

  public TestNodeFile withTls(TlsFiles files) {
    TlsFiles.Own own = files.own().orElseThrow();
    return with("tls.ca", files.ca())
        .with("tls.certificate", own.certificate())
        .with("tls.key", own.key());
  }

  /// Names the file `secret` beside this file, which [#write] creates if it is missing.
  public TestNodeFile withSecret() {
    return with("secret_file", "secret");
  }

  /// Allows zone transfers to this machine.
  public TestNodeFile withTransfers() {
    return with("dns.transfer_to", "127.0.0.0/8");
  }

  /// Allows zone transfers to this machine, and notifies a secondary on it.
  public TestNodeFile withSecondary(int port) {
    return withTransfers().with("dns.notify", "127.0.0.1:" + port);
  }

  /// Writes the file into `directory`, as `n1.yaml` for the node `n1`, and returns its path.
  public Path write(Path directory) {
    try {
      Files.createDirectories(directory);
      String secret = settings.get("secret_file");
      if (secret != null && Files.notExists(directory.resolve(secret))) {
        Files.writeString(directory.resolve(secret), "5e".repeat(32) + "\n");
      }
      return Files.writeString(directory.resolve(id() + ".yaml"), yaml());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /// Writes the file into `directory`, and reads it as a node does.
  public NodeConfig load(Path directory) {
    return NodeConfig.load(write(directory));
  }

  /// The configuration for a node that has its state in memory, with an empty directory for its
  /// journal.
  NodeConfig load() {
    try {
      Path all = Files.createDirectories(Path.of("target", "node-files"));
      NodeConfig config = load(Files.createTempDirectory(all, "node"));
      Files.createDirectories(config.dataDirectory());
      return config;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private String yaml() {
    StringBuilder text = new StringBuilder();
    String section = "";
    for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
      String[] key = setting.getKey().split("\\.");
      if (key.length > 1 && !key[0].equals(section)) {
        section = key[0];
        text.append(section).append(":\n");
      }
      text.append(key.length > 1 ? "  " + key[1] : key[0]);
      text.append(": '%s'\n".formatted(setting.getValue().replace("'", "''")));
    }
    return members.stream()
        .map(member -> "  - %s\n".formatted(member.yaml()))
        .collect(Collectors.joining("", text + "members:\n", ""));
  }
}
