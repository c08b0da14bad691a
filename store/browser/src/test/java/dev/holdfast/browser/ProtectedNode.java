package dev.holdfast.browser;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.AddTokenRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A cluster of one node with TLS, whose callers need a certificate or a token.
record ProtectedNode(TestCluster cluster, Path directory) implements AutoCloseable {

  private static final Duration DAY = Duration.ofDays(1);

  static ProtectedNode start(Path directory) throws IOException {
    return start(directory, TestNodeFile.single());
  }

  static ProtectedNode start(Path directory, TestNodeFile file) throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("test", DAY);
    authority.write(directory);
    authority.node("test", "n1", List.of("127.0.0.1"), DAY).write(directory, "n1");
    authority.caller("admin", DAY).write(directory, "admin");
    return new ProtectedNode(TestCluster.start(file.withTls(files(directory, "n1"))), directory);
  }

  private static TlsFiles files(Path directory, String name) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(name + ".crt"),
        directory.resolve(name + ".key"));
  }

  /// A new client of the principal `admin`.
  HoldfastClient admin() {
    return HoldfastClient.connect(
        cluster.grpcAddresses(),
        ClientOptions.DEFAULT.withCredentials(Credentials.of(files(directory, "admin"))));
  }

  /// A new token of `caller`.
  String token(String caller) {
    BearerToken token = BearerToken.fresh("browser-" + caller);
    try (HoldfastClient client = admin()) {
      client.access().addToken(token, AddTokenRequest.newBuilder().setPrincipal(caller).build());
    }
    return token.text();
  }

  String console() {
    return "https://%s/console".formatted(cluster.leader().config().self().http());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
