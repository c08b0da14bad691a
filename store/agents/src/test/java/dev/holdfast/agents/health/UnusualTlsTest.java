package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// HTTPS checks of hosts and certificates that Java's own server refuses, so OpenSSL's answers.
@Tag("thorough")
class UnusualTlsTest {

  @TempDir private Path directory;

  private Probe probe;
  private ChildProcess server;
  private int port;

  @BeforeEach
  void createCertificate() throws Exception {
    SelfSignedCertificate certificate =
        SelfSignedCertificate.create(directory, "www.example", "dns:*.apps.example");
    probe = TestPools.trusting(certificate);
    String command =
        "pkcs12 -nodes -in %s -passin pass:%s -out keys.pem"
            .formatted(SelfSignedCertificate.FILE, SelfSignedCertificate.PASSWORD);
    openssl(command).output();
  }

  /// Serves one host and no other.
  private void serve(String host) throws IOException {
    server =
        openssl(
                "s_server -www -accept 127.0.0.1:0 -cert keys.pem -cert2 keys.pem -servername_fatal"
                    + " -servername "
                    + host)
            .start();
    port = port(server.output());
  }

  private Program openssl(String arguments) {
    return Program.of(("openssl " + arguments).split(" ")).in(directory);
  }

  private static int port(BufferedReader output) {
    String listening =
        output.lines().filter(line -> line.startsWith("ACCEPT ")).findFirst().orElseThrow();
    return Integer.parseInt(listening.substring(listening.lastIndexOf(':') + 1));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void check(String host) throws IOException, NotCheckedException {
    probe.run(
        new HealthCheck(
            InetAddress.ofLiteral("127.0.0.1"), new Options(Protocol.HTTPS, port, host, "/")));
  }

  @Test
  void sendsNameOfHost() throws IOException {
    serve("my_app.apps.example");
    assertThatCode(() -> check("my_app.apps.example")).doesNotThrowAnyException();
    assertThatThrownBy(() -> check("another_app.apps.example"))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("unrecognized_name");
  }

  @Test
  void namesTheRemedyForACertificateThatJavaCannotRead() throws Exception {
    openssl("req -x509 -newkey ed25519 -nodes -subj / -keyout keys.pem -out certificate.pem")
        .output();
    server =
        openssl("s_server -www -accept 127.0.0.1:0 -cert certificate.pem -key keys.pem").start();
    Options options = new Options(Protocol.HTTPS, port(server.output()), "www.example", "/");
    HealthCheck check =
        new HealthCheck(InetAddress.ofLiteral("127.0.0.1"), options.with(ProbeTest.SKIP_VERIFY));

    assertThatThrownBy(() -> probe.run(check))
        .hasMessageContainingAll("even with tls_skip_verify", "reissue it with a subject", "issuer")
        .message()
        .hasSizeLessThan(Limits.PROBLEM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"my_app.example", "a.my_app.apps.example"})
  void needsCertificateForHost(String host) throws IOException {
    serve(host);
    assertThatThrownBy(() -> check(host))
        .isInstanceOf(SSLException.class)
        .hasMessage("the certificate is for www.example, *.apps.example, not for " + host);
  }
}
