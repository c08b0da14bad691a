package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.ReloadingTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: programs reach the API at its public path with a token, and other web sites do not.
///
/// The requests go over sockets, because Java's HTTP client sets neither `Host` nor a wrong length.
@Tag("thorough")
class JsonApiTest {

  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final int CONNECTIONS = 300;

  @RegisterExtension
  private static final OneNode PLAIN =
      new OneNode(file -> file.with("limits.connections", CONNECTIONS));

  @RegisterExtension private static final OneNode PROTECTED = new OneNode(CERTIFICATES::protect);

  private static final String OWN_HEADER = "Holdfast-Console: 1";
  private static final String OWN_HOST = "Host: 127.0.0.1";
  private static final String OTHER_HOST = "Host: dns.example";
  private static final String PUT = "RecordSetService/PutRecordSets";
  private static final String WATCH = "RecordSetService/WatchRecordSets";
  private static final String AUDIT = "AuditService/StreamAudit";

  @BeforeAll
  static void enableAccess() {
    for (OneNode node : List.of(PLAIN, PROTECTED)) {
      node.planner().importZone();
      grant(node, "root", Role.ADMIN);
      // Without TLS, a request from this machine may choose its name, and this is the default.
      grant(node, "anonymous", Role.READER);
      change(node, new Command.EnableAccess());
    }
  }

  private static void change(OneNode node, Command command) {
    node.replica().submit(Request.of("root", command)).join();
  }

  private static void grant(OneNode node, String principal, Role role) {
    change(node, new Command.GrantRole(new Grant(new Principal(principal), role, Scope.STORE)));
  }

  /// A new token of the principal that is named like `role`.
  private static BearerToken token(OneNode node, Role role) {
    BearerToken token = BearerToken.fresh(UUID.randomUUID().toString());
    grant(node, role.toString(), role);
    change(
        node,
        new Command.AddToken(
            token.id(),
            new Principal(role.toString()),
            Digest.of(token.secretDigest()),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    return token;
  }

  private static String bearer(BearerToken token) {
    return "Authorization: Bearer " + token.text();
  }

  private static String record(String name) {
    return """
    {"record_sets": [{"name": "%s", "type": "A", "ttl_seconds": 60, "values": ["192.0.2.1"]}]}\
    """
        .formatted(name);
  }

  /// One connection. Each character of a request stands for one byte.
  private static final class Connection implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader input;

    Connection(OneNode node, SocketFactory sockets) throws IOException {
      socket = sockets.createSocket("127.0.0.1", node.config().self().http().port());
      socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      input =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    }

    Connection() throws IOException {
      this(PLAIN, SocketFactory.getDefault());
    }

    Connection send(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
      return this;
    }

    Connection post(String call, String body, String... headers) throws IOException {
      return send(head(call, body.length(), headers) + body);
    }

    /// The status and, unless it is a stream, the body of the next response.
    String response() throws IOException {
      String status = lineWith("HTTP/1.1 ").split(" ", -1)[1];
      int length = 0;
      for (String line = input.readLine(); !line.isEmpty(); line = input.readLine()) {
        length =
            line.startsWith("content-length: ") ? Integer.parseInt(line.substring(16)) : length;
      }
      StringBuilder body = new StringBuilder();
      while (body.length() < length) {
        body.append((char) input.read());
      }
      return status + " " + body;
    }

    String lineWith(String text) {
      return input.lines().filter(line -> line.contains(text)).findFirst().orElse("the end");
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private static String head(String call, long length, String... headers) {
    return "POST /holdfast.v1.%s HTTP/1.1\r\nContent-Length: %d\r\n%s\r\n\r\n"
        .formatted(call, length, String.join("\r\n", headers));
  }

  private static String post(String call, String body, String... headers) throws IOException {
    try (Connection connection = new Connection()) {
      return connection.post(call, body, headers).response();
    }
  }

  private static long revision() {
    return PLAIN.replica().applied().state().revision();
  }

  @Test
  void onlyAValidTokenWaivesTheHeaderAndTheCheckOfHost() throws IOException {
    String call = "ZoneService/ListZones";
    BearerToken token = token(PLAIN, Role.READER);
    String wrong = bearer(BearerToken.fresh(token.id()));

    assertThat(post(call, "", OTHER_HOST, bearer(token))).startsWith("200").contains("example.");
    assertThat(post(call, "", OTHER_HOST, "authorization: bearer " + token.text()))
        .startsWith("200");
    assertThat(post(call, "", OWN_HOST, OWN_HEADER)).startsWith("200");

    assertThat(post(call, "", OWN_HOST)).startsWith("401").contains("has no token");
    assertThat(post(call, "", OTHER_HOST, OWN_HEADER)).startsWith("400").contains("header Host");
    assertThat(post(call, "", OWN_HOST, "Cookie: holdfast-token=" + token.text()))
        .startsWith("401");
    assertThat(post(call, "", OWN_HOST, wrong)).startsWith("401");
    assertThat(post(call, "", OWN_HOST, OWN_HEADER, wrong)).startsWith("401");
    assertThat(post(call, "", OWN_HOST, "Authorization: Basic YTpi")).startsWith("401");
  }

  @Test
  void aTokenAloneIdentifiesItsClient() throws IOException, GeneralSecurityException {
    String reader = bearer(token(PROTECTED, Role.READER));
    String record = record("mine.example.");
    try (ReloadingTls tls = ReloadingTls.open(CERTIFICATES.caller("root"))) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.trustManager()}, null);
      try (Connection admin = new Connection(PROTECTED, context.getSocketFactory())) {
        assertThat(admin.post(PUT, record, OWN_HOST).response()).startsWith("401");
        assertThat(admin.post(PUT, record, OWN_HOST, reader).response())
            .startsWith("403")
            .contains("reader needs the role writer");
        assertThat(admin.post(PUT, record, OWN_HOST, OWN_HEADER, reader).response())
            .startsWith("403");
        assertThat(admin.post(PUT, record, OWN_HOST, OWN_HEADER).response()).startsWith("200");
      }
    }
    assertThat(post(PUT, record, bearer(token(PLAIN, Role.READER)), "holdfast-caller: root"))
        .startsWith("403");
  }

