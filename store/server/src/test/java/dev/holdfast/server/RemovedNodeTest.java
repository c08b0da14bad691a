package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.replica.PortTls;
import dev.holdfast.replica.codec.SnapshotFormat.PieceRequest;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.replica.port.NodeChannels;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.replica.snapshot.SnapshotService;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AddMemberRequest;
import dev.holdfast.v1.BackupServiceGrpc;
import dev.holdfast.v1.CarriedCall;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpServiceGrpc;
import dev.holdfast.v1.ExchangeRequest;
import dev.holdfast.v1.ExchangeResponse;
import dev.holdfast.v1.ListZonesRequest;
import dev.holdfast.v1.MembershipServiceGrpc;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.RemoveMemberRequest;
import dev.holdfast.v1.SaveBackupRequest;
import dev.holdfast.v1.SessionServiceGrpc;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import dev.holdfast.v1.ZoneServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/// Goal: the certificate of a removed node is worth nothing at any port, and the clients of that
/// node can go on elsewhere.
///
/// The removed node, `n2`, is a learner, because a learner keeps running after its removal. All
/// connections with its certificate are opened, and seen to work, while it is still a member.
@Tag("thorough")
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RemovedNodeTest {

  private static final String REASON = "Node n2 was removed from the cluster";
  private static final CleanUpRequest CLEAN_UP =
      CleanUpRequest.newBuilder().setKeepNewest(10).build();
  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final List<TestNodeFile.Member> MEMBERS = TestNodeFile.cluster(2).get(0).members();
  private static final NodeConfig FIRST =
      CERTIFICATES
          .protect(TestNodeFile.of("n1", MEMBERS.subList(0, 1)))
          .with("replication.snapshot_changes", 100)
          .load(CERTIFICATES.directory());
  private static final TestNodeFile SECOND = CERTIFICATES.protect(TestNodeFile.of("n2", MEMBERS));

  /// Replies and failures of [#entries].
  private static final BlockingQueue<Object> APPENDED = new LinkedBlockingQueue<>();

  private static final CompletableFuture<Status> LATE_CHANGE = new CompletableFuture<>();

  private static RunningNode leader;
  private static RunningNode removed;
  private static LogLines log;
  private static ReloadingTls certificate;
  private static ManagedChannel grpc;
  private static org.apache.ratis.thirdparty.io.grpc.ManagedChannel raft;
  private static HttpClient http;
  private static Iterator<WatchRecordSetsResponse> watch;
  private static Iterator<WatchRecordSetsResponse> forwardedWatch;
  private static BlockingClientCall<ExchangeRequest, ExchangeResponse> multiplexed;
  private static ClientCall<CleanUpRequest, ?> unfinishedChange;
  private static StreamObserver<AppendEntriesRequestProto> entries;

  @BeforeAll
  static void removeANodeThatHasOpenConnections() throws Exception {
    log = LogLines.of(RemovedNodes.class);
    startLeader();
    new Planner(leader).importZone(address("api.example.", "192.0.2.1"));
    removed =
        RunningNode.start(
            SECOND.with("initialise", false).with("join", true).load(CERTIFICATES.directory()));
    var second = removed.config().self();
    MembershipServiceGrpc.newBlockingStub(leader.channel())
        .addMember(
            AddMemberRequest.newBuilder()
                .setNodeId("n2")
                .setRaftAddress(second.raft().toString())
                .setGrpcAddress(second.grpc().toString())
                .setDnsAddress(second.dns().toString())
                .setHttpAddress(second.http().toString())
                .build());
    await().atMost(TestTimeouts.WAIT).until(removed::isReady);
    connect();
    openStreams();

    // The removed node itself forwards this call, and must still get the response.
    assertThat(
            MembershipServiceGrpc.newBlockingStub(removed.channel())
                .removeMember(RemoveMemberRequest.newBuilder().setNodeId("n2").build())
                .getMembership()
                .getRemovedIdsList())
        .containsExactly("n2");
    // A change is applied after the removal.
    cleanUp(leader.channel());
  }

  private static void startLeader() {
    leader = RunningNode.start(FIRST);
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> {
          if (!leader.leads()) {
            leader.standForElection();
          }
          return leader.isReady();
        });
  }

  private static void connect() throws Exception {
    certificate = ReloadingTls.open(CERTIFICATES.node("test", "n2"));
    grpc = leader.channelWith(Credentials.of(CERTIFICATES.node("test", "n2")));
    raft =
        new NodeChannels(
                Optional.of(new PortTls(certificate.keyManager(), certificate.trustManager())))
            .to(FIRST.self().raft().toString())
            .build();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {certificate.keyManager()},
        new TrustManager[] {certificate.trustManager()},
        null);
    http = HttpClient.newBuilder().sslContext(context).build();
  }

  private static void openStreams() throws Exception {
    unfinishedChange = unfinishedChange();
    watch = watch(grpc);
    forwardedWatch = watch(forwarding());
    multiplexed = SessionServiceGrpc.newBlockingV2Stub(grpc).exchange();
    assertThat(multiplexedRead()).isEqualTo(Status.Code.OK);
    assertThat(get("/metrics").statusCode()).isEqualTo(200);
    cleanUp(forwarding());
    entries =
        RaftServerProtocolServiceGrpc.newStub(raft)
            .appendEntries(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendEntriesReplyProto reply) {
                    APPENDED.add(reply);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    APPENDED.add(failure);
                  }

                  @Override
                  public void onCompleted() {
                    APPENDED.add("completed");
                  }
                });
    assertThat(heartbeat()).isInstanceOf(AppendEntriesReplyProto.class);
  }

  @AfterAll
  static void stop() {
    disconnect();
    removed.close();
    leader.close();
    log.close();
  }

  private static void disconnect() {
    grpc.shutdownNow();
    raft.shutdownNow();
    http.shutdownNow();
    certificate.close();
  }

  @Test
  void refusesReadsBackupsAndChanges() {
    assertRefused(() ->
        ZoneServiceGrpc.newBlockingStub(grpc).listZones(ListZonesRequest.getDefaultInstance()));
    assertRefused(() ->
        BackupServiceGrpc.newBlockingStub(grpc)
            .saveBackup(SaveBackupRequest.getDefaultInstance())
            .next());
    assertRefused(() -> cleanUp(grpc));
  }

  @Test
  void endsOpenWatchesBeforeTheyShowAnotherChange() {
    new Planner(leader, "later.").importZone(address("secret.later.", "192.0.2.2"));

    assertRefused(() -> readToTheEnd(watch));
    assertAskedToRetry(() -> readToTheEnd(forwardedWatch));
  }

  @Test
  void refusesFurtherCallsOnAMultiplexedStream() throws Exception {
    assertThat(multiplexedRead()).isEqualTo(Status.Code.UNAUTHENTICATED);
  }

  @Test
  void refusesAChangeThatWasSentBeforeTheRemovalAndFinishedAfterIt() {
    unfinishedChange.halfClose();

    assertThat(LATE_CHANGE.join().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
  }

  @Test
  void aClientOfTheRemovedNodeIsSentToAnotherNode() {
    assertAskedToRetry(() -> cleanUp(forwarding()));
    assertThatThrownBy(() -> cleanUp(removed.channel()))
        .extracting(Failure::of)
        .isInstanceOf(Failure.Unavailable.class);
    assertThatThrownBy(() -> removed.zones().listZones(ListZonesRequest.getDefaultInstance()))
        .extracting(Failure::of)
        .isInstanceOf(Failure.Unavailable.class);

    try (HoldfastClient client =
        HoldfastClient.connect(
            Stream.of(removed, leader).map(it -> it.config().self().grpc().toString()).toList(),
            ClientOptions.DEFAULT
                .withDeadline(TestTimeouts.WAIT)
                .withCredentials(Credentials.of(CERTIFICATES.caller("ada"))))) {
      assertThat(client.plans().open("a test")).isPositive();
    }
  }

  @Test
  void refusesTheMetricsAndTheConsoleButNotTheProbes() throws Exception {
    HttpResponse<String> metrics = get("/metrics");
    HttpResponse<String> console = get("/console/session");

    assertThat(List.of(metrics.statusCode(), console.statusCode())).containsOnly(401);
    assertThat(List.of(metrics.body(), console.body())).allMatch(it -> it.contains(REASON));
    assertThat(get("/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void endsAnOpenStreamOfEntries() throws InterruptedException {
    assertThat(heartbeat()).asString().contains("UNAUTHENTICATED", REASON);
  }

  @Test
  void refusesSnapshotsAndVotesAtTheRaftPort() {
    assertRefusedAtRaftPort(RemovedNodeTest::fetchSnapshot);
    assertRefusedAtRaftPort(() -> vote("n2", false));
    assertRefusedAtRaftPort(() -> vote("n3", true));
    assertThat(leader.leads()).isTrue();
  }

  @Test
  void answersThePreVoteThatStopsTheRemovedNode() {
    assertThat(vote("n2", true).getShouldShutdown()).isTrue();
  }

  @Test
  void countsEachRefusalAndLogsFewOfThem() {
    for (int i = 0; i < 20; i++) {
      assertRefused(() -> cleanUp(grpc));
    }

    assertThat(leader.get("/metrics").body())
        .containsPattern("\nholdfast_removed_node_refusals_total ([2-9]\\d|\\d{3,})\\.");
    assertThat(log.lines())
        .hasSizeBetween(1, 10)
        .allMatch(line -> line.contains("from 127.0.0.1 with the certificate of node n2"));
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void theRemovedIdCannotStartAgainWithAnEmptyDirectory() {
    removed.close();

    assertThatThrownBy(
            () -> RunningNode.start(SECOND.with("data", "empty").load(CERTIFICATES.directory())))
        .hasMessageContaining("node 'n2' was removed from cluster 'test'");
  }

  /// After the snapshot, the node does not apply the removal again when it starts.
  @Test
  @Order(Order.DEFAULT + 2)
  void holdsAfterASnapshotAndARestartEvenWithoutTheMembersFile() throws Exception {
    Path data = FIRST.dataDirectory();
    Planner planner = new Planner(leader);
    for (int i = 0; i < 60; i++) {
      leader
          .plans()
          .abandonPlan(AbandonPlanRequest.newBuilder().setGeneration(planner.open()).build());
    }
    await().atMost(TestTimeouts.WAIT).until(() -> hasSnapshot(data));
    disconnect();
    leader.close();
    Files.delete(data.resolve("members"));

    leader = RunningNode.start(FIRST);
    connect();

    assertRefused(() -> cleanUp(grpc));
    assertRefusedAtRaftPort(RemovedNodeTest::fetchSnapshot);
  }

  private static boolean hasSnapshot(Path data) throws Exception {
    try (Stream<Path> files = Files.list(data.resolve("snapshots"))) {
      return files.anyMatch(file -> !file.toString().endsWith(".part"));
    }
  }

  private static void assertRefused(ThrowingCallable call) {
    assertFails(call, Failure.Unauthenticated.class);
  }

  private static void assertAskedToRetry(ThrowingCallable call) {
    assertFails(call, Failure.Unavailable.class);
  }

  private static void assertFails(ThrowingCallable call, Class<? extends Failure> kind) {
    assertThatThrownBy(call)
        .hasMessageContaining(REASON)
        .extracting(Failure::of)
        .isInstanceOf(kind);
  }

  private static void assertRefusedAtRaftPort(ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageContainingAll("UNAUTHENTICATED", REASON);
  }

  /// The connection of `n2`, with the metadata that it adds when it forwards a call of `ada`.
  private static Channel forwarding() {
    Metadata headers = new Metadata();
    headers.put(CallMetadata.CALLER, "ada");
    headers.put(CallMetadata.FORWARDED_BY, "n2");
    return ClientInterceptors.intercept(grpc, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void cleanUp(Channel channel) {
    CleanUpServiceGrpc.newBlockingStub(channel).cleanUp(CLEAN_UP);
  }

  private static ClientCall<CleanUpRequest, ?> unfinishedChange() {
    // gRPC would not flush the request of a unary call before its end.
    var call =
        grpc.newCall(
            CleanUpServiceGrpc.getCleanUpMethod().toBuilder()
                .setType(MethodType.CLIENT_STREAMING)
                .build(),
            CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            LATE_CHANGE.complete(status);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(CLEAN_UP);
    return call;
  }

  private static Iterator<WatchRecordSetsResponse> watch(Channel channel) {
    Iterator<WatchRecordSetsResponse> responses =
        RecordSetServiceGrpc.newBlockingStub(channel)
            .watchRecordSets(WatchRecordSetsRequest.newBuilder().setCurrentFirst(true).build());
    responses.next();
    return responses;
  }

  private static void readToTheEnd(Iterator<WatchRecordSetsResponse> responses) {
    responses.forEachRemaining(it -> assertThat(it.toString()).doesNotContain("later."));
  }

  private static Status.Code multiplexedRead() throws Exception {
    multiplexed.write(
        ExchangeRequest.newBuilder()
            .addCalls(
                CarriedCall.newBuilder()
                    .setMethod(ZoneServiceGrpc.getListZonesMethod().getFullMethodName())
                    .setRequest(ByteString.EMPTY))
            .build());
    return Status.fromCodeValue(multiplexed.read().getResults(0).getStatus().getCode()).getCode();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("https://" + FIRST.self().http() + path))
            .header("Holdfast-Console", "1")
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static RaftRpcRequestProto from(String node) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(RaftPeerId.valueOf(node).toByteString())
        .setReplyId(RaftPeerId.valueOf("n1").toByteString())
        .setRaftGroupId(
            RaftGroupIdProto.newBuilder()
                .setId(RaftGroupId.valueOf(RaftSettings.groupId("test")).toByteString()))
        .build();
  }

  /// Sends a heartbeat of term 0, which changes nothing, and returns the reply or the failure.
  private static Object heartbeat() throws InterruptedException {
    entries.onNext(AppendEntriesRequestProto.newBuilder().setServerRequest(from("n2")).build());
    return APPENDED.take();
  }

  private static RequestVoteReplyProto vote(String candidate, boolean isPreVote) {
    return RaftServerProtocolServiceGrpc.newBlockingStub(raft)
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(candidate))
                .setPreVote(isPreVote)
                .build());
  }

  private static void fetchSnapshot() {
    ClientCalls.blockingUnaryCall(
        raft,
        SnapshotService.FETCH,
        org.apache.ratis.thirdparty.io.grpc.CallOptions.DEFAULT,
        PieceRequest.newBuilder().setCluster("test").build());
  }
}
