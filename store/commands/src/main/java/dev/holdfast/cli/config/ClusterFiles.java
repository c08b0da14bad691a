package dev.holdfast.cli.config;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The files of a new cluster, with the ports and directories of the Debian package.
///
/// @param hosts the machine of each node, by its id
/// @param admin the caller who will set up access
/// @param directory does not exist yet
/// @param checkNetworks the networks in which the planners check backends
/// @param branch of the planners, or the empty text
record ClusterFiles(
    String cluster,
    Map<String, String> hosts,
    String admin,
    Path directory,
    List<String> checkNetworks,
    String branch) {

  static final String PROMETHEUS = "prometheus";

  private static final String SECRET_FILE = "cluster.secret";
  private static final int RAFT = 7101;
  private static final int GRPC = 7201;
  private static final int HTTP = 7221;
  private static final int DNS = 53;

  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
  private static final Duration VALIDITY = Duration.ofDays(365);

  private static final Path INSTALLED = Path.of("/etc/holdfast/certs");
  private static final String AUTHORITY_FILE =
      CertificateAuthority.NAME + IssuedCertificate.CERTIFICATE;

  void write() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create(cluster, AUTHORITY_VALIDITY);
    authority.write(Files.createDirectories(directory.resolve(CertificateAuthority.NAME)));
    AtomicFile.replaceSecret(
        secret(), AtomicFile.utf8(out -> out.write(ClusterSecret.randomLine())));
    for (Map.Entry<String, String> node : hosts.entrySet()) {
      write(authority, node.getKey(), node.getValue());
    }
    Path own = withAuthority(directory.resolve(admin));
    authority.caller(admin, VALIDITY).write(own, admin);
    Files.writeString(
        directory.resolve(admin + ".env"), environment("export ", own.toAbsolutePath(), admin));
    Path prometheus = withAuthority(directory.resolve(PROMETHEUS));
    authority.caller(PROMETHEUS, VALIDITY).write(prometheus, PROMETHEUS);
    Files.writeString(prometheus.resolve("prometheus.yml"), prometheus());
  }

  private void write(CertificateAuthority authority, String id, String host) throws IOException {
    Path certificates = withAuthority(directory.resolve(id).resolve("certs"));
    authority.node(cluster, id, List.of(host), VALIDITY).write(certificates, id);
    Map<String, String> options =
        Map.of(
            "planner",
            "--check-networks "
                + String.join(",", checkNetworks)
                + (branch.isEmpty() ? "" : " --branch " + branch),
            "enactor",
            "",
            "backup",
            "--keep 14 --timeout 1m");
    for (String agent : options.keySet()) {
      String caller = agent + "-" + id;
      authority.caller(caller, VALIDITY).write(certificates, caller);
      Files.writeString(
          directory.resolve(id).resolve(agent + ".env"),
          environment("", INSTALLED, caller) + "OPTIONS='%s'\n".formatted(options.get(agent)));
    }
    Files.writeString(directory.resolve(id).resolve("node.yaml"), configuration(id));
    Files.copy(secret(), certificates.resolve(SECRET_FILE));
    letGroupRead(certificates);
  }

  /// Beside the authority's key: new nodes and restored backups need both.
  private Path secret() {
    return directory.resolve(CertificateAuthority.NAME).resolve(SECRET_FILE);
  }

  private Path withAuthority(Path certificates) throws IOException {
    Files.createDirectories(certificates);
    Files.copy(
        directory.resolve(CertificateAuthority.NAME).resolve(AUTHORITY_FILE),
        certificates.resolve(AUTHORITY_FILE));
    return certificates;
  }

  /// The services run as a member of the group that gets the files.
  private static void letGroupRead(Path certificates) throws IOException {
    try (var keys =
        Files.newDirectoryStream(
            certificates, "{*%s,%s}".formatted(IssuedCertificate.KEY, SECRET_FILE))) {
      for (Path key : keys) {
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
      }
    }
  }

  private String configuration(String id) {
    String members =
        hosts.entrySet().stream()
            .map(node ->
                "  - {id: '%s', raft: '%s', grpc: '%s', dns: '%s', http: '%s'}%n"
                    .formatted(
                        node.getKey(),
                        address(node.getValue(), RAFT),
                        address(node.getValue(), GRPC),
                        address(node.getValue(), DNS),
                        address(node.getValue(), HTTP)))
            .collect(Collectors.joining());
    return """
    # All settings: docs/reference/configuration.md
    cluster: '%s'
    node: '%s'
    data: /var/lib/holdfast/data

    # For the first start only: a node that lost its data must not start empty. Remove it afterwards.
    initialise: true

    members:
    %stls: {certificate: 'certs/%2$s.crt', key: 'certs/%2$s.key', ca: certs/ca.crt}
    secret_file: certs/cluster.secret
    """
        .formatted(cluster, id, members);
  }

  private String environment(String prefix, Path certificates, String caller) {
    return """
    %1$sHOLDFAST_SERVERS=%2$s
    %1$sHOLDFAST_CA_FILE='%3$s/ca.crt'
    %1$sHOLDFAST_CERT_FILE='%3$s/%4$s.crt'
    %1$sHOLDFAST_KEY_FILE='%3$s/%4$s.key'
    """
        .formatted(
            prefix, addresses(GRPC, ","), certificates.toString().replace("'", "'\\''"), caller);
  }

  private String prometheus() {
    return """
    global: {scrape_interval: 15s}
    rule_files: [/usr/share/holdfast/monitoring/alerts.yml]
    scrape_configs:
      - job_name: holdfast
        scheme: https
        tls_config: {ca_file: ca.crt, cert_file: prometheus.crt, key_file: prometheus.key}
        static_configs:
          - targets: ['%s']
    """
        .formatted(addresses(HTTP, "', '"));
  }

  private String addresses(int port, String separator) {
    return hosts.values().stream()
        .map(host -> address(host, port))
        .collect(Collectors.joining(separator));
  }

  private static String address(String host, int port) {
    return HostAndPort.of(host + ":" + port);
  }
}
