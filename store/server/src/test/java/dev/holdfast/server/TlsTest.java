package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.ReloadingTls;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.tls.UnusableTlsException;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Goal: only clients and nodes with a valid certificate reach a protected node, and its
/// certificates can be replaced while it runs. On real clusters, over real sockets.
@Tag("thorough")
class TlsTest {

  private static final String HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final byte[] NO_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final TestCertificates OTHER_AUTHORITY = TestCertificates.create();
  private static TestCluster nodes;

  @BeforeAll
  static void start() {
    nodes = TestCluster.startThree(CERTIFICATES::protect);
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static int raftPort() {
    return nodes.leader().config().self().raft().port();
  }

  private static StatusResponse status(RunningNode node, ChannelCredentials credentials) {
    ManagedChannel channel =
        Grpc.newChannelBuilder(node.config().self().grpc().toString(), credentials).build();
    try {
      return ClusterServiceGrpc.newBlockingStub(channel)
          .withDeadlineAfter(TestTimeouts.WAIT)
          .status(StatusRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  private static ChannelCredentials credentials(TlsFiles files) {
    try (ReloadingTls own = ReloadingTls.open(files)) {
      TlsChannelCredentials.Builder builder =
          TlsChannelCredentials.newBuilder().trustManager(own.trustManager());
      return own.hasOwn() ? builder.keyManager(own.keyManager()).build() : builder.build();
    }
  }

  /// Credentials of any certificate and key, without a check.
  private static ChannelCredentials uncheckedCredentials(TlsFiles files) throws IOException {
    return TlsChannelCredentials.newBuilder()
        .trustManager(files.ca().toFile())
        .keyManager(
            files.own().orElseThrow().certificate().toFile(),
            files.own().orElseThrow().key().toFile())
        .build();
  }

  private static void assertNotReached(RunningNode node, ChannelCredentials credentials) {
    assertThatThrownBy(() -> status(node, credentials))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            refused ->
                assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
  }

  @Test
  void replicatesAndForwardsCallsOverTls() {
    new Planner(nodes.follower()).importZone(address("api.example.", "192.0.2.1"));

    for (RunningNode node : nodes.all()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.dig().values("api.example.", "A").contains("192.0.2.1"));
      assertThat(node.get("/readyz").body()).isEqualTo("ready\n");
    }
  }

  @Test
  void noPortAnswersInPlaintext() throws IOException {
    assertNotReached(nodes.leader(), InsecureChannelCredentials.create());
    for (int port : new int[] {raftPort(), nodes.leader().config().self().http().port()}) {
      try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
        plain.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
        plain
            .getOutputStream()
            .write("GET /livez HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        String answer = new String(readAll(plain.getInputStream()), StandardCharsets.ISO_8859_1);
        assertThat(answer).doesNotContain("HTTP");
      }
    }
  }

  @Test
  void aMetricShowsTheEndOfTheCertificate() {
    long end =
        nodes
            .leader()
            .get("/metrics")
            .body()
            .lines()
            .filter(line -> line.startsWith("holdfast_certificate_end_timestamp_seconds "))
            .mapToLong(line -> (long) Double.parseDouble(line.split(" ")[1]))
            .findFirst()
            .orElseThrow();

    assertThat(Instant.ofEpochSecond(end))
        .isBetween(Instant.now(), Instant.now().plus(Duration.ofDays(1)));
  }

  private static byte[] readAll(InputStream in) {
    try {
      return in.readNBytes(256);
    } catch (IOException closed) {
      return new byte[0];
    }
  }

  @Test
  void refusesForeignAndExpiredCertificates() throws IOException {
    TlsFiles foreign = OTHER_AUTHORITY.caller("ada");
    TlsFiles mixed = new TlsFiles(CERTIFICATES.nobody().ca(), foreign.own());
    TlsFiles expired = CERTIFICATES.expired("late");

    assertNotReached(nodes.leader(), uncheckedCredentials(mixed));
    assertNotReached(nodes.leader(), uncheckedCredentials(expired));
    assertThat(status(nodes.leader(), credentials(CERTIFICATES.caller("ada"))).getNodeId())
        .isEqualTo(nodes.leader().id());
  }

  @Test
  void aClientRefusesNodesOfAnotherAuthority() {
    assertNotReached(nodes.leader(), credentials(OTHER_AUTHORITY.nobody()));
  }

  /// The message of a change by the Java client, which must fail long before its deadline.
  private static String failureMessage(Credentials credentials) {
    ClientOptions options =
        ClientOptions.DEFAULT
            .withCredentials(credentials)
            .withDeadline(Duration.ofMinutes(5))
            .withTryTimeout(Duration.ofMinutes(1));
    List<String> addresses =
        nodes.all().stream().map(node -> node.config().self().grpc().toString()).toList();
    try (HoldfastClient client = HoldfastClient.connect(addresses, options)) {
      return catchThrowableOfType(
              UnreachableException.class, () -> client.cleanUp(CleanUpRequest.getDefaultInstance()))
          .getMessage();
    }
  }

  @Test
  @Timeout(60)
  void aClientWithoutTlsReportsThatTheNodeRequiresIt() {
    assertThat(failureMessage(Credentials.NONE)).contains("the node accepts only TLS connections");
  }

  @Test
  @Timeout(60)
  void aClientReportsAnUntrustedNodeCertificate() {
    assertThat(failureMessage(Credentials.of(OTHER_AUTHORITY.caller("planner"))))
        .contains("not signed by a CA that this client trusts")
        .doesNotContain("Channel Pipeline");
  }

  @Test
  void theRaftPortAcceptsOnlyCertificatesOfThisClustersNodes() throws Exception {
    assertThat(reachesHttp2(CERTIFICATES.node("test", "n9"))).isTrue();

    assertThat(reachesHttp2(CERTIFICATES.caller("planner"))).isFalse();
    assertThat(reachesHttp2(CERTIFICATES.caller("n1"))).isFalse();
    assertThat(reachesHttp2(CERTIFICATES.node("other", "n1"))).isFalse();
    assertThat(reachesHttp2(CERTIFICATES.nobody())).isFalse();
  }

  /// Whether a client with this certificate gets as far as HTTP/2 on the port between nodes.
  private static boolean reachesHttp2(TlsFiles files) throws Exception {
    try (ReloadingTls own = ReloadingTls.open(files)) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          own.hasOwn() ? new KeyManager[] {own.keyManager()} : null,
          new TrustManager[] {own.trustManager()},
          null);
      try (SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", raftPort())) {
        socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.getOutputStream().write(HTTP2.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().write(NO_SETTINGS);
        return socket.getInputStream().read() >= 0;
      } catch (SSLException refused) {
        return false;
      } catch (IOException closed) {
        return false;
      }
    }
  }

  @Test
  void aNodeRefusesTheCertificateOfAnotherNode() {
    var config = TestNodeFile.single().withTls(CERTIFICATES.node("test", "n7")).load();

    assertThatThrownBy(() -> NodeTls.of(config))
        .isInstanceOf(UnusableTlsException.class)
        .hasMessageContaining("is not for node n1 of cluster test")
        .hasMessageContaining("holdfast://test/node/n1");
  }

  @Test
  void reloadsReplacedCertificatesAndRefusesTheOldAuthority() {
    TestCertificates before = TestCertificates.create();
    TestCertificates after = TestCertificates.create();
    after.node("test", "n1");
    var config = before.protect(TestNodeFile.single()).load();
    ChannelCredentials old = credentials(before.caller("ada"));
    ChannelCredentials renewed = credentials(after.caller("ada"));
    try (RunningNode node = RunningNode.start(config, chosen -> new MemoryReplica(chosen.node()))) {
      assertThat(status(node, old).getNodeId()).isEqualTo("n1");
      assertNotReached(node, renewed);

      before.replaceBy(after, "test-n1", "test-n1");
      before.replaceBy(after, "ca", "ca");

      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() -> status(node, renewed).getNodeId().equals("n1"));
      assertNotReached(node, old);
    }
  }

  /// The author of a plan is the name in the certificate that the client used.
  @Test
  void aClientUsesARenewedCertificateForFurtherCalls() {
    CERTIFICATES.caller("renewed");
    TlsFiles files = CERTIFICATES.caller("first");
    List<String> addresses = List.of(nodes.leader().config().self().grpc().toString());
    ClientOptions options = ClientOptions.DEFAULT.withCredentials(Credentials.of(files));
    try (HoldfastClient client = HoldfastClient.connect(addresses, options)) {
      assertThat(authorOfPlan(client)).isEqualTo("first");
      CERTIFICATES.replaceBy(CERTIFICATES, "first", "renewed");
      await().atMost(Duration.ofMinutes(1)).until(() -> authorOfPlan(client).equals("renewed"));
    }
  }

  private static String authorOfPlan(HoldfastClient client) {
    long generation = client.plans().open("a test");
    String author = client.plans().find(generation).orElseThrow().getAuthor();
    client.plans().abandon(generation, "a test");
    return author;
  }

  @Test
  void aNodeWhoseCertificateHasExpiredStillAnswersDns() {
    TestCertificates own = TestCertificates.create();
    var config = own.protect(TestNodeFile.single()).load(own.directory());
    try (RunningNode node = RunningNode.start(config)) {
      node.standForElection();
      await().atMost(Duration.ofMinutes(1)).until(() -> node.get("/readyz").statusCode() == 200);
      new Planner(node).importZone(address("api.example.", "192.0.2.1"));
    }
    own.expireNode("test", "n1");
    try (RunningNode node = RunningNode.start(config)) {
      node.standForElection();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.dig().values("api.example.", "A").contains("192.0.2.1"));
      assertNotReached(node, credentials(own.caller("ada")));
    }
  }
}
