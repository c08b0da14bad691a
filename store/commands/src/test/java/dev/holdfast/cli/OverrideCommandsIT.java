package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: each refusal by a guard prints one command, and that command gets the change past the
/// guard, and no other change.
@Tag("thorough")
class OverrideCommandsIT {

  private static final String REPEAT = "repeat the command with --grant-override --reason TEXT";
  private static final String TIME = "until (\\S+ )?\\d\\d:\\d\\d UTC";
  private static final AtomicInteger TESTS = new AtomicInteger();

  private final String zone = "past%d.test.".formatted(TESTS.incrementAndGet());
  private TestCluster cluster = SharedNode.cluster();
  @TempDir Path directory;

  @BeforeEach
  void createTheZone() {
    done("zone create ZONE --name-server ns1.example.net.");
    done("guards set ZONE --max-removal 50% --velocity 60%/1h");
    done("records put www.ZONE 60 A 192.0.2.1 192.0.2.2");
  }

  @Test
  void aRefusedDeletionNamesTheOptionThatPermitsIt() {
    assertThat(refused("records delete www.ZONE"))
        .contains("(never-empty)", "(max-removal)", "(velocity)")
        .containsOnlyOnce(REPEAT);
    assertThat(refused("records delete www.ZONE --dry-run"))
        .contains("--grant-override --reason TEXT");
    assertThat(run("records delete www.ZONE --grant-override").exitCode()).isEqualTo(2);
    assertThat(run("records delete www.ZONE --override").exitCode()).isEqualTo(2);
    assertThat(run("records delete www.ZONE --grant-override --override 1 --reason x").exitCode())
        .isEqualTo(2);
    assertThat(run("records delete www.ZONE --dry-run --grant-override --reason x").exitCode())
        .isEqualTo(2);
    assertThat(done("records list --zone ZONE").out()).contains("192.0.2.1");

    assertThat(done("records delete www.ZONE --grant-override --reason closed").err())
        .contains("has lifted max-removal, never-empty, velocity at www." + zone)
        .doesNotContain("Warning");

    assertThat(done("records list --zone ZONE").out()).doesNotContain("192.0.2.1");
    assertThat(done("override list").out()).doesNotContain(zone);
  }

  @Test
  void aBareOverrideOptionGrantsWithOneWarningThatStaysOutOfTheJson() {
    Cli run = done("records delete --override www.ZONE --reason closed --output json");

    assertThat(run.err()).containsOnlyOnce("Warning: --override without an id is deprecated");
    assertThat(run.out()).startsWith("{").doesNotContain("deprecated");
    assertThat(done("records list --zone ZONE").out()).doesNotContain("192.0.2.1");
  }

  @Test
  void anEmptyIdGrantsNothingAndChangesNothing() {
    for (String command :
        List.of("records delete www.ZONE", "records put www.ZONE 60 TXT a", "zone delete ZONE")) {
      for (String id : List.of("", " ", "\n", ",", ",1")) {
        assertUsageError("--override ", command + " --reason x --override", id);
        assertUsageError("--override ", command + " --reason x", "--override=" + id);
      }
    }
    assertUsageError("--override is empty", "plan enact 1 --override", "");

    assertThat(done("records list --zone ZONE").out()).contains("192.0.2.1").doesNotContain("TXT");
    assertThat(done("override list").out()).doesNotContain(zone);
  }

