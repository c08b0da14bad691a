package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeTest {

  private final Probe probe = new Probe();

  @Test
  void asksForPathAtHostOfRecord() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      probe.run(check(Protocol.HTTP, backend.port(), "www.example"));
      assertThat(backend.requests()).containsExactly("www.example/_dns");
    }
  }

  @Test
  void checksIpv6Addresses() throws IOException {
    try (TestBackend backend = new TestBackend("::1", 0)) {
      Options options = check(Protocol.HTTP, backend.port(), "www.example").options();
      probe.run(new HealthCheck(InetAddress.ofLiteral("::1"), options));
      assertThat(backend.requests()).containsExactly("www.example/_dns");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 404, 503})
  void failsWithoutSuccessStatusAndFollowsNoRedirect(int status) throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      backend.answerWith(status);
      assertThatThrownBy(() -> probe.run(check(Protocol.HTTP, backend.port(), "www.example")))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("status " + status);
      assertThat(backend.requests()).hasSize(1);
    }
  }

  @Test
  void needsOnlyConnectionWithTcp() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertThatCode(() -> probe.run(check(Protocol.TCP, server.getLocalPort(), "")))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void failsIfAnswerIsNotHttp() throws IOException, InterruptedException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread thread = Thread.ofVirtual().start(() -> answer(server, "x".repeat(10_000)));
      assertThatThrownBy(() -> probe.run(check(Protocol.HTTP, server.getLocalPort(), "a")))
          .isInstanceOf(IOException.class)
          .hasMessage("the answer is not HTTP");
      thread.join();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 503})
  void judgesTheFinalResponseAfterInterimOnes(int status) throws Exception {
    String responses =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n"
            + "HTTP/1.1 %d Final\r\n\r\n".formatted(status);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread thread = Thread.ofVirtual().start(() -> answer(server, responses));
      var run = assertThatCode(() -> probe.run(check(Protocol.HTTP, server.getLocalPort(), "a")));
      if (status == 200) {
        run.doesNotThrowAnyException();
      } else {
        run.hasMessage("status 503 Final");
      }
      thread.join();
    }
  }

  private static void answer(ServerSocket server, String text) {
    try (var client = server.accept()) {
      client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      client.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
    } catch (IOException _) {
      // The probe ends the connection before it has read everything.
    }
  }

  @Test
  void needsValidCertificateForHostWithHttps(@TempDir Path directory) throws Exception {
    SSLContext context = SelfSignedCertificate.create(directory, "www.example").context();
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/_dns",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try {
      int port = server.getAddress().getPort();
      Probe trusting = new Probe(context::getSocketFactory, TlsChannelCredentials::create);
      HealthCheck check = check(Protocol.HTTPS, port, "www.example");
      assertThatCode(() -> trusting.run(check)).doesNotThrowAnyException();
      assertThatThrownBy(() -> probe.run(check)).isInstanceOf(SSLException.class);
      assertThatThrownBy(() -> trusting.run(check(Protocol.HTTPS, port, "api.example")))
          .isInstanceOf(SSLException.class);
    } finally {
      server.stop(0);
    }
  }

  private static HealthCheck check(Protocol protocol, int port, String host) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"), new Options(protocol, port, host, "/_dns"));
  }
}
