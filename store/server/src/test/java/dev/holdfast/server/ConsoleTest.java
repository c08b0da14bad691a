package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the console calls the API as its caller, and no other site can do so.
@Tag("thorough")
class ConsoleTest {

  private static final String CALL = "/api/holdfast.v1.ZoneService/ListZones";

  private static final String FREEZE = "{\"header\": {\"reason\": \"x\"}, \"store\": true}";

  private static final String SOA = "@ 60 SOA ns.invalid. hostmaster 1 3600 600 604800 60\n";

  private static final TestCertificates CERTIFICATES = TestCertificates.create();

  @RegisterExtension private final OneNode one = new OneNode(CERTIFICATES::protect);

  private final BearerToken token = BearerToken.fresh("laptop");
  private ConsoleClient browser;

  @BeforeEach
  void open() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
    access()
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId(token.id())
                .setPrincipal("ada")
                .setSecretSha256(ByteString.copyFrom(token.secretDigest()))
                .setExpiresIn(Duration.newBuilder().setSeconds(3600))
                .build());
    browser = ConsoleClient.of(one.node(), CERTIFICATES.nobody());
  }

  private AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(one.node().channel());
  }

  @AfterEach
  void close() {
    browser.close();
  }

  private String signIn() {
    HttpResponse<String> response =
        browser.send("POST", "/session", token.text(), "Holdfast-Console", "1");
    assertThat(response.statusCode()).isEqualTo(200);
    return response.headers().firstValue("Set-Cookie").orElseThrow();
  }

  private HttpResponse<String> signedIn(String path, String json) {
    String cookie = signIn().replaceFirst(";.*", "");
    return browser.send("POST", path, json, "Holdfast-Console", "1", "Cookie", cookie);
  }

  @Test
  void servesPageWithStrictPolicy() {
    HttpResponse<String> page = browser.send("GET", "", "");

    assertThat(page.body()).contains("/console/main.js");
    assertThat(page.headers().firstValue("Content-Security-Policy"))
        .hasValueSatisfying(policy ->
            assertThat(policy)
                .startsWith("default-src 'none'; script-src 'self'; style-src 'self'")
                .doesNotContain("unsafe"));
    assertThat(browser.send("GET", "/preact.js", "").body()).contains("export{");
    assertThat(browser.send("GET", "/../Node.class", "").statusCode()).isEqualTo(404);
  }

  @Test
  void keepsTokenWhereScriptsAndOtherSitesCannotUseIt() {
    assertThat(signIn())
        .startsWith("holdfast-token=")
        .endsWith("; Path=/console; HttpOnly; SameSite=Strict; Secure");
    assertThat(signedIn(CALL, "{}").body()).contains("\"name\":\"example.\"");
  }

  @Test
  void refusesCallersWithoutIdentity() {
    assertThat(browser.call("ZoneService/ListZones", "{}").statusCode()).isEqualTo(401);
    assertThat(browser.send("POST", "/session", "holdfast_x.y", "Holdfast-Console", "1"))
        .returns(401, HttpResponse::statusCode);
  }

  @Test
  void refusesRequestsWithoutTheHeaderOfThePage() {
    String cookie = signIn().replaceFirst(";.*", "");

    assertThat(browser.send("POST", CALL, "{}", "Cookie", cookie))
        .returns(400, HttpResponse::statusCode)
        .extracting(HttpResponse::body)
        .asString()
        .contains("header Holdfast-Console: is missing");
  }

  @Test
  void recordsTheCallerOfAChangeAndReturnsTheRuleOfARefusal() {
    String put =
        """
        {"header": {"reason": "more"}, "recordSets":
          [{"name": "%s", "type": "A", "ttlSeconds": 60, "values": ["192.0.2.7"]}]}\
        """;
    String method = "/api/holdfast.v1.RecordSetService/PutRecordSets";

    assertThat(signedIn(method, put.formatted("new.example.")).body()).contains("generation");
    assertThat(signedIn("/api/holdfast.v1.AuditService/StreamAudit", "{}").body())
        .contains("\"caller\":\"ada\",\"reason\":\"more\",\"command\":\"PutRecordSets\"");
    assertThat(signedIn(method, put.formatted("elsewhere.")))
        .returns(409, HttpResponse::statusCode)
        .extracting(HttpResponse::body)
        .asString()
        .contains("\"rule\":\"no-such-zone\"");
  }

  @Test
  void offersChangesOnlyToCallersWithTheRole() {
    assertThat(session()).contains("\"caller\":\"ada\"", "\"mayChange\":true");
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    grant("ada", AccessRole.ACCESS_ROLE_READER);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());

    assertThat(session()).contains("\"mayChange\":false");
    assertThat(signedIn(CALL, "{}").statusCode()).isEqualTo(200);
    assertThat(signedIn("/api/holdfast.v1.FreezeService/Freeze", FREEZE).statusCode())
        .isEqualTo(403);
  }

  private String session() {
    String cookie = signIn().replaceFirst(";.*", "");
    return browser.send("GET", "/session", "", "Holdfast-Console", "1", "Cookie", cookie).body();
  }

  private void grant(String principal, AccessRole role) {
    access()
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setPrincipal(principal)
                .setRole(role)
                .setScope(AccessScope.newBuilder().setStore(true))
                .build());
  }

  @Test
  void streamsOneMessageOnEachLine() {
    String audit = signedIn("/api/holdfast.v1.AuditService/StreamAudit", "{}").body();

    assertThat(audit.lines()).allMatch(line -> line.startsWith("{\"result\":{"));
    assertThat(audit).contains("\"command\":\"ImportZone\"");
  }

  private HttpResponse<String> upload(String text) {
    String file = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    return signedIn(
        "/forms/zone-file", "{\"zone\": \"example\", \"file\": \"%s\"}".formatted(file));
  }

  @Test
  void anUploadTakesItsZoneFromTheNameOfTheFileAndSendsOnlyTheNamesThatChange() {
    String text = SOA + "@ 60 NS ns1\n@ 60 NS ns2\napi 60 A 192.0.2.1\nnew 60 A 192.0.2.9\n";
    String file = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));

    String form = "{\"fileName\": \"example.zone\", \"file\": \"%s\"}".formatted(file);

    assertThat(signedIn("/forms/zone-file", form).body())
        .contains("\"endpoints\":[{\"name\":\"new.example.\"")
        .doesNotContain("api.example.");
  }

  @Test
  void anUploadCanNeitherReadFilesNorFillTheHeap() {
    assertThat(upload(SOA + "$INCLUDE other.zone\n").body())
        .contains("\"line\":2", "$INCLUDE works only in a file");
    assertThat(upload(SOA + "$GENERATE 1-900000 h$ 60 TXT " + "k".repeat(250) + "\n").body())
        .contains("\"line\":2", "that an upload may have");
    assertThat(upload(SOA + ";".repeat(1 << 20)).body()).contains("does not fit into one request");
  }

  @Test
  void formsAndExportsNeedTheirRoles() {
    String export = "{\"name\": \"example\"}";
    assertThat(browser.send("POST", "/forms/types", "{}", "Holdfast-Console", "1"))
        .returns(401, HttpResponse::statusCode);
    assertThat(browser.send("POST", "/export", export, "Holdfast-Console", "1"))
        .returns(401, HttpResponse::statusCode);
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    assertThat(signedIn("/forms/types", "{}").statusCode()).isEqualTo(403);
    assertThat(signedIn("/export", export).statusCode()).isEqualTo(403);

    grant("ada", AccessRole.ACCESS_ROLE_READER);

    assertThat(signedIn("/export", export).body()).contains("IN A 192.0.2.1");
    assertThat(upload(SOA).statusCode()).isEqualTo(403);
  }

  @Test
  void refusesMalformedJson() {
    assertThat(signedIn(CALL, "{\"page\": 7}").statusCode()).isEqualTo(400);
    assertThat(signedIn("/api/holdfast.v1.Nothing/AtAll", "{}").statusCode()).isEqualTo(404);
  }
}
