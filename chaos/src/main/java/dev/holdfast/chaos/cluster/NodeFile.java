package dev.holdfast.chaos.cluster;

import dev.holdfast.tls.TlsFiles;
import java.util.Map;
import java.util.Optional;

final class NodeFile {

  private static final String REPLICATION = "replication.";
  private static final String TRACE = "trace.";

  private NodeFile() {}

  /// Whether a node may start with an empty data directory.
  enum Start {
    /// Yes, as a member of a new cluster.
    INITIALISE,
    /// Yes, as a node that waits to be added.
    JOIN,
    /// No: its data was lost.
    AGAIN
  }

  static String text(
      String id,
      Map<String, NodePorts> members,
      Start start,
      ClusterOptions options,
      Optional<ClusterCertificates> certificates) {
    StringBuilder text = new StringBuilder();
    text.append(
        """
        cluster: %s
        node: %s
        data: data
        secret_file: secret
        initialise: %b
        join: %b
        replication:
          election_timeout_min: %dms
          election_timeout_max: %dms
          free_space_min: 64MiB
        """
            .formatted(
                options.name(),
                id,
                start == Start.INITIALISE,
                start == Start.JOIN,
                options.electionTimeoutMin().toMillis(),
                options.electionTimeoutMax().toMillis()));
    appendSection(options, REPLICATION, text);
    text.append("members:\n");
    members.forEach((member, ports) -> text.append(member(member, ports)));
    options
        .traces()
        .ifPresent(directory ->
            text.append("trace:%n  file: '%s'%n".formatted(directory.resolve(id + ".jsonl"))));
    appendSection(options, TRACE, text);
    certificates.ifPresent(all -> text.append(tls(all, all.node(id, members.get(id).host()))));
    options.settings().stream()
        .filter(line -> !line.startsWith(REPLICATION) && !line.startsWith(TRACE))
        .forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  private static String tls(ClusterCertificates all, TlsFiles.Own own) {
    return "tls: {certificate: '%s', key: '%s', ca: '%s'}%n"
        .formatted(own.certificate(), own.key(), all.authority());
  }

  private static void appendSection(ClusterOptions options, String prefix, StringBuilder text) {
    options.settings().stream()
        .filter(line -> line.startsWith(prefix))
        .forEach(line -> text.append("  ").append(line.substring(prefix.length())).append('\n'));
  }

  private static String member(String id, NodePorts ports) {
    return """
      - id: %1$s
        raft: '%2$s'
        grpc: '%3$s'
        dns: '%4$s'
        http: '%5$s'
        allow_non_loopback: true
    """
        .formatted(
            id,
            ports.at(ports.raft()),
            ports.at(ports.grpc()),
            ports.at(ports.dns()),
            ports.at(ports.http()));
  }
}
