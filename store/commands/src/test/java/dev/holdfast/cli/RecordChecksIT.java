package dev.holdfast.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.holdfast.dns.review.Check;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every way of writing gives the same warning for the same mistake, and `--fail-on-warnings`
/// refuses it.
class RecordChecksIT {

  private static final String FAIL = "--fail-on-warnings";
  private static final AtomicInteger ZONES = new AtomicInteger();
  private static final Gson GSON = new Gson();

  /// A zone without mistakes. In all records, `ZONE` stands for the name of the zone.
  private static final List<RecordSet> SOUND =
      List.of(
          new RecordSet("ZONE", "NS", "ns1.example.net."),
          new RecordSet("ZONE", "MX", "10 mail.ZONE"),
          new RecordSet("mail.ZONE", "A", "192.0.2.25"),
          new RecordSet("web.ZONE", "A", "192.0.2.80"),
          new RecordSet("www.ZONE", "CNAME", "web.ZONE"),
          new RecordSet("dev.ZONE", "NS", "ns1.example.net."),
          new RecordSet("_xmpp._tcp.ZONE", "SRV", "1 1 5222 chat.apps.ZONE"),
          new RecordSet("*.apps.ZONE", "A", "192.0.2.81"));

  private static TestCluster node;
  private static HttpClient http;

  @TempDir private Path directory;

  /// A record set without values stands for its deletion.
  private record RecordSet(String name, String type, List<String> values) {
    RecordSet(String name, String type, String... values) {
      this(name, type, List.of(values));
    }

    RecordSet in(String zone) {
      return new RecordSet(
          name.replace("ZONE", zone),
          type,
          values.stream().map(it -> it.replace("ZONE", zone)).toList());
    }

    Map<String, ?> transaction() {
      return Map.of(
          "then",
          values.isEmpty()
              ? Map.of("delete", List.of(Map.of("name", name, "type", type)))
              : Map.of(
                  "put",
                  List.of(
                      Map.of("name", name, "type", type, "ttlSeconds", 300, "values", values))));
    }

    String[] command() {
      return values.isEmpty()
          ? new String[] {"records", "delete", name, type}
          : Cli.with(
              new String[] {"records", "put", name, "300", type}, values.toArray(String[]::new));
    }

    boolean replaces(RecordSet other) {
      return name.equals(other.name) && type.equals(other.type);
    }
  }

  /// @param words are in the text of the warning
  private record Mistake(Check check, String words, RecordSet change) {

    /// These two depend on the live zone and on the settings of the node.
    boolean showsInFiles() {
      return check != Check.LAST_MX_REMOVED && check != Check.PRIVATE_NAME_IN_PTR;
    }
  }

  private static Mistake mistake(
      Check check, String words, String name, String type, String... values) {
    return new Mistake(check, words, new RecordSet(name, type, values));
  }

  static Stream<Mistake> mistakes() {
    return Stream.of(
        mistake(
            Check.TARGET_NOT_A_NAME,
            "is a URL",
            "shop.ZONE",
            "CNAME",
            "https://shop.example.net/."),
        mistake(Check.TARGET_NOT_A_NAME, "is an address", "ZONE", "MX", "10 192.0.2.25."),
        mistake(Check.MISSING_TARGET, "leads to gone.", "shop.ZONE", "CNAME", "gone.ZONE"),
        mistake(Check.TARGET_IS_CNAME, "which is a CNAME", "ZONE", "MX", "10 www.ZONE"),
        mistake(Check.TARGET_IS_CNAME, "which is a CNAME", "chat.apps.ZONE", "CNAME", "web.ZONE"),
        mistake(
            Check.TARGET_WITHOUT_ADDRESS,
            "has no address",
            "_sip._tcp.ZONE",
            "SRV",
            "1 1 5060 ZONE"),
        mistake(Check.TARGET_WITHOUT_ADDRESS, "as glue", "dev.ZONE", "NS", "ns.dev.ZONE"),
        mistake(Check.CNAME_LOOP, "forms a loop", "shop.ZONE", "CNAME", "shop.ZONE"),
        mistake(Check.ZONE_NAME_TWICE, "name twice", "app.ZONEZONE", "A", "192.0.2.1"),
        mistake(Check.NEVER_ANSWERED, "is never answered", "app.dev.ZONE", "A", "192.0.2.1"),
        mistake(
            Check.LOST_WILDCARD,
            "gets no address from",
            "_acme-challenge.shop.apps.ZONE",
            "TXT",
            "\"token\""),
        mistake(
            Check.SEVERAL_SPF_RECORDS,
            "2 SPF records",
            "ZONE",
            "TXT",
            "\"v=spf1 mx -all\"",
            "\"v=spf1 a -all\""),
        mistake(Check.LEADING_SPACE, "begins with a space", "ZONE", "TXT", "\" v=spf1 mx -all\""),
        mistake(
            Check.TYPOGRAPHIC_QUOTES,
            "typographic quotes",
            "ZONE",
            "TXT",
            "\"\u201cv=spf1 mx -all\u201d\""),
        mistake(
            Check.INNER_QUOTES,
            "quotes between two strings",
            "key.ZONE",
            "TXT",
            "\"v=DKIM1; p=QUJD\\\" \\\"REVG\""),
        mistake(
            Check.DROPPED_BACKSLASH, "without the backslash", "path.ZONE", "TXT", "\"CORP\\tom\""),
        mistake(Check.LAST_MX_REMOVED, "loses its last MX", "ZONE", "MX"),
        mistake(Check.PRIVATE_NAME_IN_PTR, "in a private zone", "7.ZONE", "PTR", "db.corp.test."));
  }

