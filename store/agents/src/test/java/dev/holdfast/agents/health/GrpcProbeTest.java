package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.testing.SelfSignedCertificate;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.ProbeOptions.Header;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks a gRPC server with the standard health service.
class GrpcProbeTest {

  private final HealthStatusManager status = new HealthStatusManager();
  private final Probe probe = new Probe();
  private final AtomicReference<Metadata> metadata = new AtomicReference<>();
  private Server server;

  @BeforeEach
  void start() throws IOException {
    server = start(InsecureServerCredentials.create());
  }

  private Server start(ServerCredentials credentials) throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
        .addService(status.getHealthService())
        .intercept(
            new ServerInterceptor() {
              @Override
              public <Q, R> ServerCall.Listener<Q> interceptCall(
                  ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                metadata.set(headers);
                return next.startCall(call, headers);
              }
            })
        .build()
        .start();
  }

  @AfterEach
  void stop() {
    server.shutdownNow();
  }

  @Test
  void needsServiceThatIsServing() {
    status.setStatus("shop.Cart", ServingStatus.SERVING);
    assertThatCode(() -> probe.run(check(Protocol.GRPC, "shop.Cart"))).doesNotThrowAnyException();
    assertThatCode(() -> probe.run(check(Protocol.GRPC, ""))).doesNotThrowAnyException();
    status.setStatus("shop.Cart", ServingStatus.NOT_SERVING);
    assertThatThrownBy(() -> probe.run(check(Protocol.GRPC, "shop.Cart")))
        .isInstanceOf(IOException.class)
        .hasMessage("the service is NOT_SERVING");
  }

  @Test
  void failsWithReasonOfServerOrConnection() {
    assertThatThrownBy(() -> probe.run(check(Protocol.GRPC, "shop.Other")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("NOT_FOUND");
    assertThatThrownBy(() -> probe.run(check(Protocol.GRPCS, "")))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("the TLS handshake failed: ");
    HealthCheck check = check(Protocol.GRPC, "");
    server.shutdownNow();
    assertThatThrownBy(() -> probe.run(check))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Connection refused");
  }

  @Test
  void needsValidCertificateForHostWithTls(@TempDir Path directory) throws Exception {
    SelfSignedCertificate certificate =
        SelfSignedCertificate.create(directory, "www.example", "dns:intranet");
    Probe trusting = TestPools.trusting(certificate);
    server.shutdownNow();
    server = start(TlsServerCredentials.newBuilder().keyManager(certificate.own()).build());

    assertThatCode(() -> trusting.run(check(Protocol.GRPCS, ""))).doesNotThrowAnyException();
    assertThatCode(() -> trusting.run(check(Protocol.GRPCS, "intranet", "")))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> trusting.run(check(Protocol.GRPCS, "extranet", "")))
        .hasMessageContaining("not valid for extranet");
    assertThatThrownBy(() -> probe.run(check(Protocol.GRPCS, "intranet", "")))
        .hasMessageContaining("unknown CA");
    status.setStatus("", ServingStatus.NOT_SERVING);
    assertThatThrownBy(() -> trusting.run(check(Protocol.GRPCS, "")))
        .isInstanceOf(IOException.class)
        .hasMessage("the service is NOT_SERVING");
    assertThatThrownBy(() -> trusting.run(check(Protocol.GRPCS, "api.example", "")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("api.example");
    assertThatThrownBy(() -> probe.run(check(Protocol.GRPCS, "")))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("unknown CA", "--check-ca");
    HealthCheck unverified =
        ProbeTest.with(check(Protocol.GRPCS, "api.example", ""), ProbeTest.SKIP_VERIFY);
    assertThatThrownBy(() -> probe.run(unverified)).hasMessage("the service is NOT_SERVING");
    HealthCheck oneLabel =
        ProbeTest.with(check(Protocol.GRPCS, "extranet", ""), ProbeTest.SKIP_VERIFY);
    assertThatThrownBy(() -> probe.run(oneLabel)).hasMessage("the service is NOT_SERVING");
  }

  @Test
  void sendsHeadersAsMetadata() throws Exception {
    probe.run(
        ProbeTest.with(
            check(Protocol.GRPC, ""), ProbeTest.headers(new Header("X-Tenant", "shop", false))));

    assertThat(metadata.get().get(Metadata.Key.of("x-tenant", Metadata.ASCII_STRING_MARSHALLER)))
        .isEqualTo("shop");
  }

  private HealthCheck check(Protocol protocol, String service) {
    return check(protocol, "www.example", service);
  }

  private HealthCheck check(Protocol protocol, String host, String service) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"), new Options(protocol, server.getPort(), host, service));
  }
}