  private void assertUsageError(String message, String line, String lastArgument) {
    Cli run =
        SharedNode.run(
            Stream.concat(Stream.of(line.replace("ZONE", zone).split(" ")), Stream.of(lastArgument))
                .toArray(String[]::new));
    assertThat(run.exitCode()).as(run.toString()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }

  @Test
  void aRefusalThatNoOverrideLiftsGetsNeitherAnOverrideNorAdvice() {
    done("freeze --zone ZONE --reason maintenance");

    assertThat(refused("records put www.ZONE 60 A 192.0.2.9 --grant-override --reason moved"))
        .contains("frozen")
        .doesNotContain(REPEAT);
    assertThat(done("override list").out()).doesNotContain(zone);
    done("unfreeze --zone ZONE");
  }

  @Test
  void oneOverrideCoversMoreRefusalsThanAnErrorHasSpaceFor() throws IOException {
    String hosts =
        IntStream.rangeClosed(1, 50)
            .mapToObj("host%d A 192.0.2.%1$d\n"::formatted)
            .collect(Collectors.joining());
    done("zone import " + zoneFile(hosts));
    String emptying = "zone import %s --replace".formatted(zoneFile(""));
    assertThat(refused(emptying)).contains("more refusals", REPEAT);

    assertThat(done(emptying + " --grant-override --reason closed").err()).contains("at 51 names");

    assertThat(done("records list --zone ZONE").out()).doesNotContain("192.0.2.");
    assertThat(done("override list").out()).doesNotContain(zone);
  }

  @Test
  void anOverrideForAPlanLiftsHiddenRefusalsTooAndServesNoOtherPlan() throws IOException {
    Path transaction =
        Files.writeString(
            directory.resolve("variants.json"),
            """
            {"then": {"put": [{"name": "geo.%s", "type": "A", "ttlSeconds": 60, "values": ["192.0.2.1", "192.0.2.2"],
              "variants": [{"subnets": ["10.0.0.0/8"], "values": ["192.0.2.3"]}]}]}}
            """
                .formatted(zone));
    done("records transact " + transaction);
    String other = submit("geo: {type: A, value: 192.0.2.8}");
    String plan = submit("geo: {type: A, value: 192.0.2.9}");
    String command = "override grant --plan %s --reason ".formatted(plan);
    assertThat(refused("plan enact " + plan))
        .contains("(keep-variants)", "--plan %s --rule keep-variants --at geo.".formatted(plan))
        .doesNotContain("max-removal");

    assertThat(done(command + "simpler").out())
        .contains("lifts keep-variants, max-removal, velocity at geo." + zone);

    assertThat(done("override list").out()).contains("the files of plan " + plan);
    assertThat(refused("plan enact " + other)).contains("(keep-variants)");
    done("plan enact " + plan);
    assertThat(done(command + "again").out()).contains("No guard refuses");
  }

  /// `www` waits for a dead backend in the same plan as the deletions. The test has its own node,
  /// because other tests expect that no planner reports to the shared one.
  @Test
  void theCommandThatDriftPrintsLiftsOnlyTheRefusalsOfItsRows() throws IOException {
    try (TestCluster own = TestCluster.start()) {
      cluster = own;
      done("zone create ZONE --name-server ns1.example.net.");
      done("guards set ZONE --max-removal 50% --velocity 60%/1h");
      done("records put old.ZONE 60 A 192.0.2.9");
      done("records put a,b.ZONE 60 A 192.0.2.9");
      String pool =
          """
          www:
            type: A
            value: %s
            octodns: {healthcheck: {protocol: TCP, port: 80}}
            dynamic: {pools: {main: {values: [{value: %1$s}]}}, rules: [{pool: main}]}
          """;
      reportBackends("127.0.0.2", "127.0.0.3");
      done("plan enact " + submit(pool.formatted("127.0.0.2")));
      String plan = submit(pool.formatted("127.0.0.3") + "old: []\n'a,b': []", " --source files");
      String names = "a\\044b.%s,old.%1$s".formatted(zone);
      String command =
          "override grant --plan %s --rule max-removal,never-empty,velocity --at %s --reason TEXT";
      for (String line : List.of("plan diff " + plan, "explain old.ZONE")) {
        assertThat(run(line).out()).contains(command.formatted(plan, "old." + zone));
      }
      assertThat(run("drift ZONE").out())
          .contains("(never-empty); also refused by max-removal and velocity")
          .contains("--plan %s --rule dead-answer --at www.%s ".formatted(plan, zone))
          .contains("'holdfast " + command.formatted(plan, '"' + names + '"') + "'");

      Cli granted = done(command.formatted(plan, names));

      assertThat(granted.out())
          .contains("lifts max-removal, never-empty, velocity at")
          .doesNotContain("www");
      assertThat(granted.err()).contains("A part of the plan still waits");
      assertThat(run("plan diff " + plan).out())
          .contains("(dead-answer)")
          .doesNotContain("never-empty");
    }
  }

  @Test
  void driftShowsTheHiddenRefusalsThatItsCommandLifts() throws IOException {
    done("records put docs.ZONE 60 CNAME www.ZONE");
    done("records put api.ZONE 60 A 192.0.2.1");
    String plan = submit("www: {type: A, value: 192.0.2.9}\napi: []", " --source hidden-refusals");
    String command =
        "override grant --plan %s --rule max-removal,velocity --at docs.%s,www.%2$s --reason TEXT"
            .formatted(plan, zone);

    assertThat(done("drift www.ZONE").out())
        .contains("also refused by velocity, and by max-removal and velocity at docs." + zone)
        .contains("'holdfast " + command + "'");
    done(command);

    assertThat(run("plan diff " + plan).out()).contains("would be refused at 1", "(never-empty)");
    done("plan abandon " + plan);
    done("source forget hidden-refusals");
  }

  private void reportBackends(String up, String down) {
    HealthCheck.Options check = new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");
    var report = ReportBackendsRequest.newBuilder().setPlanner("planner-1");
    for (String address : List.of(up, down)) {
      report
          .addBackendsBuilder()
          .setCheck(check.at(RdataText.parse(RecordType.A, address)).key())
          .setProblem(address.equals(down) ? "connection refused" : "");
    }
    try (HoldfastClient client = cluster.client("ada")) {
      client.backends().report(report.build());
    }
  }

  @Test
  void aRuleOrANameAloneSelectsAmongTheRefusalsOfAPlan() throws IOException {
    done("guards set ZONE --max-removal 50% --velocity 60%/1h --ttl-range 30s..1d");
    done("records put api.ZONE 60 A 192.0.2.1");
    String plan =
        submit("api: {type: A, ttl: 5, value: 192.0.2.1}\nwww: {type: A, value: 192.0.2.9}");
    String grant = "override grant --reason meant --plan %s ".formatted(plan);
    assertThat(refused(grant + "--rule ttl-range --at www.ZONE"))
        .contains("has no refusal by ttl-range at www." + zone);
    assertThat(done("override list").out()).doesNotContain(zone);

    Cli first = done(grant + "--rule ttl-range");
    assertThat(first.out()).contains("lifts ttl-range at api." + zone).doesNotContain("www");
    assertThat(first.err()).contains("still waits");
    assertThat(done(grant + "--rule max-removal --at www.ZONE").err()).contains("still waits");
    Cli last = done(grant + "--at WWW.ZONE");

    assertThat(last.out()).contains("lifts velocity at www." + zone);
    assertThat(last.err()).doesNotContain("still waits");
    done("plan enact " + plan);
  }

  @Test
  void anOverrideForAPlanDoesNotSkipTheStagesOfARollout() throws IOException {
    done("records put api.ZONE 60 A 192.0.2.1");
    done("records put db.ZONE 60 A 192.0.2.1");
    done("rollout set ZONE --stages 1%,100% --wait 1h --approval");
    String plan =
        submit(
            """
            api: {type: A, value: 192.0.2.9}
            db: {type: A, value: 192.0.2.9}
            www: {type: A, value: 192.0.2.9}
            """);

    Cli granted = done("override grant --plan %s --reason moved".formatted(plan));

    assertThat(granted.out()).contains("lifts max-removal, velocity at www." + zone);
    assertThat(granted.err()).contains("A part of the plan still waits");
    assertThat(refused("plan enact " + plan)).contains("(staged-rollout)");
  }

  @Test
  void aWaitSaysWhenItEnds() {
    done("records put www.ZONE 60 A 192.0.2.1 192.0.2.3");
    assertThat(refused("records put www.ZONE 60 A 192.0.2.3 192.0.2.4"))
        .containsPattern(TIME + " .velocity.");

    done("retire allow ZONE --delay 1h --budget 1/1d");
    done("records put a.ZONE 60 A 192.0.2.1");
    done("records put b.ZONE 60 A 192.0.2.1");
    done("records delete a.ZONE");
    assertThat(refused("records delete b.ZONE")).containsPattern(TIME + " .retirement.");
  }

  @Test
  void theFloorIsSetAndShownWithItsShare() {
    assertThat(done("guards set ZONE --max-names-changed 20%/1h --change-floor 2").out())
        .contains("--max-endpoints-changed 20%/1h --change-floor 2");
    assertThat(done("guards show www.ZONE").out()).contains("within 1 h, or 2 if that is more");
    done("records put www.ZONE 60 A 192.0.2.3");
    done("records put www.ZONE 60 A 192.0.2.4");

    assertThat(refused("records put www.ZONE 60 A 192.0.2.5"))
        .containsPattern("or its floor of 2 " + TIME);
    assertThat(done("guards set ZONE --max-names-changed 20%/1h").err())
        .contains("--change-floor 2");
    assertThat(run("guards set ZONE --change-floor 2").exitCode()).isEqualTo(2);
  }

  private Path zoneFile(String hosts) throws IOException {
    return Files.writeString(
        directory.resolve(zone + "zone"),
        "$ORIGIN %s\n$TTL 60\n@ SOA ns1 ops 1 3600 600 604800 60\n@ NS ns1.example.net.\n%s"
            .formatted(zone, hosts));
  }

  /// Returns the generation of the plan.
  private String submit(String entries) throws IOException {
    return submit(entries, "");
  }

  private String submit(String entries, String options) throws IOException {
    Path file = Files.writeString(directory.resolve(zone + "yaml"), entries);
    return done("plan submit " + file + options).out().split(" ")[1];
  }

  private Cli run(String line) {
    return Cli.at(cluster.grpcAddresses(), line.replace("ZONE", zone).split(" "));
  }

  private Cli done(String line) {
    return run(line).succeeded();
  }

  private String refused(String line) {
    Cli run = run(line);
    assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
    return run.err();
  }
}
