package dev.holdfast.cli;

import static dev.holdfast.cli.SharedNode.done;
import static dev.holdfast.cli.SharedNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `holdfast explain` against real nodes.
@Tag("thorough")
class ExplainCommandIT {

  private static void createZone(String name) {
    done("zone", "create", name, "--name-server", "ns1.example.net.");
  }

  @Test
  void recordsGetAndExplainNameTheWildcardThatAnswers() {
    createZone("wild.explain.test.");
    done("records", "put", "*.wild.explain.test.", "60", "A", "192.0.2.7");

    Cli get = run("records", "get", "shop.wild.explain.test.");

    assertThat(get.exitCode()).isOne();
    assertThat(get.err())
        .contains("the wildcard *.wild.explain.test. answers")
        .doesNotContain("Nothing was ever live");
    assertThat(done("explain", "Bücher.WILD.explain.test", "a").out())
        .startsWith("xn--bcher-kva.wild.explain.test. A answers with 192.0.2.7 (TTL 60).")
        .contains("so *.wild.explain.test. answers", "Principal ada wrote");
  }

  @Test
  void thePrintedTimeOfAnEditShowsTheAnswerAfterIt() {
    createZone("time.explain.test.");
    done("records", "put", "time.explain.test.", "60", "A", "192.0.2.7");
    String time =
        done("explain", "time.explain.test.").out().replaceAll("(?s).* records at (\\S+Z).*", "$1");

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(done("explain", "time.explain.test.", "--at", time).out())
                .startsWith("At %s, time.explain.test. A answered with 192.0.2.7".formatted(time)));
  }

  @Test
  void wrongInputIsRefusedWithItsArgument() {
    Map.of(
            "a..test",
            "NAME",
            "a.test AAA",
            "TYPE",
            "a.test ANY",
            "TYPE",
            "a.test SOA --at 1h",
            "the audit log has no SOA",
            "a.test --client 300.1.1.1",
            "--client",
            "a.test --at yesterday",
            "--at",
            "a.test --at 2999-01-01T00:00:00Z",
            "is in the future")
        .forEach((arguments, problem) -> {
          Cli wrong = run(("explain " + arguments).split(" "));
          assertThat(wrong.exitCode()).as("%s", wrong).isEqualTo(2);
          assertThat(wrong.err()).contains(problem);
        });
  }

  @Test
  void namesTheStageAndThenTheAbortThatHoldAPlan(@TempDir Path plans) throws IOException {
    String zone = "stage.explain.test.";
    createZone(zone);
    done("records", "put", "a." + zone, "1", "A", "192.0.2.1");
    done("records", "put", "b." + zone, "1", "A", "192.0.2.1");
    done("rollout", "set", zone, "--stages", "10,100", "--wait", "1s", "--approval");
    Files.writeString(
        plans.resolve(zone + "yaml"),
        "a: {type: A, ttl: 1, value: 192.0.2.66}\nb: {type: A, ttl: 1, value: 192.0.2.66}\n");
    Cli submitted = run("plan", "submit", plans.toString(), "--enact");

    assertThat(done("explain", "a." + zone).out())
        .as("%s", submitted)
        .contains("has changed this name, and is in stage 1");
    assertThat(done("explain", "b." + zone).out())
        .contains("answers with 192.0.2.1 ", "! waits", "192.0.2.66", "! stage", "stage 1 of 2");

    done("rollout", "abort", zone, "--reason", "errors");

    assertThat(done("explain", "b." + zone).out())
        .contains("! abort", "aborted by ada", "'holdfast rollout resume %s'".formatted(zone));
  }

  @Test
  void aNodeWithoutALeaderExplainsItsOwnCopyAndReportsThat() {
    try (TestCluster cluster = TestCluster.startThree()) {
      List<String> all = cluster.grpcAddresses();
      Cli.at(all, "zone", "create", "alone.test.", "--name-server", "ns1.example.net.").succeeded();
      RunningNode last = cluster.follower();
      Cli.at(List.of(last.config().self().grpc().toString()), "records", "get", "alone.test.")
          .succeeded();
      cluster.all().stream().filter(it -> it != last).forEach(cluster::stop);

      assertThat(Cli.at(all, "explain", "alone.test.").succeeded().out())
          .contains(
              "NS answers with ns1.example.net.", "cannot reach a leader", "'holdfast status'");
    }
  }
}
