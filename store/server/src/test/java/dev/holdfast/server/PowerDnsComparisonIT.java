package dev.holdfast.server;

import static dev.holdfast.server.PowerDnsClient.delete;
import static dev.holdfast.server.PowerDnsClient.objects;
import static dev.holdfast.server.PowerDnsClient.patchOf;
import static dev.holdfast.server.PowerDnsClient.replace;
import static dev.holdfast.server.PowerDnsClient.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.NameServer;
import dev.holdfast.server.PowerDnsClient.Reply;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.RequestHeader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: the same requests get the same statuses from the real PowerDNS and from a node, and leave
/// the same zones and DNS answers. Where the two differ, the manual says so.
///
/// PowerDNS has no guards, so the random requests run under an override. `-Dpowerdns.seed=N` plays
/// one seed.
@Tag("long")
class PowerDnsComparisonIT {

  private static final Path MANUAL = Path.of("../../docs/reference/powerdns-api.md");
  private static final int REQUESTS = 200;

  private static final List<String> LABELS =
      List.of("", "www.", "mail.", "a.b.", "b.", "*.", "*.b.", "_sip._tcp.");

  private static final Map<String, List<String>> VALUES =
      new TreeMap<>(
          Map.of(
              "A", List.of("192.0.2.1", "192.0.2.2", "198.51.100.7"),
              "AAAA", List.of("2001:db8::1", "2001:db8:0:1::53"),
              "CAA", List.of("0 issue \"ca.test\"", "128 iodef \"mailto:a@ca.test\""),
              "CNAME", List.of("target.test."),
              "MX", List.of("10 mail.test.", "20 backup.test."),
              "NAPTR", List.of("10 20 \"s\" \"SIP+D2U\" \"\" _sip._udp.test."),
              "HTTPS", List.of("1 . alpn=h2,h3 port=8443", "2 svc.test. ipv4hint=192.0.2.1"),
              "SRV", List.of("0 5 5060 sip.test.", "1 0 5061 sip2.test."),
              "TLSA", List.of("3 1 1 " + "0123456789abcdef".repeat(4)),
              "TXT",
                  List.of("\"a b\"", "\"one\" \"two;three\"", "\"q\\\"\\\\\"", "\"\\195\\188\"")));

  @RegisterExtension
  private static final OneNode ONE = new OneNode(file -> file.with("powerdns_api.enabled", true));

  private static NameServer server;
  private static PowerDnsClient real;
  private static PowerDnsClient ours;

  @BeforeAll
  static void startPowerDns(@TempDir Path directory) throws Exception {
    int port = FreePorts.next();
    server = NameServer.start(NameServer.Kind.POWERDNS, directory, List.of(), "");
    server.reconfigure(
        "daemon=no",
        "daemon=no\napi=yes\napi-key=key\nwebserver-address=127.0.0.1\nwebserver-port=" + port);
    real = new PowerDnsClient("127.0.0.1:" + port, "key");
    ours = PowerDnsClient.of(ONE.node(), "tool");
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptions()
        .until(() -> real.get("/api").status() == 200);
  }

  @AfterAll
  static void stopPowerDns() {
    server.close();
  }

  private record Request(String method, String path, String body) {
    Reply sendTo(PowerDnsClient client) {
      return client.send(method, path, body);
    }
  }

