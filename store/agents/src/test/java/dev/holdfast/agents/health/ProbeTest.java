package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.wanted.ProbeOptions.Header;
import dev.holdfast.wanted.ProbeOptions.StatusRange;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeTest {

  static final ProbeOptions SKIP_VERIFY =
      new ProbeOptions(List.of(), "", List.of(), Optional.empty(), true, List.of());

  private final Probe probe = new Probe();

  @Test
  void asksForPathAtHostOfRecord() throws Exception {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      probe.run(check(Protocol.HTTP, backend.port(), "www.example"));
      assertThat(backend.requests()).containsExactly("www.example:" + backend.port() + "/_dns");
    }
  }

  @Test
  void checksIpv6Addresses() throws Exception {
    try (TestBackend backend = new TestBackend("::1", 0)) {
      Options options = check(Protocol.HTTP, backend.port(), "www.example").options();
      probe.run(new HealthCheck(InetAddress.ofLiteral("::1"), options));
      assertThat(backend.requests()).containsExactly("www.example:" + backend.port() + "/_dns");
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
  void needsOnlyConnectionWithTcp() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertThatCode(() -> probe.run(check(Protocol.TCP, server.getLocalPort(), "")))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void failsIfAnswerIsNotHttp() throws IOException {
    try (ScriptedServer server = new ScriptedServer("x".repeat(10_000))) {
      assertThatThrownBy(() -> probe.run(check(Protocol.HTTP, server.port(), "a")))
          .isInstanceOf(IOException.class)
          .hasMessage("the answer is not HTTP");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 503})
  void judgesTheFinalResponseAfterInterimOnes(int status) throws Exception {
    String responses =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n"
            + "HTTP/1.1 %d Final\r\n\r\n".formatted(status);
    try (ScriptedServer server = new ScriptedServer(responses)) {
      var run = assertThatCode(() -> probe.run(check(Protocol.HTTP, server.port(), "a")));
      if (status == 200) {
        run.doesNotThrowAnyException();
      } else {
        run.hasMessage("status 503 Final");
      }
    }
  }

  @Test
  void needsValidCertificateForHostWithHttps(@TempDir Path directory) throws Exception {
    SelfSignedCertificate certificate =
        SelfSignedCertificate.create(directory, "www.example", "dns:intranet");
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
      int port = server.getAddress().getPort();
      Probe trusting = TestPools.trusting(certificate);
      HealthCheck check = check(Protocol.HTTPS, port, "www.example");
      assertThatCode(() -> trusting.run(check)).doesNotThrowAnyException();
      assertThatCode(() -> trusting.run(check(Protocol.HTTPS, port, "intranet")))
          .doesNotThrowAnyException();
      assertThatThrownBy(() -> trusting.run(check(Protocol.HTTPS, port, "extranet")))
          .hasMessageStartingWith("the certificate is not valid for extranet: ");
      HealthCheck otherHost = with(check, headers(new Header("Host", "api.example", false)));
      assertThatCode(() -> trusting.run(otherHost)).doesNotThrowAnyException();
      assertThatThrownBy(() -> probe.run(check))
          .isInstanceOf(SSLException.class)
          .hasMessageContainingAll("unknown CA", "--check-ca")
          .message()
          .hasSizeLessThan(Limits.PROBLEM);
      HealthCheck unverified = with(check(Protocol.HTTPS, port, "api.example"), SKIP_VERIFY);
      assertThatCode(() -> probe.run(unverified)).doesNotThrowAnyException();
      assertThatThrownBy(() -> trusting.run(check(Protocol.HTTPS, port, "api.example")))
          .isInstanceOf(SSLException.class)
          .hasMessageStartingWith("the certificate is not valid for api.example: ");
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS, intranet, intranet",
    "HTTPS, www.example, www.example",
    "HTTPS, 127.0.0.1,",
    "HTTPS, [::1],",
    "GRPCS, intranet, intranet",
    "GRPCS, www.example, www.example",
    "GRPCS, [::1],"
  })
  void sendsEveryNameButNoAddressAsSni(Protocol protocol, String host, String sni)
      throws Exception {
    List<String> received = new CopyOnWriteArrayList<>();
    try (SSLServerSocket server =
        (SSLServerSocket)
            SSLServerSocketFactory.getDefault()
                .createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      SSLParameters parameters = server.getSSLParameters();
      parameters.setSNIMatchers(
          List.of(
              new SNIMatcher(StandardConstants.SNI_HOST_NAME) {
                @Override
                public boolean matches(SNIServerName name) {
                  return received.add(new String(name.getEncoded(), StandardCharsets.US_ASCII));
                }
              }));
      server.setSSLParameters(parameters);
      Thread.ofVirtual().start(() -> catchThrowable(() -> server.accept().getInputStream().read()));
      HealthCheck check = check(protocol, server.getLocalPort(), host);

      // The server has no certificate, so the handshake ends after the client's first message.
      assertThatThrownBy(() -> probe.run(with(check, headers(new Header("Host", "other", false)))))
          .isInstanceOf(IOException.class);
    }
    assertThat(received).isEqualTo(Stream.ofNullable(sni).toList());
  }

  @Test
  void namesTheExpiryOfACertificate() throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("test", Duration.ofDays(9));
    IssuedCertificate expired =
        authority.caller("www", Instant.now().minus(Duration.ofDays(2)), Duration.ofDays(1));
    X509TrustManager manager =
        (X509TrustManager)
            TrustedAuthorities.managers(Path.of("ca"), authority.certificate().getEncoded())[0];

    Throwable failure =
        catchThrowable(() ->
            manager.checkServerTrusted(new X509Certificate[] {expired.certificate()}, "UNKNOWN"));

    assertThat(TlsFailure.reason(failure, "www")).contains("the certificate has expired; renew it");
  }

  @Test
  void sendsHeadersWithTheValuesOfVariablesAndReplacesItsOwn() throws Exception {
    ProbeOptions options =
        headers(
            new Header("user-agent", "lb", false), new Header("X-Token", "HEALTHCHECK_A", true));
    Probe knowing =
        new Probe(probe.authorities(), Map.of("HEALTHCHECK_A", "secret\n"), probe.routes());
    try (ScriptedServer server = new ScriptedServer("HTTP/1.1 200 OK\r\n\r\n")) {
      knowing.run(with(check(Protocol.HTTP, server.port(), "www.example"), options));

      assertThat(server.request())
          .containsExactly(
              "GET /_dns HTTP/1.1",
              "Host: www.example:" + server.port(),
              "Accept: */*",
              "user-agent: lb",
              "X-Token: secret",
              "Connection: close");
    }
  }

  @Test
  void sendsTheHostOfItsHeadersInPlaceOfItsOwn() throws Exception {
    ProbeOptions options = headers(new Header("host", "shop.example", false));
    try (ScriptedServer server = new ScriptedServer("HTTP/1.1 200 OK\r\n\r\n")) {
      probe.run(with(check(Protocol.HTTP, server.port(), "www.example"), options));

      assertThat(server.request())
          .containsExactly(
              "GET /_dns HTTP/1.1",
              "Host: shop.example",
              "User-Agent: holdfast",
              "Accept: */*",
              "Connection: close");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 80, www", "true, 443, www", "false, 443, www:443", "true, 80, www:80"})
  void leavesOnlyTheDefaultPortOutOfTheHost(boolean isSecure, int port, String host)
      throws Exception {
    try (ScriptedServer server = new ScriptedServer("HTTP/1.1 200 OK\r\n\r\n");
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.port())) {
      new HttpRequest(isSecure, "www", port, "/", Map.of()).send(socket);

      assertThat(server.request()).contains("Host: " + host);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "secret\r\nX-Admin: 1"})
  void sendsNothingIfAVariableIsMissingOrWouldAddALine(String value) throws Exception {
    Probe lacking = new Probe(probe.authorities(), Map.of("HEALTHCHECK_A", value), probe.routes());
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      HealthCheck check =
          with(
              check(Protocol.HTTP, backend.port(), "www"),
              headers(new Header("X-Token", "HEALTHCHECK_A", true)));

      assertThatThrownBy(() -> lacking.run(check))
          .isInstanceOf(NotCheckedException.class)
          .hasMessageContaining("HEALTHCHECK_A")
          .hasMessageNotContaining("secret");
      assertThat(backend.requests()).isEmpty();
    }
  }

  @Test
  void needsTheExpectedStatusAndText() throws Exception {
    ProbeOptions options =
        new ProbeOptions(
            List.of(new StatusRange(301, 302), new StatusRange(401, 401)),
            "ready",
            List.of(),
            Optional.empty(),
            false,
            List.of());
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      HealthCheck check = with(check(Protocol.HTTP, backend.port(), "www"), options);
      assertThatThrownBy(() -> probe.run(check)).hasMessage("status 200 OK; expected 301-302, 401");
      backend.answerWith(302);
      assertThatThrownBy(() -> probe.run(check)).hasMessage("the body lacks 'ready'");
      backend.answerWith("all ready");
      assertThatCode(() -> probe.run(check)).doesNotThrowAnyException();
    }
  }

  /// The server keeps the connection open, so only the last chunk ends the body.
  @Test
  void readsTheCapacityByHttp11() throws Exception {
    try (ScriptedServer server =
        new ScriptedServer(
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                + "a\r\n{\"free\": 1\r\n2\r\n2}\r\n0\r\n\r\n")) {
      Capacity capacity = new Capacity(false, "www", server.port(), "/load", "/free");

      assertThat(probe.weight(check(Protocol.TCP, 1, "www"), capacity)).isEqualTo(12);
      assertThat(server.request()).startsWith("GET /load HTTP/1.1", "Host: www:" + server.port());
    }
  }

  /// Answers one request, and waits until the client closes the connection.
  private static final class ScriptedServer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    private final List<String> request = new CopyOnWriteArrayList<>();

    ScriptedServer(String response) throws IOException {
      Thread.ofVirtual().start(() -> serve(response));
    }

    private void serve(String response) {
      try (Socket client = server.accept()) {
        var in =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
        in.lines().takeWhile(line -> !line.isEmpty()).forEach(request::add);
        client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        in.transferTo(Writer.nullWriter());
      } catch (IOException _) {
        // The probe ends the connection before it has read everything.
      }
    }

    int port() {
      return server.getLocalPort();
    }

    List<String> request() {
      return request;
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }

  static ProbeOptions headers(Header... headers) {
    return new ProbeOptions(List.of(), "", List.of(headers), Optional.empty(), false, List.of());
  }

  static HealthCheck with(HealthCheck check, ProbeOptions options) {
    return new HealthCheck(check.target(), check.options().with(options));
  }

  private static HealthCheck check(Protocol protocol, int port, String host) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"), new Options(protocol, port, host, "/_dns"));
  }
}