  @BeforeAll
  static void startNode() {
    node =
        TestCluster.start(
            TestNodeFile.single()
                .with("dns.private_zones", "corp.test.=10.0.0.0/8")
                .with("dns.internal_networks", "10.0.0.0/8"));
    http = HttpClient.newHttpClient();
    run("zone", "create", "corp.test.", "--name-server", "ns1.example.net.").succeeded();
  }

  @AfterAll
  static void stopNode() {
    http.shutdownNow();
    node.close();
  }

  private static Cli run(String... arguments) {
    return Cli.at(node.grpcAddresses(), arguments);
  }

  private static Cli run(String[] command, String... options) {
    return run(Cli.with(command, options));
  }

  private String newZone() throws IOException {
    String zone = "z%d.example.".formatted(ZONES.incrementAndGet());
    assertThat(run("zone", "import", zoneFile(zone, SOUND), FAIL).succeeded().err()).isEmpty();
    return zone;
  }

  private String zoneFile(String zone, List<RecordSet> sets) throws IOException {
    String records =
        sets.stream()
            .map(it -> it.in(zone))
            .flatMap(set ->
                set.values().stream()
                    .map(it -> "%s 300 %s %s\n".formatted(set.name(), set.type(), it)))
            .collect(joining());
    String soa = zone + " 300 SOA ns1.example.net. hostmaster.example.net. 1 3600 600 604800 60\n";
    return write(zone + "zone", soa + records);
  }

  private String zoneFile(String zone, RecordSet change) throws IOException {
    List<RecordSet> sets = new ArrayList<>(SOUND);
    sets.removeIf(change::replaces);
    sets.add(change);
    return zoneFile(zone, sets);
  }

