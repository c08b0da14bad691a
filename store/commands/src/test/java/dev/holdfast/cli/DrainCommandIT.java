package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.PlannedEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drains by the commands, against a node with a planner and an enactor. The node is the test's
/// own, because an enactor would enact the plans of other tests. All members of pools have the
/// status `up`, so the planner sends no health check.
@Tag("thorough")
class DrainCommandIT {

  private static final String ZONE = "site.test.";
  private static final String SITE = "192.0.2.0/24";

  private TestCluster cluster;
  private final List<Thread> agents = new ArrayList<>();

  private interface Agent {
    void run(HoldfastClient client) throws InterruptedException;
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Thread agent : agents) {
      stop(agent);
    }
    cluster.close();
  }

  @Test
  void drainsEveryNameThatItMayAndExplainsTheOthers(@TempDir Path plans) throws Exception {
    cluster = TestCluster.start();
    Files.writeString(
        plans.resolve(ZONE + "yaml"),
        pooled("web", "192.0.2.1 198.51.100.1", "")
            + pooled("spare", "192.0.2.1 192.0.2.2", "198.51.100.9")
            + pooled("last", "192.0.2.1", "")
            + pooled("guarded", "192.0.2.1 198.51.100.1", "")
            + pooled("frozen", "192.0.2.1 198.51.100.1", "")
            + pooled("edited", "198.51.100.1 198.51.100.2", "")
            + "fixed: {type: A, ttl: 30, value: 192.0.2.1}\n");
    done("zone", "create", ZONE, "--name-server", "ns1.example.net.");
    start(client -> {
      var checks = new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT);
      try (var planner =
          new PlannerLoop(client, "p", plans, Duration.ofMillis(200), Duration.ZERO, checks)) {
        planner.run();
      }
    });
    Thread enactor = startEnactor();
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> run("drain", SITE, "--dry-run").out().contains("would change 4 names"));
    aDrainedLastAddressFailsTheCheckAlthoughNothingDrifts();
    done("guards", "set", ZONE, "--endpoint", "guarded." + ZONE, "--min-addresses", "2");
    done("freeze", "frozen." + ZONE, "--reason", "looking");
    done("records", "put", "edited." + ZONE, "30", "A", "192.0.2.5");

    Cli preview = run("drain", SITE, "--dry-run");
    assertThat(preview.exitCode()).isOne();
    assertThat(preview.out())
        .containsPattern("web.site.test. +192.0.2.1 +becomes 198.51.100.1\n")
        .containsPattern("spare.site.test. +192.0.2.1, 192.0.2.2 +becomes 198.51.100.9\n")
        .contains("web.site.test. A, TTL 30\n  - 192.0.2.1\n")
        .contains("would change 2 names, and 5 would keep a drained address");
    assertThat(done("drains").out()).contains("Nothing is drained.");

    stop(enactor);
    String id = startDrain(SITE);
    Cli drained = run("drains", id, "--wait");
    assertThat(drained.exitCode()).as(drained.toString()).isOne();
    assertThat(drained.out())
        .containsPattern("edited.site.test. +192.0.2.5 +changed manually \\(by ada\\)")
        .containsPattern("fixed.site.test. +192.0.2.1 +not in a pool")
        .containsPattern("frozen.site.test. +192.0.2.1 +frozen \\(by ada: looking\\)")
        .containsPattern("guarded.site.test. +192.0.2.1 +guard min-addresses")
        .containsPattern("last.site.test. +192.0.2.1 +last address")
        .contains("7 names. 5 still answer", "Caches may keep the removed addresses for 30s");
    assertThat(live("spare")).contains("198.51.100.9").doesNotContain("192.0.2.");
    assertThat(done("status").out())
        .contains(SITE + " is drained", "power work", "'holdfast undrain ");
    assertThat(done("health").out()).contains("are drained", SITE, "power work");
    assertThat(done("health", "--output", "json").out()).contains("\"backends\"", SITE);
    assertThat(done("audit").out()).containsPattern("ada +Drain .*192.0.2.0/24.*power work");

    showsConditionsAndCauses();
    startEnactor();
    givesTheEditedNameBack();

    assertThat(run("undrain", "192.0.2.1").err()).contains("more than you named");
    assertThat(done("undrain", SITE, "--dry-run").out()).contains("  + 192.0.2.1");
    assertThat(done("undrain", SITE).out())
        .contains("Drain " + id + " of " + SITE, "  + 192.0.2.1");
    await().atMost(Duration.ofMinutes(2)).until(() -> live("web").contains("192.0.2.1"));

    Cli whole =
        done(
            "drain",
            "192.0.2.1",
            "--suffix",
            "web." + ZONE,
            "--reason",
            "one balancer",
            "--for",
            "2h",
            "--output",
            "json");
    assertThat(whole.out()).contains("\"remainingCount\": \"0\"", "\"until\"");
    assertThat(live("web")).doesNotContain("192.0.2.1");

    stopsWaitingForAReleasedPlannerThatDoesNothing();
  }

  /// @return the id of the drain
  private String startDrain(String network) {
    return done("drain", network, "--reason", "power work", "--for", "2h", "--no-wait")
        .out()
        .lines()
        .findFirst()
        .orElseThrow()
        .replaceFirst(".* ", "");
  }

  private void aDrainedLastAddressFailsTheCheckAlthoughNothingDrifts() {
    await().atMost(Duration.ofMinutes(2)).until(() -> run("drift", "--check").exitCode() == 0);
    done("drain", SITE, "--suffix", "last." + ZONE, "--force", "--reason", "a trial", "--no-wait");
    assertThat(done("drains").out()).contains("(forced)");
    Cli drift = run("drift", "--check");
    assertThat(drift.exitCode()).isOne();
    assertThat(drift.out()).contains("No drift is known", "answers with drained backends: 1 name");
    done("undrain", SITE);
  }

  private void showsConditionsAndCauses() {
    Cli conditions = run("conditions", "--check");
    assertThat(conditions.exitCode()).isOne();
    assertThat(conditions.out())
        .containsPattern(
            "guarded.site.test. +answers with drained backends +first-pool +guard min-addresses")
        .containsPattern(
            "spare.site.test. +on fallback +fallback-pool +- +198.51.100.9 +192.0.2.1 \\(drained\\)");
    assertThat(done("conditions", "web." + ZONE, "--check").out()).contains("degraded");
    assertThat(run("conditions", "fixed." + ZONE).err()).contains("neither pools nor an ALIAS");
    assertThat(done("status").out()).contains("WARNING: 3 names answer with drained backends");
    assertThat(done("records", "history", "web." + ZONE).out())
        .contains("192.0.2.1 is drained (drain)");
  }

  private void givesTheEditedNameBack() {
    done("records", "give-back", "edited." + ZONE);
    await().atMost(Duration.ofMinutes(2)).until(() -> live("edited").contains("198.51.100.2"));
    assertThat(run("records", "give-back", "edited." + ZONE).exitCode()).isOne();
  }

  /// Such a planner stores pools without a definition, so only its own plans can drain the name.
  private void stopsWaitingForAReleasedPlannerThatDoesNothing() {
    var old = PlannedEndpoint.newBuilder().setName("old." + ZONE);
    old.addRecordSetsBuilder().setType("A").setTtlSeconds(30).addValues("203.0.113.1");
    old.addPoolsBuilder()
        .setType("A")
        .setTtlSeconds(30)
        .addValues("203.0.113.1")
        .addValues("203.0.113.2");
    try (HoldfastClient client = cluster.client("agent")) {
      client.plans().submit("pools", () -> List.of(old.build()));
    }
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> run("drain", "203.0.113.1", "--dry-run").out().contains("would change 1 name"));
    String id = startDrain("203.0.113.1");
    Cli stalled = run("drains", id, "--wait", "--stall-timeout", "300ms");
    assertThat(stalled.exitCode()).isNotZero();
    assertThat(stalled.err()).contains("has stopped waiting. The drain stays in force.");
  }

  private static String pooled(String name, String main, String spare) {
    return "%s: {type: A, ttl: 30, values: [%s], dynamic: {pools: {main: {%s%s}%s}, rules: [{pool: main}]}}\n"
        .formatted(
            name,
            main.replace(" ", ", "),
            members(main),
            spare.isEmpty() ? "" : ", fallback: spare",
            spare.isEmpty() ? "" : ", spare: {%s}".formatted(members(spare)));
  }

  private static String members(String addresses) {
    return Stream.of(addresses.split(" "))
        .map("{value: %s, status: up}"::formatted)
        .collect(Collectors.joining(", ", "values: [", "]"));
  }

  private String live(String name) {
    return done("records", "get", name + "." + ZONE).out();
  }

  private Thread startEnactor() {
    return start(client -> new Enactor(client, EnactorOptions.DEFAULT, StepHook.FREE).run());
  }

  private Thread start(Agent agent) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try (HoldfastClient client = cluster.client("agent")) {
                agent.run(client);
              } catch (InterruptedException _) {
                // The test has stopped it.
              }
            });
    agents.add(thread);
    return thread;
  }

  private static void stop(Thread agent) throws InterruptedException {
    agent.interrupt();
    assertThat(agent.join(Duration.ofMinutes(1))).isTrue();
  }

  private Cli run(String... arguments) {
    return Cli.at(
        cluster.grpcAddresses(),
        Stream.concat(Stream.of(arguments), Stream.of("--timeout", "1m")).toArray(String[]::new));
  }

  private Cli done(String... arguments) {
    Cli run = run(arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }
}
