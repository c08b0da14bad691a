package dev.holdfast.server;

import static org.awaitility.Awaitility.await;

import dev.holdfast.client.Credentials;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Limits;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.Reload;
import dev.holdfast.testing.Elections;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.CleanUpServiceGrpc;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GuardServiceGrpc;
import dev.holdfast.v1.OverrideServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.TargetServiceGrpc;
import dev.holdfast.v1.ZoneServiceGrpc;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// A node under test, with a client for each of its services.
public final class RunningNode implements AutoCloseable {

  private final NodeConfig config;
  private final Node node;
  private final ManagedChannel channel;
  private final HttpClient http;
  private Replica replica;

  private RunningNode(NodeConfig config, Node.Replicating replication) {
    this.config = config;
    this.node =
        Node.start(config, (own, tls, listener) -> replica = replication.open(own, tls, listener));
    this.channel = channel(config, "tester");
    this.http = http(config);
  }

  /// Starts a node with Raft. Its time limit for a change has no key in the configuration, and a
  /// pause of this JVM would exceed it, so it is raised here.
  static RunningNode start(NodeConfig config) {
    NativeLibraries.prepare(config.dataDirectory());
    CarrierThreads.prepare();
    ReplicaConfig usual = Replication.replicaConfig(config);
    ReplicaConfig.Timing timing =
        new ReplicaConfig.Timing(
            usual.timing().electionMin(), usual.timing().electionMax(), TestTimeouts.WAIT);
    return new RunningNode(
        config,
        (_, tls, listener) ->
            Replication.open(usual.with(timing), OwnAddresses.of(config).raft(), tls, listener));
  }

  /// Opens a replica that applies nothing before the listener is added.
  static Node.Replicating opening(Function<NodeConfig, Replica> replication) {
    return (config, _, listener) -> {
      Replica replica = replication.apply(config);
      replica.listen(listener);
      return replica;
    };
  }

  static RunningNode start(NodeConfig config, Function<NodeConfig, Replica> replication) {
    return new RunningNode(config, opening(replication));
  }

