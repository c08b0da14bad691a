package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class TrustedAuthoritiesTest {

  @TempDir Path directory;

  private SelfSignedCertificate certificate;
  private Path file;

  @BeforeEach
  void start() throws Exception {
    certificate = SelfSignedCertificate.create(directory, "www.example");
    byte[] authority =
        ((X509TrustManager) certificate.trusted()[0]).getAcceptedIssuers()[0].getEncoded();
    file =
        Files.writeString(
            directory.resolve("ca.pem"),
            "Our authority\n-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                .formatted(Base64.getMimeEncoder().encodeToString(authority)));
  }

  private static HealthCheck check(Protocol protocol, int port, String path) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"), new Options(protocol, port, "www.example", path));
  }

  @Test
  void anHttpsBackendMayHaveACertificateOfTheFilesCurrentAuthority() throws Exception {
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    server.createContext(
        "/_dns",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try {
      HealthCheck check = check(Protocol.HTTPS, server.getAddress().getPort(), "/_dns");
      Probe trusting = new Probe(new AuthorityFile(file)::authorities);

      assertThatCode(() -> trusting.run(check)).doesNotThrowAnyException();
      assertThatThrownBy(() -> new Probe().run(check)).isInstanceOf(SSLException.class);
      followsTheFile(check);
    } finally {
      server.stop(0);
    }
  }

  private void followsTheFile(HealthCheck check) throws Exception {
    CertificateAuthority other = CertificateAuthority.create("other", Duration.ofDays(1));
    Path rotated = Files.write(directory.resolve("rotated.pem"), other.certificate().getEncoded());
    try (HealthChecks checks = new HealthChecks(TestPools.OFTEN, TestTimeouts.WAIT, rotated)) {
      checks.start(List.of(check), _ -> "Backend");
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() ->
              checks.result(check).filter(it -> it.problem().contains("--check-ca")).isPresent());

      Files.copy(file, rotated, StandardCopyOption.REPLACE_EXISTING);
      await().atMost(TestTimeouts.WAIT).until(() -> !checks.result(check).orElseThrow().isDown());

      Files.delete(rotated);
      await().atMost(TestTimeouts.WAIT).until(() -> checks.trouble().isPresent());
      assertThat(checks.trouble().orElseThrow()).contains("--check-ca", "rotated.pem is missing");
    }
  }

  @Test
  void keepsTheAuthoritiesWhileTheFileIsInvalidOrStillChanges() throws IOException {
    String pem = Files.readString(file);
    AuthorityFile followed = new AuthorityFile(file);
    TrustedAuthorities first = followed.authorities();

    Files.writeString(file, "a text");
    followed.poll();
    followed.poll();
    assertThat(followed.trouble().orElseThrow()).contains("ca.pem has no certificates");
    Files.writeString(file, pem + pem);
    followed.poll();
    assertThat(followed.authorities()).isSameAs(first);

    followed.poll();
    assertThat(followed.authorities()).isNotSameAs(first);
    assertThat(followed.trouble()).isEmpty();
  }

  @Test
  void soMayAGrpcBackend() throws Exception {
    BindableService health = new HealthStatusManager().getHealthService();
    Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress("127.0.0.1", 0),
                TlsServerCredentials.newBuilder().keyManager(certificate.own()).build())
            .addService(health)
            .build()
            .start();
    try {
      Probe trusting = new Probe(new AuthorityFile(file)::authorities);

      assertThatCode(() -> trusting.run(check(Protocol.GRPCS, server.getPort(), "")))
          .doesNotThrowAnyException();
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void theAuthoritiesOfJavaStayTrusted() throws IOException {
    X509TrustManager all =
        (X509TrustManager) TrustedAuthorities.managers(file, Files.readAllBytes(file))[0];

    assertThat(Arrays.asList(all.getAcceptedIssuers())).hasSizeGreaterThan(10);
  }

  @Test
  void refusesAFileWithoutCertificates() throws IOException {
    Path empty = Files.createFile(directory.resolve("empty.pem"));
    Path text =
        Files.writeString(directory.resolve("text.pem"), "a text", StandardCharsets.US_ASCII);

    assertThatThrownBy(() -> new AuthorityFile(empty)).hasMessageContaining("empty.pem has no");
    assertThatThrownBy(() -> new AuthorityFile(text)).hasMessageContaining("text.pem has no");
  }
}
