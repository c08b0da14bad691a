package dev.holdfast.client;

import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Limits;
import dev.holdfast.tls.ReloadingTls;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Creates a client's channels, with their encryption and the metadata that names the caller.
final class ChannelFactory implements AutoCloseable {

  private static final int METADATA_BYTES = 32 << 10;

  /// How long a connection may be silent before it is pinged, and how long the reply may take. gRPC
  /// permits nothing shorter than 10 s.
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  /// Addresses that are certainly on this machine, without a lookup of their name.
  private static final Pattern THIS_MACHINE =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1]):[0-9]+");

  private final Metadata metadata = new Metadata();
  private final Optional<ReloadingTls> tls;
  private final List<ClientInterceptor> interceptors;

  /// The client has its own network threads, which stop with it. gRPC's shared threads would stay
  /// for another second, and delay the exit of the JVM by 0.3 s.
  private final EventLoopGroup threads;

  /// @throws dev.holdfast.tls.UnusableTlsException if files of certificates cannot be used
  ChannelFactory(ClientOptions options, List<ClientInterceptor> interceptors) {
    this.interceptors = List.copyOf(interceptors);
    metadata.put(CallMetadata.CALLER, options.caller());
    options
        .credentials()
        .token()
        .ifPresent(token -> metadata.put(CallMetadata.AUTHORIZATION, CallMetadata.BEARER + token));
    tls = options.credentials().tls().map(ReloadingTls::open);
    threads =
        new MultiThreadIoEventLoopGroup(
            0,
            new DefaultThreadFactory("holdfast-client", true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /// Whether the token stays private on the way to `address`: the connection is encrypted or local.
  boolean keepsTokenPrivate(String address) {
    return tls.isPresent()
        || !metadata.containsKey(CallMetadata.AUTHORIZATION)
        || THIS_MACHINE.matcher(address).matches();
  }

  ManagedChannel to(String address) {
    // Without a scheme, gRPC would take a host named "dns" for one. A URI's path cannot hold
    // brackets.
    String target = address.startsWith("[") ? address : "dns:///" + address;
    return NettyChannelBuilder.forTarget(target, credentials())
        .eventLoopGroup(threads)
        .channelType(
            Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class,
            InetSocketAddress.class)
        .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata))
        .intercept(interceptors)
        .maxInboundMessageSize(Limits.INBOUND_OCTETS + Limits.FRAME_OCTETS)
        .maxInboundMetadataSize(METADATA_BYTES)
        .disableRetry()
        // Pings are sent only while a call waits. Nodes permit one every 5 s.
        .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
        .userAgent("holdfast-java")
        .build();
  }

  /// An object that identifies the certificates in use. It is replaced when their files change.
  Optional<Object> certificates() {
    return tls.map(ReloadingTls::version);
  }

  boolean isPlaintext() {
    return tls.isEmpty();
  }

  /// Whether calls pass through interceptors, such as for tracing. Those would not see a call that
  /// shares a stream with others.
  boolean intercepts() {
    return !interceptors.isEmpty();
  }

  private ChannelCredentials credentials() {
    return tls.<ChannelCredentials>map(ChannelFactory::credentials)
        .orElseGet(InsecureChannelCredentials::create);
  }

  private static ChannelCredentials credentials(ReloadingTls own) {
    TlsChannelCredentials.Builder builder =
        TlsChannelCredentials.newBuilder().trustManager(own.trustManager());
    return own.hasOwn() ? builder.keyManager(own.keyManager()).build() : builder.build();
  }

  @Override
  public void close() {
    threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    tls.ifPresent(ReloadingTls::close);
  }
}