  private String transaction(RecordSet change) throws IOException {
    return write("change.json", GSON.toJson(change.transaction()));
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private static JsonObject console(String path, Object body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://%s/console/%s".formatted(node.leader().config().self().http(), path)))
            .header("Holdfast-Console", "1")
            .POST(HttpRequest.BodyPublishers.ofString(GSON.toJson(body)))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JsonParser.parseString(response.body()).getAsJsonObject();
  }

  private static JsonObject consolePreview(String kind, Object request) throws Exception {
    return console(
        "api/holdfast.v1.OverviewService/PreviewAction", Map.of("action", Map.of(kind, request)));
  }

  private static JsonObject json(Cli run) {
    return JsonParser.parseString(run.succeeded().out()).getAsJsonObject();
  }

  private static List<String> checks(JsonObject holder, String field) {
    return holder.has(field)
        ? holder.getAsJsonArray(field).asList().stream()
            .map(JsonElement::getAsJsonObject)
            .map(it -> it.get("check").getAsString())
            .toList()
        : List.of();
  }

  private static List<String> checksInHeader(JsonObject response) {
    return checks(response.getAsJsonObject("header"), "recordWarnings");
  }

  private static String revision() {
    return json(run("records", "get", "corp.test.", "--output", "json"))
        .getAsJsonObject("header")
        .get("revision")
        .getAsString();
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void everyCheckAndPreviewWarnsOfAMistake(Mistake mistake) throws Exception {
    String zone = newZone();
    RecordSet change = mistake.change().in(zone);
    String file = zoneFile(zone, mistake.change());
    List<String> expected = List.of(mistake.check().id());

    assertThat(checks(json(Cli.run("plan", "check", file, "--output", "json")), "warnings"))
        .isEqualTo(mistake.showsInFiles() ? expected : List.of());
    for (Cli preview :
        List.of(
            run("plan", "diff", file),
            run("zone", "import", file, "--dry-run"),
            run(change.command(), "--dry-run"),
            run("records", "transact", transaction(change), "--dry-run"))) {
      assertThat(preview.succeeded().err()).containsOnlyOnce(mistake.words());
    }
    assertThat(checksInHeader(consolePreview("transact", change.transaction())))
        .isEqualTo(expected);
    String upload = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(file)));
    assertThat(checks(console("forms/zone-file", Map.of("zone", zone, "file", upload)), "warnings"))
        .isEqualTo(expected);
  }

