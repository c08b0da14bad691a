package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.ReportBackendsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The health of backends by the command, against a real node.
@Tag("thorough")
class HealthCommandIT {

  private static final String TIME = "[0-9-]+T[0-9:]+Z";

  @Test
  void showsPoolsBackendsReportsAndWhatWouldChange(@TempDir Path directory) throws IOException {
    assertThat(SharedNode.done("health").out()).contains("No planner reports backends.");
    try (HoldfastClient client = HoldfastClient.connect(SharedNode.cluster().grpcAddresses())) {
      report(client, "host-1", "status 503");
      report(client, "host-2", "");
      report(client, "host-3", "timeout");
    }

    assertThat(SharedNode.done("health").out())
        .matches(
            """
            www.test. A main: 0 of 1 backend up
              down  TCP 192.0.2.1 port 443
                    health state: down since %1$s, status 503
                    host-1: down since %1$s, status 503
                    host-2: up since %1$s
                    host-3: down since %1$s, timeout
                    goes up when 1 more planner reports it up
            """
                .formatted(TIME));
    Path plans =
        Files.writeString(
            directory.resolve("test.yaml"),
            """
            www:
              type: A
              value: 192.0.2.9
              dynamic:
                pools: {main: {values: [{value: 192.0.2.1}, {value: 192.0.2.2}]}}
                rules: [{pool: main}]
              octodns: {healthcheck: {protocol: TCP, port: 443}}
            """);
    assertThat(SharedNode.done("health", "--plans", plans.toString()).out())
        .endsWith(
            """
                    goes up when 1 more planner reports it up
                      www.test. A becomes 192.0.2.1, 192.0.2.2
            """);
    assertThat(SharedNode.done("health", "--output", "json").out())
        .contains("\"check\": \"TCP 192.0.2.1 port 443\"", "\"down\": true", "\"host-3\"");
  }

  @Test
  void showsALostPlannerUntilItIsForgotten() {
    try (TestCluster cluster = TestCluster.start();
        HoldfastClient client = cluster.client("site")) {
      Supplier<String> health = () -> Cli.at(cluster.grpcAddresses(), "health").succeeded().out();
      report(client, "running", "timeout");
      report(client, "gone", "");
      cluster.leader().skip(Duration.ofSeconds(15));
      for (int i = 0; i < 5; i++) {
        report(client, "running", "timeout");
        cluster.leader().skip(Duration.ofSeconds(15));
      }
      assertThat(health.get())
          .contains("health state: down")
          .containsPattern("gone: has lost its votes; last report at " + TIME);

      Cli.at(cluster.grpcAddresses(), "drift", "--forget", "gone", "--reason", "a test")
          .succeeded();

      report(client, "running", "timeout");
      assertThat(health.get()).contains("running: down").doesNotContain("gone");
    }
  }

  private static void report(HoldfastClient client, String planner, String problem) {
    BackendReport backend =
        BackendReport.newBuilder()
            .setCheck("TCP 192.0.2.1 port 443")
            .setProblem(problem)
            .addPools("www.test. A main")
            .build();
    client
        .backends()
        .report(
            ReportBackendsRequest.newBuilder().setPlanner(planner).addBackends(backend).build());
  }
}
