package dev.holdfast.agents.health;

import dev.holdfast.wanted.HealthCheck;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.DelegatingSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// Calls the standard health service of gRPC over a connection of its own.
final class GrpcProbe {

  private static final int MAX_BYTES = 4096;

  private GrpcProbe() {}

  /// @throws IOException with the reason if the service is not healthy
  static void run(HealthCheck check, ChannelCredentials credentials, Map<String, String> headers)
      throws IOException {
    HealthCheck.Options options = check.options();
    Metadata metadata = new Metadata();
    headers.forEach((name, value) ->
        metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(
                new InetSocketAddress(check.address(), options.port()), credentials)
            .overrideAuthority(options.host())
            .proxyDetector(_ -> null)
            .maxInboundMessageSize(MAX_BYTES)
            .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata))
            .directExecutor()
            .build();
    try {
      HealthCheckRequest request =
          HealthCheckRequest.newBuilder().setService(options.path()).build();
      ServingStatus status = HealthGrpc.newBlockingStub(channel).check(request).getStatus();
      if (status != ServingStatus.SERVING) {
        throw new ProtocolException("the service is " + status);
      }
    } catch (StatusRuntimeException failed) {
      throw new IOException(
          TlsFailure.reason(failed, options.host()).orElseGet(() -> reason(failed.getStatus())),
          failed);
    } finally {
      channel.shutdownNow();
    }
  }

  /// `credentials`, changed so that they send SNI for `host` even if that has only one label.
  static ChannelCredentials withServerName(ChannelCredentials credentials, String host)
      throws SSLException {
    if (!ServerName.hasOneLabel(host)) {
      return credentials;
    }
    SslContextBuilder context = GrpcSslContexts.forClient();
    // Without managers of their own, the credentials trust what Java trusts.
    List<TrustManager> managers = ((TlsChannelCredentials) credentials).getTrustManagers();
    if (managers != null) {
      context.trustManager(managers.getFirst());
    }
    return NettySslContextChannelCredentials.create(
        new DelegatingSslContext(context.build()) {
          @Override
          protected void initEngine(SSLEngine engine) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            engine.setSSLParameters(parameters);
          }
        });
  }

  /// The status of a failed connection has its reason in the last cause.
  private static String reason(Status status) {
    String reason = status.getCode() + ": " + status.getDescription();
    Throwable cause = status.getCause();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause == null ? reason : reason + ": " + cause.getMessage();
  }
}
