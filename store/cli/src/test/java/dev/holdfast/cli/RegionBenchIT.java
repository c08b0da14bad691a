package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A small region with real planners and enactors: every kind of change reaches DNS at all nodes,
/// and no answer is empty or goes back.
class RegionBenchIT {

  @Test
  @Tag("full-only")
  void everyChangeReachesAllNodes() {
    Cli run =
        Cli.run(
            "bench",
            "region",
            "--endpoints",
            "500",
            "--backends",
            "50",
            "--checks",
            "100",
            "--duration",
            "20s",
            "--json");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    JsonObject report = JsonParser.parseString(run.out()).getAsJsonObject();
    assertThat(report.get("passed").getAsBoolean()).isTrue();
    assertThat(report.get("answers").getAsLong()).isGreaterThan(1000);
    for (String change :
        List.of(
            "backend_down",
            "changed_line",
            "deployment",
            "put",
            "drain",
            "undrain",
            "mass_fail_over",
            "plan_beside_drain")) {
      assertThat(report.getAsJsonObject(change).get("count").getAsLong()).as(change).isPositive();
    }
    assertThat(report.getAsJsonObject("memory_bytes").keySet())
        .containsExactlyInAnyOrder("node", "planner", "enactor");
  }

  @Test
  void reportsAnInvalidOptionBeforeStartingAnything() {
    assertInvalid("--endpoints is 9. It must be 10 to 1000000.", "--endpoints", "9");
    assertInvalid("--backends is 7. It must be a multiple of 5", "--backends", "7");
    assertInvalid("--checks is 295. It must be 300 to 250000.", "--checks", "295");
    assertInvalid("--checks is 301. It must be a multiple of 5", "--checks", "301");
    assertInvalid("--changed is 0. It must be 1 to 10000.", "--changed", "0");
    assertInvalid("--drained is 1000001. It must be 0 to 1000000.", "--drained=1000001");
    assertInvalid("--failures is 601. It must be 1 to 600.", "--failures", "601");
    assertInvalid("--duration is 0 s. It must be greater than 0", "--duration", "0s");
    assertInvalid(
        "--endpoints is 100, which is too few: 60 names have a pool",
        "--endpoints",
        "100",
        "--changed",
        "50");
  }

  private static void assertInvalid(String message, String... options) {
    List<String> line = new ArrayList<>(List.of("bench", "region"));
    line.addAll(List.of(options));
    Cli run = Cli.run(line.toArray(String[]::new));

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }
}
