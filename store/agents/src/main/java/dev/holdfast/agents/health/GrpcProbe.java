package dev.holdfast.agents.health;

import dev.holdfast.wanted.HealthCheck;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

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
        throw new IOException("the service is " + status);
      }
    } catch (StatusRuntimeException failed) {
      throw new IOException(
          TlsFailure.reason(failed, options.host()).orElseGet(() -> reason(failed.getStatus())),
          failed);
    } finally {
      channel.shutdownNow();
    }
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
