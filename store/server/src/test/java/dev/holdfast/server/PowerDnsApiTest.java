package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.PowerDnsClient.delete;
import static dev.holdfast.server.PowerDnsClient.objects;
import static dev.holdfast.server.PowerDnsClient.replace;
import static dev.holdfast.server.PowerDnsClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.PowerDnsClient.Reply;
import dev.holdfast.server.powerdns.PowerDnsApi;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningServiceGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the PowerDNS API has the roles, guards and limits of every other door, and refuses by name
/// what it does not support. `PowerDnsComparisonIT` compares its ordinary results with PowerDNS's.
class PowerDnsApiTest {

  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file -> file.withSecret().with("powerdns_api.enabled", true));

  private static PowerDnsClient admin;

  private String zone;
  private String www;

  @BeforeAll
  static void enableAccessControl() {
    admin = client("tester", AccessRole.ACCESS_ROLE_ADMIN, AccessScope.newBuilder().setStore(true));
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
  }

  @BeforeEach
  void createZone() {
    Planner planner = ONE.plannerOfNewZone();
    zone = planner.zone();
    www = planner.name("www");
    planner.importZone(address(www, "192.0.2.1"));
  }

  private static AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(ONE.node().channel());
  }

  private static PowerDnsClient client(
      String principal, AccessRole role, AccessScope.Builder scope) {
    access()
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .setPrincipal(principal)
                .setRole(role)
                .setScope(scope)
                .build());
    return PowerDnsClient.of(ONE.node(), principal);
  }

  private PowerDnsClient client(AccessRole role) {
    return client(
        role.getNumber() + "-" + zone.split("\\.")[0] + "-robot",
        role,
        AccessScope.newBuilder().setZone(zone));
  }

  private static State state() {
    return ONE.replica().applied().state();
  }

  @Test
  void theApiIsOffUnlessTheNodeEnablesIt() {
    assertThat(TestCluster.shared().leader().get("/api/v1/servers").statusCode()).isEqualTo(404);
  }

  @Test
  void aRequestNeedsAValidToken() {
    assertThat(new PowerDnsClient(admin.address(), "").get("zones").error())
        .startsWith("401 The request has no token");
    assertThat(new PowerDnsClient(admin.address(), "guess").get("/api").error())
        .isEqualTo("401 The token is unknown or has expired");
  }

  @Test
  void aPatchIsOneChangeByTheTokensPrincipal() {
    long before = state().revision();

    Reply reply =
        client(AccessRole.ACCESS_ROLE_WRITER)
            .patch(
                zone, replace(www, "A", 30, "192.0.2.2"), replace("t." + zone, "TXT", 30, "\"x\""));

    assertThat(reply).isEqualTo(new Reply(204, ""));
    assertThat(
            ONE.node()
                .recordSets()
                .getRecordSets(
                    GetRecordSetsRequest.newBuilder().addNames(www).addNames("t." + zone).build())
                .getEndpointsList())
        .allMatch(it -> it.getAuthor().endsWith("robot") && it.getReason().equals("PowerDNS API"))
        .extracting(LiveEndpoint::getRevision)
        .containsExactly(state().revision(), state().revision())
        .allMatch(revision -> revision > before);
  }

  @Test
  void aTokenForOneZoneSeesNoOtherZonesName() {
    new Planner(ONE.node(), "secret." + zone)
        .importZone(address("www.secret." + zone, "192.0.2.1"));
    new Planner(ONE.node(), "hidden.example.")
        .importZone(address("hidden2.hidden.example.", "192.0.2.1"));
    PowerDnsClient writer = client(AccessRole.ACCESS_ROLE_WRITER);

    assertThat(objects(writer.get("zones").json()).map(it -> text(it, "name")))
        .containsExactly(zone);
    assertThat(writer.get("zones?zone=hidden.example.").body()).isEqualTo("[]\n");
    assertThat(writer.get("search-data?q=*&max=1000").body())
        .contains(www)
        .doesNotContain("hidden", "secret");
    for (String request :
        List.of(
            "GET ", "GET /export", "GET /cryptokeys", "PUT /notify", "PUT ", "DELETE ", "PATCH ")) {
      String[] parts = request.split(" ", 2);
      List<String> errors = new ArrayList<>();
      for (String other : List.of("hidden.example.", "absent.example.")) {
        String body = PowerDnsClient.patchOf(List.of(delete("www." + other, "A")));
        String error = writer.send(parts[0], "zones/" + other + parts[1], body).error();
        errors.add(error.replace(other, "ZONE"));
      }
      assertThat(errors.getFirst()).as(request).startsWith("403 ").isEqualTo(errors.getLast());
    }
  }

  @Test
  void theDenialOfAPatchDoesNotTellWhereOneZoneLiesWithinAnother() {
    String inner = "secret." + zone;
    new Planner(ONE.node(), inner).importZone();
    PowerDnsClient stranger =
        client(
            "stranger", AccessRole.ACCESS_ROLE_WRITER, AccessScope.newBuilder().setZone("other."));
    PowerDnsClient insider =
        client("insider", AccessRole.ACCESS_ROLE_WRITER, AccessScope.newBuilder().setZone(inner));

    assertThat(stranger.patch(zone, delete("a." + inner, "A")).error().replace("secret", "absent"))
        .startsWith("403 ")
        .isEqualTo(stranger.patch(zone, delete("a.absent." + zone, "A")).error());
    assertThat(insider.patch(zone, delete("a." + inner, "A")).error())
        .startsWith("403 insider needs the role reader over zone " + zone);
    assertThat(insider.patch("=2E", delete("a." + inner, "A")).error())
        .startsWith("403 insider needs the role reader over zone .");
  }

  @Test
  void aReaderCannotPatchAndAWriterCannotChangeZones() {
    PowerDnsClient writer = client(AccessRole.ACCESS_ROLE_WRITER);

    assertThat(
            client(AccessRole.ACCESS_ROLE_READER)
                .patch(zone, replace(www, "A", 60, "192.0.2.1"))
                .error())
        .startsWith("403 ")
        .contains("needs the role writer");
    assertThat(writer.send("DELETE", "zones/" + zone, "").error()).startsWith("403 ");
    assertThat(
            writer
                .send(
                    "POST",
                    "zones",
                    "{\"name\": \"new.%s\", \"nameservers\": [\"ns.test.\"]}".formatted(zone))
                .error())
        .startsWith("403 ");
    assertThat(writer.send("PUT", "zones/" + zone + "/notify", "").error())
        .startsWith("200 ")
        .contains("after each change");
    assertThat(admin.send("PUT", "zones/" + zone + "/notify", "").error())
        .startsWith("200 ")
        .contains("0 of 0 secondaries");
  }

  @Test
  void aWriterForASuffixPatchesOnlyThere() {
    PowerDnsClient apps =
        client(
            "apps",
            AccessRole.ACCESS_ROLE_WRITER,
            AccessScope.newBuilder().setSuffix("apps." + zone));

    assertThat(apps.patch(zone, replace("a.apps." + zone, "A", 60, "192.0.2.9")).status())
        .isEqualTo(204);
    assertThat(apps.patch(zone, replace(www, "A", 60, "192.0.2.9")).status()).isEqualTo(403);
    assertThat(apps.get("zones/" + zone).status()).isEqualTo(403);
  }

  @Test
  void aGuardRefusesTheWholePatchAndOnlyAnOperatorUsesAnOverride() {
    JsonObject[] patch = {replace("new." + zone, "A", 60, "192.0.2.2"), delete(www, "A")};
    List<String> before = admin.records(zone);

    assertThat(admin.patch(zone, patch).error())
        .startsWith("422 %s would have no address left".formatted(www))
        .contains("holdfast override grant");
    TestRequests.grant(ONE.node(), "never-empty", www);
    assertThat(client(AccessRole.ACCESS_ROLE_WRITER).patch(zone, patch).error())
        .startsWith("422 ")
        .contains("holdfast retire allow");
    assertThat(admin.records(zone)).isEqualTo(before);

    assertThat(admin.patch(zone, patch).status()).isEqualTo(204);
    assertThat(admin.records(zone + "?rrset_name=" + www)).isEmpty();
  }

  @Test
  void aZoneWithRecordsIsDeletedOnlyWithAnOverride() {
    assertThat(admin.send("DELETE", "zones/" + zone, "").error())
        .startsWith("422 ")
        .contains("holdfast override grant --rule zone-not-empty");

    TestRequests.grant(ONE.node(), "zone-not-empty", zone);

    assertThat(admin.send("DELETE", "zones/" + zone, "").status()).isEqualTo(204);
    assertThat(admin.get("zones/" + zone).status()).isEqualTo(404);
  }

  @Test
  void aPatchOfTheOuterZoneLeavesTheInnerZoneAlone() {
    String inner = "inner." + zone;
    new Planner(ONE.node(), inner).importZone();
    List<String> before = admin.records(inner);

    assertThat(admin.patch(zone, replace(inner, "NS", 60, "ns9.test.")).error()).isEqualTo("204 ");

    assertThat(admin.records(inner)).isEqualTo(before);
    assertThat(admin.records(zone)).contains(inner + " 60 NS ns9.test.");
  }

  /// Each row has the fields of a second entry in the PATCH, after a valid one.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'type': 'LUA' | rrsets[1].type: LUA is not supported
          'type': 'ALIAS' | rrsets[1].type: an ALIAS is written in a plan file
          'type': 'ANY' | rrsets[1].type: ANY is a type of queries
          'type': 7 | rrsets[1].type: is not a string
          'changetype': 'EXTEND' | rrsets[1].changetype: EXTEND is not supported
          'comments': [{'content': 'why'}] | rrsets[1].comments: are not supported
          'records': [{'content': '192.0.2.1', 'disabled': true}] | rrsets[1].records[0].disabled: is not supported
          'records': [{'content': '192.0.2.1', 'set-ptr': true}] | rrsets[1].records[0].set-ptr: is not supported
          'records': [{'content': '192.0.2.1', 'weight': 3}] | rrsets[1].records[0].weight: is not supported
          'records': [{'content': '192.0.2.1', 'ttl': 5}] | rrsets[1].records[0].content: has another name, type or TTL
          'records': [{'content': '192.0.2'}] | rrsets[1].records[0].content: A value '192.0.2'
          'records': ['192.0.2.1'] | rrsets[1].records[0]: is not an object
          'records': null | rrsets[1].records: is missing
          'ttl': -1 | rrsets[1].ttl: is not a whole number
          'ttl': 1e999999999 | rrsets[1].ttl: is not a whole number
          'name': 'www.elsewhere.' | rrsets[1].name: www.elsewhere. is not in the zone
          'name': 'ZONE', 'type': 'DS' | rrsets[1].type: the DS records of a zone belong into its parent
          'name': 'ZONE', 'type': 'SOA', 'changetype': 'DELETE' | rrsets[1]: a zone has exactly one SOA record
          'name': 'ZONE', 'type': 'SOA', 'records': [{'content': 'a. b. 1 2 3 4 5'}] | rrsets[1]: a PATCH cannot change the SOA
          'priority': 10 | rrsets[1].priority: is not supported
          """)
  void anEntryThatIsNotSupportedIsRefusedByName(String fields, String error) {
    JsonObject entry = replace("b." + zone, "A", 60, "192.0.2.1");
    new Reply(0, "{" + fields.replace("ZONE", zone) + "}")
        .json()
        .getAsJsonObject()
        .asMap()
        .forEach(entry::add);
    long before = state().revision();

    assertThat(admin.patch(zone, replace("a." + zone, "A", 60, "192.0.2.1"), entry).error())
        .startsWith("422 " + error);
    assertThat(state().revision()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PATCH | zones/ZONE | {'rrsets': [ | 400 request: is not valid JSON
          PATCH | zones/ZONE | {'rrsets': [], 'rrsets': []} | 400 request: has the key
          PATCH | zones/ZONE | [] | 422 request: is not a JSON object
          PATCH | zones/ZONE | {'rrsets': [], 'name': 'other.'} | 422 name: is not
          PUT | zones/ZONE | {'kind': 'Slave'} | 422 kind: Slave is not supported
          PUT | zones/ZONE | {'account': 'shop'} | 422 account: is not supported
          PUT | zones/ZONE | {'soa_edit_api': 'EPOCH'} | 422 soa_edit_api: EPOCH is not supported
          PUT | zones/ZONE | {'dnssec': true} | 422 dnssec: this API cannot sign a zone
          PUT | zones/ZONE | {'rrsets': [{}]} | 422 rrsets: a PUT cannot change records
          POST | zones | {'name': 'new.test.'} | 422 nameservers: is empty
          POST | zones | {'name': 'new.test.', 'nameservers': ['ns.test.'], 'masters': ['192.0.2.1']} | 422 masters: is not supported
          POST | zones | {'name': 'new.test.', 'zone': '$INCLUDE other'} | 422 zone: line 1: $INCLUDE works only in a file
          POST | zones | {'name': 'ZONE', 'nameservers': ['ns.test.']} | 409 The zone
          POST | zones/ZONE/cryptokeys | {} | 422 Changing cryptokeys is not supported
          GET | zones/ZONE/metadata | `` | 422 Holdfast does not support 'metadata'
          GET | tsigkeys | `` | 422 Holdfast does not support 'tsigkeys'
          GET | zones?account=shop | `` | 422 The parameter account is not supported
          GET | zones/ZONE?rrset_type=A | `` | 422 rrset_type: needs rrset_name
          GET | zones/a..b | `` | 422 zone:
          GET | search-data?q=*&max=many | `` | 422 max: is not a whole number
          GET | /api/v1/servers/other/zones | `` | 404 There is nothing at
          POST | zones/ZONE | {} | 405 This path takes GET, PATCH, PUT, DELETE
          """)
  void aBadRequestGetsItsCauseAndChangesNothing(
      String method, String path, String body, String error) {
    long before = state().revision();

    Reply reply =
        admin.send(
            method, path.replace("ZONE", zone), body.replace("ZONE", zone).replace('\'', '"'));

    assertThat(reply.error()).startsWith(error);
    assertThat(state().revision()).isEqualTo(before);
  }

  @Test
  void aPatchThatIsTooLargeIsNeverSplit() {
    long before = state().revision();
    String longText = "\"%s\" ".formatted("x".repeat(250)).repeat(5);

    assertThat(admin.patch(zone, texts(1001, "\"x\"")).error())
        .startsWith("422 rrsets: has 1001 record sets, and one transaction takes 1000");
    assertThat(admin.patch(zone, texts(1000, longText)).error()).startsWith("413 request size");
    assertThat(admin.send("PATCH", "zones/" + zone, " ".repeat(3 << 20)).error())
        .startsWith("413 request: the limit is");
    assertThat(admin.send("PATCH", "zones/" + zone, "[".repeat(100_000)).error())
        .startsWith("400 request: is nested");
    assertThat(state().revision()).isEqualTo(before);

    assertThat(admin.patch(zone, texts(1000, "\"x\"")).status()).isEqualTo(204);
    assertThat(state().revision()).isEqualTo(before + 1);
  }

  private JsonObject[] texts(int count, String text) {
    return IntStream.range(0, count)
        .mapToObj(i -> replace("t%d.%s".formatted(i, zone), "TXT", 60, text))
        .toArray(JsonObject[]::new);
  }

  /// The requests have the forms that the sources of these tools show.
  @Test
  void theExtraFieldsOfToolsAreAccepted() {
    JsonObject externalDns =
        objects(admin.get("zones?zone=" + zone).json()).findFirst().orElseThrow();
    externalDns.add("rrsets", new Reply(0, "[" + replace(www, "A", 300, "192.0.2.3") + "]").json());
    String terraformRecord =
        """
        {"rrsets": [{"name": "%s", "type": "AAAA", "changetype": "REPLACE", "ttl": 60, "records": [
          {"name": "%1$s", "type": "AAAA", "content": "2001:db8::1", "ttl": 60, "disabled": false, "set-ptr": false}]}]}
        """;
    String terraformZone =
        """
        {"id": "", "name": "t.%s", "url": "", "kind": "Native", "dnsssec": false, "serial": 0, "nameservers": ["ns.test."]}
        """;
    String octoDnsZone =
        """
        {"name": "o.%s", "kind": "master", "masters": [], "nameservers": [], "rrsets": %s, "soa_edit_api": "default", "serial": 0}
        """
            .formatted(
                zone,
                List.of(
                    replace("o." + zone, "NS", 60, "ns.test."),
                    replace("www.o." + zone, "A", 60, "192.0.2.4")));

    assertThat(admin.send("PATCH", "zones/" + zone, externalDns.toString()).error())
        .isEqualTo("204 ");
    assertThat(admin.send("PATCH", "zones/" + zone, terraformRecord.formatted(www)).error())
        .isEqualTo("204 ");
    assertThat(admin.send("POST", "zones", terraformZone.formatted(zone)).error())
        .startsWith("201 ");
    assertThat(admin.send("POST", "zones", octoDnsZone).error()).startsWith("201 ");

    assertThat(admin.records(zone))
        .contains(www + " 300 A 192.0.2.3", www + " 60 AAAA 2001:db8::1");
    assertThat(admin.records("o." + zone)).contains("www.o.%s 60 A 192.0.2.4".formatted(zone));
  }

  @Test
  void anExportCreatesTheSameZoneAgain() {
    admin.patch(zone, replace(www, "TXT", 60, "\"a \\\"quote\\\", a \\\\ and <ü>\""));
    List<String> before = admin.records(zone);
    String file = admin.get("zones/" + zone + "/export").body();
    JsonObject request =
        admin
            .send("GET", "zones/" + zone + "/export", "", "Accept", "application/json")
            .json()
            .getAsJsonObject();
    assertThat(text(request, "zone")).isEqualTo(file);
    TestRequests.deleteZone(ONE.node(), zone);

    request.addProperty("name", zone);
    assertThat(admin.send("POST", "zones", request.toString()).error()).startsWith("201 ");

    assertThat(withoutSoa(admin.records(zone))).isEqualTo(withoutSoa(before)).hasSize(4);
  }

  private static List<String> withoutSoa(List<String> records) {
    return records.stream().filter(record -> !record.contains(" SOA ")).toList();
  }

  @Test
  void cryptokeysHasThePublicKeysAndNoDsBeforeItsTime() {
    assertThat(admin.get("zones/" + zone + "/cryptokeys").body()).isEqualTo("[]\n");
    Signing signing =
        SigningServiceGrpc.newBlockingStub(ONE.node().channel())
            .signZone(SignZoneRequest.newBuilder().setZone(zone).build())
            .getSigning();

    List<JsonObject> keys = objects(admin.get("zones/" + zone + "/cryptokeys").json()).toList();

    assertThat(keys.stream().map(key -> text(key, "dnskey")))
        .containsExactlyElementsOf(
            signing.getKeysList().stream().map(it -> it.getDnskey()).toList())
        .isNotEmpty();
    assertThat(keys).noneMatch(key -> key.has("ds") || key.has("privatekey"));
    assertThat(admin.send("PUT", "zones/" + zone, "{\"dnssec\": false}").error())
        .startsWith("422 dnssec: this API cannot end the signing");
  }

  @Test
  void aSemicolonInASearchIsPartOfThePattern() {
    admin.patch(zone, replace(www, "TXT", 60, "\"v=DMARC1;p=none\""));

    assertThat(admin.get("search-data?q=*DMARC1;p*").body()).contains(www);
  }

  @Test
  void theWarningsOfRecordChecksAreLogged() {
    try (LogLines log = LogLines.of(PowerDnsApi.class.getName())) {
      admin.patch(zone, replace(zone, "TXT", 60, "\"v=spf1 -all\"", "\"v=spf1 +all\""));

      assertThat(log.lines()).anyMatch(line -> line.contains("several-spf-records"));
    }
  }

  /// The zone's JSON is larger than the buffers of a socket, so each of these responses waits.
  @Test
  void clientsThatDoNotTakeTheirZoneDelayNoOtherRequest() throws IOException {
    String longText = "\"%s\" ".formatted("x".repeat(250)).repeat(3);
    for (int batch = 0; batch < 10; batch++) {
      JsonObject[] sets = texts(1000, longText);
      for (JsonObject set : sets) {
        set.addProperty("name", batch + text(set, "name"));
      }
      assertThat(admin.patch(zone, sets).error()).isEqualTo("204 ");
    }
    List<Socket> stalled = new ArrayList<>();
    try {
      for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
        stalled.add(beginToRead());
      }

      assertThat(admin.patch(zone, replace(www, "A", 60, "192.0.2.2")).status()).isEqualTo(204);
      assertThat(admin.records(zone)).hasSize(10_004).contains(www + " 60 A 192.0.2.2");
      // The node ends a stalled response after a while, which would free its turn too.
      for (Socket socket : stalled) {
        assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
            .contains("192.0.2.1")
            .endsWith("\r\n0\r\n\r\n");
      }
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  private Socket beginToRead() throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(16 << 10);
    socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
    socket.connect(
        new InetSocketAddress(
            ONE.config().self().http().host(), ONE.config().self().http().port()));
    socket
        .getOutputStream()
        .write(
            "GET %s/zones/%s HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX-API-Key: %s\r\n\r\n"
                .formatted(PowerDnsClient.SERVER, zone, admin.key())
                .getBytes(StandardCharsets.US_ASCII));
    assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    return socket;
  }
}
