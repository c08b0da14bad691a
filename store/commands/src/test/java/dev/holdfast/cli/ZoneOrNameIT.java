package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a command that lists or shows something takes the zone or name that a newcomer gives it,
/// or names the command that does. Access control is on, and 30 names share a backend that is down.
@Tag("thorough")
class ZoneOrNameIT {
  private static final ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor();
  private static TestCluster cluster;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.start();
    done("zone create eu.test. --name-server ns.example.");
    done("zone create us.test. --name-server ns.example.");
    Files.createDirectories(directory.resolve("zones"));
    PlanRepository files = new PlanRepository(directory);
    int closed = FreePorts.next();
    files.write(
        "eu.test.",
        IntStream.range(10, 40).mapToObj(n -> pool("n" + n, closed)).collect(Collectors.joining())
            + """
            www: {type: CNAME, value: n39.eu.test.}
            far: {type: CNAME, value: web.us.test.}
            db: {type: A, value: 192.0.2.1}
            mail: {type: A, value: 192.0.2.1}
            """);
    files.write("us.test.", pool("web", closed) + pool("''", closed));
    agents.execute(TestAgents.enactor(cluster));
    agents.execute(TestAgents.planner(cluster, files));
    awaitOutput("conditions", "answers with dead backends: 32 names");
    awaitOutput("drift", "2 of 2 zones");
    done("records put db.eu.test. 60 A 192.0.2.2");
    done("records put mail.eu.test. 60 A 192.0.2.2");
    awaitOutput("status", "Drift at 2 names: changed manually");
    for (String zone : List.of("eu.test.", "us.test.")) {
      done("freeze old.%s --reason test".formatted(zone));
      done("override grant --rule never-empty --at old.%s --for 1h --reason test".formatted(zone));
      done("retire allow %s --delay 1h --budget 1/1d --reason test".formatted(zone));
    }
    done("access grant ada admin --store");
    done("access grant planner planner --store");
    done("access grant enactor enactor --store");
    done("access grant bob reader --zone eu.test.");
    done("access enable");
  }

  @AfterAll
  static void stop() {
    agents.shutdownNow();
    agents.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bob | health N39.eu.test              | n39.eu.test. A main: 0 of 1 | n10.
          bob | health www.eu.test.             | n39.eu.test. A main: 0 of 1 | n10.
          ada | health far.eu.test.             | web.us.test. A main: 0 of 1 | n10.
          bob | health far.eu.test.             | holdfast explain far.eu     | us.test.
          bob | health eu.test                  | n10.eu.test. A main         | us.test.
          ada | health --name us.test.          | us.test. A main             | web.
          bob | records list eu.test            | mail.eu.test.               | old.
          ada | records list us.test. --local   | web.us.test.                | eu.test.
          bob | records list db.eu.test         | 192.0.2.2                   | mail.
          bob | records watch db.eu.test --current --for 1ms | 192.0.2.2      | mail.
          bob | conditions eu.test              | dead backends: 30 names     | us.test.
          ada | conditions us.test.             | dead backends: 1 name       | web.
          bob | drift mail.eu.test              | give-back mail.eu.test.     | db.
          ada | drift db.eu.test                | give-back db.eu.test.       | mail.
          ada | drift www.eu.test               | No drift is known at www    | by hand
          bob | traffic eu.test                 | QUERIES                     | us.test.
          ada | zone list www.eu.test           | eu.test.                    | us.test.
          ada | zone secondaries eu.test        | No secondary has            | us.test.
          ada | override list eu.test           | old.eu.test.                | us.test.
          ada | retire list www.eu.test         | eu.test.                    | us.test.
          ada | freezes --under eu.test         | old.eu.test.                | us.test.
          ada | audit --under us.test           | web.us.test.                | 192.0.2.2
          bob | status                          | add one of your zones       | us.test.
          """)
  void showsOnlyTheGivenZoneOrName(String caller, String line, String shown, String other) {
    assertThat(run(caller, line).succeeded().out()).contains(shown).doesNotContain(other);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          health eu.test                | 0 | holdfast health NAME
          conditions us.test            | 0 | --zone us.test.
          freezes eu.test               | 0 | --under eu.test.
          audit eu.test                 | 0 | --under eu.test.
          traffic db.eu.test            | 0 | the whole zone eu.test.
          conditions db.eu.test         | 1 | holdfast explain db.eu.test
          health eu.tset                | 1 | No zone holds eu.tset.
          records list eu.tset          | 1 | No zone holds eu.tset.
          drift eu.tset                 | 1 | There is no zone eu.tset.
          drift db.eu.test --check      | 1 | is in zone eu.test.
          guards list db.eu.test        | 1 | is in zone eu.test.
          rollout show db.eu.test       | 1 | is in zone eu.test.
          source list db.eu.test        | 1 | is in zone eu.test.
          zone signing db.eu.test       | 1 | is in zone eu.test.
          zone export db.eu.test        | 1 | is in zone eu.test.
          health a..b                   | 2 | empty label
          zone list a..b                | 2 | empty label
          health a. --zone eu.test      | 2 | Give only one
          health --name a. --zone a.    | 2 | give one of them
          status eu.test                | 2 | holdfast drift eu.test
          plan list eu.test.            | 2 | holdfast audit --under eu.test.
          plan show db.eu.test          | 2 | holdfast records history db.eu.test
          drains n10.eu.test            | 2 | holdfast conditions n10.eu.test
          target list eu.test           | 2 | covers all zones
          access list eu.test           | 2 | covers all zones
          """)
  void namesTheNextStep(String line, int exitCode, String note) {
    Cli run = run("ada", line);

    assertThat(run.err()).contains(note);
    assertThat(run.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void theBackendsOfANameNeedARoleForIt() {
    assertThat(run("bob", "health --name web.us.test.").err()).contains("not-permitted");
  }

  @Test
  void theCommandsThatStatusPrintsCanBePasted() {
    String status = done("status");
    List<String> commands =
        status
            .lines()
            .filter(it -> it.startsWith("  Which"))
            .map(it -> it.split("holdfast ")[1])
            .toList();

    assertThat(status)
        .contains("'holdfast health n10.eu.test.'", "'holdfast unfreeze old.us.test.'")
        .doesNotContain("NAME", "ZONE");
    assertThat(commands)
        .map(it -> Cli.run(it.split(" ")).succeeded().out())
        .satisfiesExactly(
            conditions -> assertThat(conditions).contains("'holdfast health n10.eu.test.'"),
            drift -> assertThat(drift).containsOnlyOnce("give-back"),
            health -> assertThat(health).contains("health state: down"));
  }

  private static String pool(String label, int port) {
    return """
    %s:
      type: A
      value: 127.0.0.1
      dynamic: {pools: {main: {values: [{value: 127.0.0.1}]}}, rules: [{pool: main}]}
      octodns: {healthcheck: {protocol: TCP, port: %d}}
    """
        .formatted(label, port);
  }

  private static void awaitOutput(String line, String text) {
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(done(line)).contains(text));
  }

  private static Cli run(String caller, String line) {
    return Cli.run(
        Cli.with(
            line.split(" "), "--server", cluster.grpcAddresses().getFirst(), "--caller", caller));
  }

  private static String done(String line) {
    return run("ada", line).succeeded().out();
  }
}
