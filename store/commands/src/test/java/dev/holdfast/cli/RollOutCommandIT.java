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
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rollouts by the commands, against a node with a planner and an enactor. The node is the test's
/// own, because an enactor would enact the plans of other tests.
@Tag("thorough")
class RollOutCommandIT {

  private static final String ZONE = "staged.test.";

  private final ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor();
  private TestCluster cluster;
  @TempDir private Path plans;

  @BeforeEach
  void startWithThreeNames() throws Exception {
    cluster = TestCluster.start();
    done("zone", "create", ZONE, "--name-server", "ns1.example.net.");
    write("192.0.2.1");
    agents.execute(() -> {
      var checks = new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT);
      try (HoldfastClient client = cluster.client("planner");
          var planner =
              new PlannerLoop(client, "p", plans, Duration.ofMillis(200), Duration.ZERO, checks)) {
        planner.run();
      } catch (InterruptedException _) {
        // The test has stopped it.
      }
    });
    agents.execute(() -> {
      try (HoldfastClient client = cluster.client("enactor")) {
        new Enactor(client, EnactorOptions.DEFAULT, StepHook.FREE).run();
      } catch (InterruptedException _) {
        // The test has stopped it.
      }
    });
    awaitOutput("192.0.2.1", "records", "get", "c." + ZONE);
  }

  @AfterEach
  void stop() {
    agents.shutdownNow();
    agents.close();
    cluster.close();
  }

  @Test
  void aSilentGateHoldsTheStageAndAnOperatorAbortsResumesAndApproves() throws Exception {
    try (ServerSocket gate = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      agents.execute(() -> hangUp(gate));
      String url = "http://127.0.0.1:" + gate.getLocalPort();
      done("rollout", "set", ZONE, "--stages", "25%,100%", "--wait", "1s", "--gate", url);
      awaitOutput("Trial:     unclear", "rollout", "show", ZONE);
      write("192.0.2.2");
      awaitOutput("is in stage 1 of 2", "rollout", "show", ZONE);
      awaitOutput("unclear", "rollout", "show", ZONE);
    }
    assertThat(done("rollout", "show", ZONE))
        .contains("is in stage 1 of 2", "] 1 of 3 names", "at 2 names");
    assertThat(run("drift", "--output", "json").out())
        .contains("WAITING_FOR_STAGE", "stage 1 of 2", "no answer");
    assertThat(cluster.leader().currentMetrics())
        .contains("holdfast_rollout_stage{zone=\"staged.test.\"} 1.0");
    assertThat(run("rollout", "approve", ZONE).err()).contains("a gate decides");

    assertThat(done("rollout", "abort", ZONE, "--reason", "no monitoring"))
        .contains("restored 1 name");
    Cli aborted = run("rollout", "show", ZONE, "--wait");
    assertThat(aborted.exitCode()).isOne();
    assertThat(aborted.out()).contains("aborted in stage 1", "no monitoring");
    assertThat(done("records", "list", "--zone", ZONE)).doesNotContain("192.0.2.2");
    assertThat(done("audit")).contains("AbortRollOut", "1 name restored");

    assertThat(run("drift").out()).contains("rollout aborted");

    done("rollout", "set", ZONE, "--stages", "25,100", "--wait", "1s", "--approval");
    done("rollout", "resume", ZONE);
    awaitOutput("goes on with stage 2", "rollout", "approve", ZONE);
    // An approval of a stage that no enactor has filled yet would end the rollout early.
    awaitOutput("] 3 of 3 names", "rollout", "show", ZONE);
    awaitOutput("is done, and has changed 3 names", "rollout", "approve", ZONE);
    assertThat(done("rollout", "show", ZONE, "--wait")).contains("is done");
    assertThat(done("rollout", "show")).containsPattern("staged.test. +done");
    done("rollout", "set", ZONE, "--off");
    assertThat(done("rollout", "show")).contains("No zone has a rollout policy.");

    done("rollout", "set", ZONE, "--wait", "1s", "--approval");
    String override =
        done(
                "override",
                "grant",
                "--rule",
                "zone-not-empty",
                "--at",
                ZONE,
                "--for",
                "10m",
                "--reason",
                "closed")
            .split(" ")[1];
    assertThat(run("zone", "delete", ZONE, "--override", override).err())
        .contains("The rollout policy of zone staged.test. was deleted with it");
  }

  private static void hangUp(ServerSocket gate) {
    try {
      while (true) {
        gate.accept().close();
      }
    } catch (IOException _) {
      // The test has closed the gate.
    }
  }

  private void write(String address) throws IOException {
    Path next = plans.resolve(".next");
    Files.writeString(
        next,
        Stream.of("a", "b", "c")
            .map(name -> "%s: {type: A, ttl: 1, value: %s}\n".formatted(name, address))
            .collect(Collectors.joining()));
    Files.move(next, plans.resolve(ZONE + "yaml"), StandardCopyOption.ATOMIC_MOVE);
  }

  private void awaitOutput(String text, String... arguments) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(run(arguments).out()).contains(text));
  }

  private Cli run(String... arguments) {
    return Cli.at(
        cluster.grpcAddresses(),
        Stream.concat(Stream.of(arguments), Stream.of("--timeout", "1m")).toArray(String[]::new));
  }

  private String done(String... arguments) {
    Cli run = run(arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run.out();
  }
}