  static LongStream seeds() {
    Long chosen = Long.getLong("powerdns.seed");
    return chosen == null
        ? LongStream.rangeClosed(1, TestSize.choose(2, 30))
        : LongStream.of(chosen);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomRequestsHaveTheSameResults(long seed) {
    Random random = new Random(seed);
    // The second name has a character that its id escapes.
    String zone = (seed % 2 == 1 ? "seed%d.example." : "seed_%d.example.").formatted(seed);
    Map<Integer, Integer> statuses = new TreeMap<>();
    for (int i = 0; i < REQUESTS; i++) {
      Request request = i == 0 ? creation(zone, random) : request(zone, random);
      String step = "request %d of -Dpowerdns.seed=%d: %s".formatted(i, seed, request);
      Reply expected = request.sendTo(real);
      Reply found = request.sendTo(ours);

      assertThat(found.status())
          .as("%s%nPowerDNS: %s%nHoldfast: %s", step, expected, found)
          .isEqualTo(expected.status());
      statuses.merge(found.status(), 1, Integer::sum);
      if (found.status() == 201) {
        liftGuards(zone);
      }
      assertSame(step, client -> contents(client, zone));
      if (i % 20 == 19 && real.get("zones/" + zone).status() == 200) {
        assertSameAnswers(step, zone);
        String pattern =
            pick(List.of("*b.", "www.", "?ail.", "*"), random) + zone.replaceFirst(".$", "");
        assertSame(step + ", search " + pattern, client -> search(client, pattern));
        assertSame(
            step,
            client ->
                objects(client.get("zones").json()).map(it -> text(it, "url")).sorted().toList());
      }
    }
    assertThat(statuses).containsKeys(201, 204, 400, 404, 409, 422);
    assertThat(statuses.get(204)).isGreaterThan(REQUESTS / 3);
  }

  private static void assertSame(String step, Function<PowerDnsClient, List<String>> read) {
    assertThat(read.apply(ours)).as(step).isEqualTo(read.apply(real));
  }

  private static List<String> contents(PowerDnsClient client, String zone) {
    int status = client.get("zones/" + zone + "?rrsets=false").status();
    return status == 200
        ? client.records(zone).stream().map(PowerDnsComparisonIT::withoutSerial).toList()
        : List.of("status " + status);
  }

  private static String withoutSerial(String text) {
    return text.replaceFirst("(hostmaster\\S+) \\d+", "$1");
  }

  private static List<String> search(PowerDnsClient client, String pattern) {
    return objects(client.get("search-data?max=1000&q=" + pattern.replace("?", "%3F")).json())
        .map(result -> withoutSerial(new TreeMap<>(result.asMap()).toString()))
        .sorted()
        .toList();
  }

  private static void assertSameAnswers(String step, String zone) {
    Dig realDns = new Dig(server.address().getPort());
    Dig ourDns = ONE.node().dig();
    List<String> labels = new ArrayList<>(LABELS);
    labels.addAll(List.of("other.", "other.b.", "_tcp.", "x.www."));
    for (String label : labels) {
      for (String type : VALUES.keySet()) {
        assertThat(ourDns.ask(label + zone, type))
            .as("%s %s after %s", label + zone, type, step)
            .isEqualTo(realDns.ask(label + zone, type));
      }
    }
  }

  private static void liftGuards(String zone) {
    ONE.node()
        .overrides()
        .grantOverride(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("PowerDNS has no guards"))
                .addRules("never-empty")
                .addRules("zone-not-empty")
                .addAllEndpoints(LABELS.stream().map(label -> label + zone).toList())
                .setUses(REQUESTS * LABELS.size())
                .setExpiresIn(TimeMessages.message(Duration.ofHours(1)))
                .build());
  }

  private static Request request(String zone, Random random) {
    String id = zone.replace("_", "=5F");
    String path = "zones/" + pick(List.of(id, id.replaceFirst(".$", ""), zone), random);
    if (real.get(path).status() == 404 && random.nextBoolean()) {
      return creation(zone, random);
    }
    return switch (random.nextInt(40)) {
      case 0 -> new Request("DELETE", path, "");
      case 1 -> creation(zone, random);
      case 2 -> new Request("PATCH", path, "{\"rrsets\": [");
      case 3 -> new Request("PATCH", "zones/absent.example.", patchOf(List.of()));
      case 4 -> new Request("GET", path + pick(List.of("/export", "/cryptokeys"), random), "");
      case 5 -> new Request("PUT", path, "{\"kind\": \"Master\"}");
      case 6, 7, 8, 9, 10, 11 -> {
        List<JsonObject> rrsets = rrsets(zone, random);
        rrsets.add(mistake(zone, random));
        yield new Request("PATCH", path, patchOf(rrsets));
      }
      default -> new Request("PATCH", path, patchOf(rrsets(zone, random)));
    };
  }