  static Stream<Arguments> badBodies() {
    String good = record("bad.example.");
    return Stream.of(
        Arguments.of(good.substring(0, 40), "400", "ends too early, at line 1 column 41"),
        Arguments.of(good + good, "400", "is not valid JSON at line 1 column"),
        Arguments.of(good.replace('"', '\''), "400", "is not valid JSON at line 1 column"),
        Arguments.of(good.replace("\"type\"", "\"name\""), "400", "twice at line 1 column"),
        Arguments.of(good.replace("bad", "b\u00e4d"), "400", "is not UTF-8 at byte 29"),
        Arguments.of(good.replace("bad", "\\ud800"), "400", "surrogate"),
        Arguments.of(good.replace("ttl_seconds", "ttl"), "400", "Cannot find field: ttl"),
        Arguments.of(good.replace("60", "1e999999999"), "400", "is not valid JSON for"),
        Arguments.of(good.replace("60", "\"1e-99999999\""), "400", "is not valid JSON for"),
        Arguments.of(good.replace("60", "\"" + "9".repeat(1 << 20) + "\""), "400", "JSON for"),
        Arguments.of(good.replace("192.0.2.1", "192.0.2"), "400", "record_sets[0].values[0]"),
        Arguments.of("[]", "400", "is not valid JSON for"),
        Arguments.of("[".repeat(100_000), "400", "nested more than 32 levels"),
        Arguments.of("{\"record_sets\": [" + "{},".repeat(600_000) + "{}]}", "413", "JSON values"),
        Arguments.of(good.replace("bad", "b".repeat(1 << 20)), "413", "request size"),
        Arguments.of(good + " ".repeat(2 << 20), "413", "2097152 bytes"));
  }