  /// No file can state this mistake, and `never-empty` refuses it before the review.
  @Test
  void theDeletionOfTheApexNsDoesNotLookHarmless() throws Exception {
    String zone = newZone();
    String[] delete = {"records", "delete", zone, "NS", "--reason", "tidy"};
    String withoutNs = write(zone + "yaml", "'': {type: MX, value: '10 mx.example.net.'}\n");

    assertThat(run(delete).err())
        .contains("Every name of the zone depends on")
        .doesNotContain("No record in the store");
    assertThat(run(delete, "--grant-override", FAIL).err()).contains("(last-ns-removed, ");
    assertThat(run("plan", "diff", withoutNs).succeeded().err()).doesNotContain("last NS");
    assertThat(checksInHeader(json(run(delete, "--grant-override", "--output", "json"))))
        .containsExactly("last-ns-removed");
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void everyWriteWarnsOfAMistakeAndMakesIt(Mistake mistake) throws Exception {
    List<String> expected = List.of(mistake.check().id());

    Cli put = run(mistake.change().in(newZone()).command(), "--output", "json");
    Cli transacted =
        run("records", "transact", transaction(mistake.change().in(newZone())), "--output", "json");
    Cli imported = run("zone", "import", zoneFile(newZone(), mistake.change()));
    Cli enacted = run("plan", "submit", zoneFile(newZone(), mistake.change()), "--enact");
    JsonObject ofConsole =
        console(
            "api/holdfast.v1.RecordSetService/Transact",
            mistake.change().in(newZone()).transaction());

    for (JsonObject response : List.of(json(put), json(transacted), ofConsole)) {
      assertThat(checksInHeader(response)).isEqualTo(expected);
    }
    for (Cli write : List.of(put, transacted, imported, enacted)) {
      assertThat(write.succeeded().err()).containsOnlyOnce(mistake.words());
    }
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void failOnWarningsRefusesAMistakeBeforeAnythingIsWritten(Mistake mistake) throws Exception {
    String zone = newZone();
    RecordSet change = mistake.change().in(zone);
    String file = zoneFile(zone, mistake.change());
    String before = revision();

    for (Cli refused :
        List.of(
            run(change.command(), FAIL),
            run(change.command(), FAIL, "--dry-run"),
            run("records", "transact", transaction(change), FAIL),
            run("zone", "import", file, FAIL),
            run("zone", "import", file, FAIL, "--dry-run"),
            run("plan", "diff", file, FAIL),
            run("plan", "submit", file, FAIL, "--enact"))) {
      assertThat(refused.exitCode()).as(refused.toString()).isOne();
      assertThat(refused.out() + refused.err()).contains(mistake.words(), "fail-on-warnings");
    }
    assertThat(revision()).isEqualTo(before);
    assertThat(Cli.run("plan", "check", file, FAIL).exitCode())
        .isEqualTo(mistake.showsInFiles() ? 1 : 0);
    assertThat(Cli.run("plan", "check", file, "--strict").exitCode())
        .isEqualTo(mistake.check().isStrict() ? 1 : 0);
  }

  @Test
  void strictImportsWhatRelease050Imported() throws IOException {
    for (RecordSet change :
        List.of(
            new RecordSet("path.ZONE", "TXT", "\"CORP\\tom\""),
            new RecordSet("shop.ZONE", "CNAME", "https://shop.example.net/."))) {
      assertThat(run("zone", "import", zoneFile(newZone(), change), "--strict").succeeded().err())
          .isNotEmpty();
    }
  }

  @Test
  void aMistakeThatTheZoneHasAlreadyGetsNoWarning() throws IOException {
    String zone = newZone();
    run("records", "put", zone, "300", "TXT", "v=spf1 mx -all", "v=spf1 a -all").succeeded();

    Cli again =
        run("records", "put", zone, "60", "TXT", "v=spf1 mx -all", "v=spf1 a -all", "other", FAIL);

    assertThat(again.succeeded().err()).isEmpty();
  }

  @Test
  void deletingATargetWarnsOfTheRecordsThatPointToItAndSoDoesItsRollback() throws IOException {
    String zone = newZone();
    String other = newZone();
    run("records", "put", "alias." + other, "300", "CNAME", "mail." + zone).succeeded();

    Cli deleted = run("records", "delete", "mail." + zone, "--grant-override", "--reason", "tidy");
    run("records", "put", other, "300", "MX", "10 mx.example.net.").succeeded();
    run("records", "delete", "mail." + other, "--grant-override", "--reason", "tidy", FAIL)
        .succeeded();
    Cli refused = run("plan", "rollback", other, FAIL);
    Cli restored = run("plan", "rollback", other);

    assertThat(deleted.succeeded().err())
        .contains(
            "the MX of %s leads to mail.%1$s, which has no records".formatted(zone),
            "the CNAME of alias.%s leads to mail.%s".formatted(other, zone));
    assertThat(refused.exitCode()).isOne();
    assertThat(List.of(refused.err(), restored.succeeded().err()))
        .allSatisfy(it -> assertThat(it).contains("leads to mail." + other));
  }

  @Test
  void aNewDelegationWarnsOfTheNamesThatItHides() throws IOException {
    String zone = newZone();

    Cli delegated =
        run(
            "records",
            "put",
            "apps." + zone,
            "300",
            "NS",
            "ns1.example.net.",
            "--grant-override",
            "--reason",
            "move");

    assertThat(delegated.succeeded().err())
        .contains("the address of *.apps.%s is never answered".formatted(zone));
  }

  @Test
  void aTransactionIsJudgedAsAWhole() throws IOException {
    String zone = newZone();
    String both =
        """
        {"then": {"put": [
          {"name": "shop.ZONE", "type": "CNAME", "ttlSeconds": 60, "values": ["new.ZONE"]},
          {"name": "new.ZONE", "type": "A", "ttlSeconds": 60, "values": ["192.0.2.1"]}]}}\
        """;

    Cli made = run("records", "transact", write("both.json", both.replace("ZONE", zone)), FAIL);

    assertThat(made.succeeded().err()).isEmpty();
  }

  @Test
  void anInternalAnswerForOneAddressFamilyGetsAWarning() throws IOException {
    String zone = newZone();
    String entry =
        """
        app:
          - {type: A, value: 192.0.2.1, rules: [{subnets: [10.0.0.0/8], value: 10.0.0.1}]}
          - {type: AAAA, value: '2001:db8::1'%s}
        """;
    List<String> expected = List.of(Check.INTERNAL_ANSWER_FOR_ONE_FAMILY.id());

    String both =
        write(
            zone + "yaml", entry.formatted(", rules: [{subnets: [10.0.0.0/8], value: 'fd00::1'}]"));
    Cli.run("plan", "check", both, FAIL).succeeded();
    run("plan", "diff", both, FAIL).succeeded();

    String one = write(zone + "yaml", entry.formatted(""));
    assertThat(
            checks(json(Cli.run("plan", "check", one, "--strict", "--output", "json")), "warnings"))
        .isEqualTo(expected);
    assertThat(checksInHeader(json(run("plan", "diff", one, "--output", "json"))))
        .isEqualTo(expected);

    String withoutIpv6 = write(zone + "yaml", entry.lines().limit(2).collect(joining("\n")));
    run("plan", "submit", withoutIpv6, "--enact", FAIL).succeeded();
    Cli put =
        run("records", "put", "app." + zone, "300", "AAAA", "2001:db8::1", "--output", "json");
    assertThat(checksInHeader(json(put))).isEqualTo(expected);
  }

  @Test
  void aSealedPlanAndTheFilesOfANewZoneAreReviewedToo() throws IOException {
    RecordSet change = new RecordSet("shop.ZONE", "CNAME", "gone.ZONE");
    String generation =
        json(run("plan", "submit", zoneFile(newZone(), change), "--output", "json"))
            .getAsJsonObject("plan")
            .get("generation")
            .getAsString();
    String ofNewZone = zoneFile("new.example.", change);

    for (Cli refused :
        List.of(
            run("plan", "diff", generation, FAIL),
            run("plan", "enact", generation, FAIL),
            run("plan", "submit", ofNewZone, "--create-zones", "ns1.example.net.", FAIL),
            run("zone", "import", ofNewZone, FAIL))) {
      assertThat(refused.exitCode()).as(refused.toString()).isOne();
      assertThat(refused.err()).contains("leads to gone.");
    }
    assertThat(run("zone", "list").out()).doesNotContain("new.example.");
  }

  @Test
  void aZoneThatIsTooLargeForOneRequestIsReviewedToo() throws IOException {
    List<RecordSet> sets = new ArrayList<>(SOUND);
    String text = "\"" + "x".repeat(250) + "\" ";
    for (int i = 0; i < 120; i++) {
      sets.add(new RecordSet("text" + i + ".ZONE", "TXT", text.repeat(40)));
      sets.add(new RecordSet("alias" + i + ".ZONE", "CNAME", "gone.ZONE"));
    }
    String file = zoneFile(newZone(), sets);

    assertThat(run("zone", "import", file, FAIL).exitCode()).isOne();
    assertThat(run("zone", "import", file).succeeded().err().lines())
        .hasSize(10)
        .last()
        .asString()
        .contains("missing-target has 120 warnings in all");
  }

  @Test
  void theFormOfTheConsoleKeepsWhatThePreviewNeedsToWarn() throws Exception {
    String zone = newZone();
    Map<String, List<String>> pasted =
        Map.of(
            "v=spf1 mx -all", List.of(),
            "CORP\\\\tom", List.of(),
            " v=spf1 mx -all", List.of(Check.LEADING_SPACE.id()),
            "\u201cv=spf1 mx -all\u201d", List.of(Check.TYPOGRAPHIC_QUOTES.id()),
            "v=DKIM1; p=QUJD\" \"REVG", List.of(Check.INNER_QUOTES.id()),
            "CORP\\tom", List.of(Check.DROPPED_BACKSLASH.id()));

    for (String text : pasted.keySet()) {
      JsonElement set =
          console(
                  "forms/record-set",
                  Map.of(
                      "zone",
                      zone,
                      "name",
                      "new",
                      "type",
                      "TXT",
                      "ttl",
                      "300",
                      "values",
                      List.of(List.of(text))))
              .get("recordSet");
      assertThat(checksInHeader(consolePreview("put", Map.of("recordSets", List.of(set)))))
          .as(text)
          .isEqualTo(pasted.get(text));
    }
  }

  /// The previews of an earlier release have no warnings, so they would pass every mistake.
  @Test
  void failOnWarningsRefusesAClusterThatMayLackTheChecks() throws IOException {
    String file = zoneFile("old.example.", SOUND);
    try (TestCluster old = TestCluster.startInFormat(9)) {
      for (String command : List.of("plan diff", "plan submit", "zone import")) {
        Cli refused = Cli.at(old.grpcAddresses(), Cli.with(command.split(" "), file, FAIL));
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("needs format 10");
      }
    }
  }

  @Test
  void theManualListsEachCheckOnce() throws IOException {
    List<String> listed =
        Files.readAllLines(Path.of("../../docs/reference/record-checks.md"), StandardCharsets.UTF_8)
            .stream()
            .filter(line -> line.matches("\\| `[a-z-]+` \\|.*"))
            .map(line -> line.split("`")[1])
            .toList();

    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(Stream.of(Check.values()).map(Check::id).toList());
  }
}