  private static Request creation(String zone, Random random) {
    List<JsonObject> rrsets = new ArrayList<>();
    rrsets.add(replace(zone, "SOA", 300, "ns1.test. hostmaster.test. 7 3600 600 86400 60"));
    if (random.nextBoolean()) {
      rrsets.add(replace("www." + zone, "A", 60, "192.0.2.1"));
    }
    return new Request(
        "POST",
        "zones",
        "{\"name\": \"%s\", \"kind\": \"Native\", \"nameservers\": [\"ns1.test.\", \"ns2.test.\"], \"rrsets\": %s}"
            .formatted(zone, rrsets));
  }

  /// Deletions come first, as tools send them. PowerDNS checks each entry against the earlier ones,
  /// and Holdfast checks the result. PowerDNS even checks an empty REPLACE against a CNAME.
  private static List<JsonObject> rrsets(String zone, Random random) {
    List<JsonObject> rrsets = new ArrayList<>();
    List<String> cnames =
        contents(real, zone).stream()
            .filter(record -> record.contains(" CNAME "))
            .map(record -> record.split(" ")[0])
            .toList();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      String label = pick(LABELS, random);
      String type = pick(List.copyOf(VALUES.keySet()), random);
      String name = random.nextInt(5) == 0 ? (label + zone).toUpperCase(Locale.ROOT) : label + zone;
      List<String> values = new ArrayList<>(VALUES.get(type));
      Collections.shuffle(values, random);
      String[] some = values.subList(0, random.nextInt(values.size() + 1)).toArray(String[]::new);
      boolean meetsCname = type.equals("CNAME") || cnames.contains(label + zone);
      rrsets.add(
          random.nextInt(3) == 0 || (some.length == 0 && meetsCname)
              ? delete(name, type)
              : replace(name, type, pick(List.of(0, 60, 86_400), random), some));
    }
    rrsets.sort(
        Comparator.comparing((JsonObject it) -> text(it, "changetype"))
            .thenComparing(it -> it.has("records") && !it.getAsJsonArray("records").isEmpty()));
    return rrsets;
  }

  private static JsonObject mistake(String zone, Random random) {
    String name = "new." + zone;
    JsonObject incomplete = replace(name, "A", 60, "192.0.2.1");
    incomplete.remove(pick(List.of("name", "type", "ttl", "changetype", "records"), random));
    return pick(
        List.of(
            incomplete,
            replace(name.replaceFirst(".$", ""), "A", 60, "192.0.2.1"),
            replace("www.elsewhere.", "A", 60, "192.0.2.1"),
            replace(name, "A", 60, "192.0.2.256"),
            replace(name, "A", 60, "192.0.2.1", "192.0.2.1"),
            replace(name, "NONSENSE", 60, "1"),
            replace(name, "CNAME", 60, "one.test.", "two.test."),
            replace(name, "CNAME", 60, "relative"),
            replace(name, "MX", 60, "10 mail.test"),
            replace(name, "TXT", 60, "no quotes")),
        random);
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Each row is a request to a zone with the name `www`, the status at PowerDNS and at a node, and
  /// the words with which the manual lists the difference.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PATCH | {'name': 'www.ZONE', 'type': 'A', 'changetype': 'DELETE'} | 204 | 422 | deletes the last address of a name
          PATCH | {'name': 'www.ZONE', 'type': 'ANY', 'changetype': 'DELETE'} | 204 | 422 | the type ANY
          PATCH | {'name': 'x.ZONE', 'type': 'ALIAS', REPLACE [{'content': 'a.test.'}]} | 204 | 422 | the type ALIAS or LUA
          PATCH | {'name': 'x.ZONE', 'type': 'A', REPLACE [{'content': '192.0.2.1', 'disabled': true}]} | 204 | 422 | disabled
          PATCH | {'name': 'x.ZONE', 'type': 'A', REPLACE [{'content': '192.0.2.1', 'unknown': 1}]} | 204 | 422 | an unknown field
          PATCH | {'name': 'x.ZONE', 'type': 'A', REPLACE [], 'comments': [{'content': 'c', 'account': 'a'}]} | 204 | 422 | comments
          PATCH | {'name': 'ZONE', 'type': 'SOA', REPLACE [{'content': 'a.test. b.test. 1 2 3 4 5'}]} | 204 | 422 | changes the SOA record
          PATCH | {'name': 'www.ZONE', 'type': 'CNAME', REPLACE [{'content': 'a.test.'}]}, {'name': 'www.ZONE', 'type': 'A', 'changetype': 'DELETE'} | 422 | 204 | lists a CNAME before the deletion
          PATCH | {'name': 'www.ZONE', 'type': 'CNAME', REPLACE []} | 422 | 204 | a REPLACE without records
          PATCH | {'name': 'x.ZONE', 'type': 'LUA', REPLACE [{'content': 'A \\'f()\\''}]} | 204 | 422 | the type ALIAS or LUA
          PATCH | {'name': 'x.ZONE', 'type': 'A', REPLACE [{'content': '192.0.2.1', 'set-ptr': true}]} | 204 | 422 | set-ptr
          PATCH | {'name': 'x+y.ZONE', 'type': 'A', REPLACE [{'content': '192.0.2.1'}]} | 422 | 204 | a name with unusual characters
          PATCH | {'name': 'x.ZONE', 'type': 'MX', REPLACE [{'content': '010  a.test.'}]} | 422 | 204 | another valid spelling
          PUT | {'kind': 'Slave', 'masters': []} | 204 | 422 | a PUT that changes a
          DELETE | `` | 204 | 422 | a zone that has records
          POST | {'name': 'a.ZONE', 'kind': 'Native'} | 201 | 422 | without name servers
          POST | {'name': 'a.ZONE', 'nameservers': ['ns.test.']} | 422 | 201 | without kind
          POST | {'name': 'www.ZONE', 'kind': 'Native', 'nameservers': ['ns.test.']} | 201 | 422 | would hide names
          """)
  void theManualListsEachKnownDifference(
      String method, String json, int atPowerDns, int atNode, String words) throws Exception {
    String zone = ONE.plannerOfNewZone().zone();
    String body =
        json.replace("ZONE", zone)
            .replace("REPLACE", "'changetype': 'REPLACE', 'ttl': 60, 'records':")
            .replace('\'', '"');
    Request request =
        new Request(
            method,
            method.equals("POST") ? "zones" : "zones/" + zone,
            method.equals("PATCH") ? "{\"rrsets\": [%s]}".formatted(body) : body);
    for (PowerDnsClient client : List.of(real, ours)) {
      creation(zone, new Random(1)).sendTo(client);
      client.patch(zone, replace("www." + zone, "A", 60, "192.0.2.1"));
    }

    Reply expected = request.sendTo(real);
    Reply found = request.sendTo(ours);

    assertThat(List.of(expected.status(), found.status()))
        .as("%s%n%s", expected, found)
        .containsExactly(atPowerDns, atNode);
    assertThat(Files.readString(MANUAL).replace("`", "").lines())
        .anyMatch(row ->
            row.contains(words)
                && row.matches(".*\\| %d \\| %d\\b.*".formatted(atPowerDns, atNode)));
  }

  @Test
  void theObjectsHaveTheFieldsOfPowerDns() {
    String zone = ONE.plannerOfNewZone().zone();
    List.of(real, ours).forEach(creation(zone, new Random(1))::sendTo);

    assertSame("zone", client -> fields(client.get("zones/" + zone).json().getAsJsonObject()));
    assertSame("record set", client -> fields(client.rrsets(zone).getFirst()));
    assertSame(
        "list",
        client ->
            objects(client.get("zones?zone=" + zone).json())
                .flatMap(it -> fields(it).stream())
                .toList());
    assertThat(ours.get("/api").json()).isEqualTo(real.get("/api").json());
    assertThat(ours.get("/api/v1").json()).isEqualTo(real.get("/api/v1").json());
  }

  private static List<String> fields(JsonObject object) {
    return object.keySet().stream().sorted().toList();
  }
}