  private static ManagedChannel channel(NodeConfig config, String caller) {
    Metadata metadata = new Metadata();
    metadata.put(CallMetadata.CALLER, caller);
    return Grpc.newChannelBuilder(config.self().grpc().toString(), credentials(config, caller))
        .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata))
        .maxInboundMessageSize(Limits.INBOUND_OCTETS)
        .maxInboundMetadataSize(32 << 10)
        .build();
  }

  /// With TLS, the tester has a certificate of the node's authority.
  private static ChannelCredentials credentials(NodeConfig config, String caller) {
    return config
        .tls()
        .<ChannelCredentials>map(files -> {
          try (ReloadingTls own = ReloadingTls.open(certificates(files).caller(caller))) {
            return TlsChannelCredentials.newBuilder()
                .trustManager(own.trustManager())
                .keyManager(own.keyManager())
                .build();
          }
        })
        .orElseGet(InsecureChannelCredentials::create);
  }

  private static TestCertificates certificates(TlsFiles files) {
    return new TestCertificates(files.ca().getParent());
  }

  private static HttpClient http(NodeConfig config) {
    return config
        .tls()
        .map(files -> {
          try (ReloadingTls own = ReloadingTls.open(certificates(files).caller("tester"))) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                new KeyManager[] {own.keyManager()}, new TrustManager[] {own.trustManager()}, null);
            return HttpClient.newBuilder().sslContext(context).build();
          } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
          }
        })
        .orElseGet(HttpClient::newHttpClient);
  }

  boolean leads() {
    return replica.standing().role() == ReplicaStatus.Role.LEADER;
  }

  void standForElection() {
    Elections.expireTimeout(((RatisReplica) replica).division());
  }

  /// A new cluster raises its format once the leader has reached all members. Until then it refuses
  /// what only the newest format can store.
  boolean isReady() {
    node.updateReadiness();
    return replica.formats().inUse() == replica.formats().newest()
        && get("/readyz").statusCode() == 200;
  }

  boolean answersDns() {
    node.updateReadiness();
    return !dig().ask("example.", "SOA").rcode().equals("SERVFAIL");
  }

  /// Moves the store's time ahead, if this node leads.
  public void skip(Duration time) {
    replica.clock().reached(replica.clock().now().plus(time));
  }

  public NodeConfig config() {
    return config;
  }

  void reload(Reload reload) {
    node.reload(reload);
  }

  String id() {
    return config.node();
  }

  ManagedChannel channel() {
    return channel;
  }

  /// A connection with these credentials, valid or not.
  ManagedChannel channelWith(Credentials credentials) {
    try (ReloadingTls own = ReloadingTls.open(credentials.tls().orElseThrow())) {
      TlsChannelCredentials.Builder tls =
          TlsChannelCredentials.newBuilder().trustManager(own.trustManager());
      Metadata metadata = new Metadata();
      credentials
          .token()
          .ifPresent(
              token -> metadata.put(CallMetadata.AUTHORIZATION, CallMetadata.BEARER + token));
      return Grpc.newChannelBuilder(
              config.self().grpc().toString(),
              (own.hasOwn() ? tls.keyManager(own.keyManager()) : tls).build())
          .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata))
          .build();
    }
  }

  /// A connection of another caller.
  record Connection(ManagedChannel channel) implements AutoCloseable {
    @Override
    public void close() {
      channel.shutdownNow();
    }
  }

  Connection connectAs(String caller) {
    return new Connection(channel(config, caller));
  }

  ZoneServiceGrpc.ZoneServiceBlockingStub zones() {
    return ZoneServiceGrpc.newBlockingStub(channel);
  }

  RecordSetServiceGrpc.RecordSetServiceBlockingStub recordSets() {
    return RecordSetServiceGrpc.newBlockingStub(channel);
  }

  PlanServiceGrpc.PlanServiceBlockingStub plans() {
    return PlanServiceGrpc.newBlockingStub(channel);
  }

  CleanUpServiceGrpc.CleanUpServiceBlockingStub cleanUp() {
    return CleanUpServiceGrpc.newBlockingStub(channel);
  }

  OverrideServiceGrpc.OverrideServiceBlockingStub overrides() {
    return OverrideServiceGrpc.newBlockingStub(channel);
  }

  FreezeServiceGrpc.FreezeServiceBlockingStub freezes() {
    return FreezeServiceGrpc.newBlockingStub(channel);
  }

  GuardServiceGrpc.GuardServiceBlockingStub guards() {
    return GuardServiceGrpc.newBlockingStub(channel);
  }

  TargetServiceGrpc.TargetServiceBlockingStub targets() {
    return TargetServiceGrpc.newBlockingStub(channel);
  }

  AuditServiceGrpc.AuditServiceBlockingStub audit() {
    return AuditServiceGrpc.newBlockingStub(channel);
  }

  ClusterServiceGrpc.ClusterServiceBlockingStub cluster() {
    return ClusterServiceGrpc.newBlockingStub(channel);
  }

  Dig dig() {
    return new Dig(config.self().dns().port());
  }

  HttpResponse<String> get(String path) {
    return request("GET", path);
  }

  /// The metrics with the drift of this moment. On a busy machine, a scrape can have an older
  /// count.
  public String currentMetrics() {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> get("/metrics").body(), it -> it.contains("\nholdfast_drift_lag_seconds 0.0\n"));
  }

  HttpResponse<String> request(String method, String path) {
    String scheme = config.tls().isPresent() ? "https" : "http";
    URI uri = URI.create("%s://%s%s".formatted(scheme, config.self().http(), path));
    try {
      return http.send(
          HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException("no page " + uri, failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while asking for " + uri, interrupted);
    }
  }

  /// Closes the node while others are still connected to it.
  void shutDown() {
    node.close();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    http.shutdownNow();
    node.close();
  }
}