  @ParameterizedTest(name = "{1} {2}")
  @MethodSource("badBodies")
  void aBadBodyChangesNothingAndLeavesItsConnectionUsable(String body, String status, String cause)
      throws IOException {
    String writer = bearer(token(PLAIN, Role.WRITER));
    long before = revision();

    try (Connection connection = new Connection()) {
      assertThat(connection.post(PUT, body, writer).response())
          .hasSizeLessThan(2_000)
          .startsWith(status)
          .contains(cause);
      assertThat(revision()).isEqualTo(before);
      assertThat(connection.post("ZoneService/ListZones", "{}", writer).response())
          .startsWith("200");
    }
  }

  @Test
  void aHugeBodyIsRefusedBeforeItArrives() throws IOException {
    try (Connection connection = new Connection()) {
      connection.send(head(PUT, 10_000_000_000L, bearer(token(PLAIN, Role.WRITER))));

      assertThat(connection.response()).startsWith("413").contains("10000000000 bytes");
    }
  }

  @Test
  void acceptsAByteOrderMarkAndRefusesOtherMethodsAndUnknownCalls() throws IOException {
    String writer = bearer(token(PLAIN, Role.WRITER));

    assertThat(post(PUT, "\u00ef\u00bb\u00bf" + record("bom.example.") + "\r\n", writer))
        .startsWith("200");
    assertThat(post("Nothing/AtAll", "{}", writer)).startsWith("404");
    assertThat(post("PlanService/StageRecordSets", "{}", writer)).contains("only gRPC");
    assertThat(PLAIN.node().get("/holdfast.v1.ZoneService/ListZones").statusCode()).isEqualTo(405);
  }

  @Test
  void aWatchOutlastsTheConsolesLimitAndEndsWithItsToken() throws IOException {
    BearerToken token = token(PLAIN, Role.WRITER);
    try (Connection watch = new Connection()) {
      watch.post(WATCH, "{\"selection\": {\"under\": \"late.example.\"}}", bearer(token));
      assertThat(watch.response()).startsWith("200");
      long end = System.nanoTime() + Duration.ofSeconds(21).toNanos();
      while (System.nanoTime() < end) {
        assertThat(watch.lineWith("result")).startsWith("{\"result\":{\"revision\"");
      }

      post(PUT, record("late.example."), bearer(token));
      assertThat(watch.lineWith("late.example.")).contains("192.0.2.1");

      change(PLAIN, new Command.RevokeToken(token.id()));
      post(PUT, record("too.late.example."), bearer(token(PLAIN, Role.WRITER)));
      assertThat(watch.lineWith("expired")).startsWith("{\"error\":{\"code\":16");
    }
  }

  /// One client may have 128 connections of the HTTP port, and 150 of `limits.connections`. The
  /// audit log sends no bookmarks, so the node sees only the closed connection.
  @Test
  void streamsCountAgainstTheLimitOfGrpcUntilTheirClientLeaves() throws IOException {
    String reader = bearer(token(PLAIN, Role.READER));
    String follow = "{\"follow\": true}";
    List<Connection> open = new ArrayList<>();
    try {
      String response;
      do {
        open.add(new Connection());
        response = open.getLast().post(AUDIT, follow, reader).response();
      } while (response.startsWith("200"));

      assertThat(response).startsWith("429").contains("limits.connections");
      assertThat(open).hasSizeBetween(140, CONNECTIONS / 2 + 1);
      assertThat(PLAIN.node().get("/livez").statusCode()).isEqualTo(200);
    } finally {
      for (Connection connection : open) {
        connection.close();
      }
    }
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(PLAIN.node().currentMetrics())
                .containsPattern("holdfast_grpc_open_streams\\{[^}]*lane=\"reads\"[^}]*} 0.0"));
    assertThat(post(AUDIT, follow, reader)).startsWith("200");
  }
}
