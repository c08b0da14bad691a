package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// External providers by the command, against a real node.
@Tag("thorough")
class TargetCommandsIT {

  @TempDir Path directory;

  /// Submits a plan for two endpoints and returns its generation.
  private String plan(String zone) throws IOException {
    SharedNode.run("zone", "create", zone, "--name-server", "ns1.test.");
    Path plans = Files.createDirectories(directory.resolve(zone));
    Files.writeString(
        plans.resolve(zone + "yaml"),
        """
        a: {type: A, value: 192.0.2.1}
        b: {type: A, value: 192.0.2.1}
        """);
    SharedNode.done("plan", "submit", plans.toString());
    String[] newest = SharedNode.done("plan", "list").lines().get(1).strip().split(" +");
    return newest[0];
  }

  @Test
  void aPlanIsClaimedReportedShownAndForgotten() throws IOException {
    String plan = plan("one.target.test.");

    Cli claim = SharedNode.done("target", "claim", "edge-1", "--plan", plan, "--for", "1h");
    Cli report = SharedNode.done("target", "report", "edge-1", "--plan", plan, "--all");

    assertThat(claim.out()).contains("Plan " + plan + " is claimed for edge-1 until");
    assertThat(report.out()).contains("2 names reported, 0 reported before, 0 refused");
    assertThat(SharedNode.done("target", "list").out())
        .containsPattern("edge-1 +%s +2 +%s \\(2\\)".formatted(plan, plan));
    assertThat(SharedNode.done("target", "show", "edge-1").out())
        .contains("CLAIMED PLAN", "a.one.target.test.", "b.one.target.test.", "ada");
    SharedNode.done("target", "forget", "edge-1", "--reason", "switched off");
    assertThat(SharedNode.run("target", "show", "edge-1").err()).contains("no target 'edge-1'");
    assertThat(SharedNode.run("target", "forget", "edge-1").exitCode()).isEqualTo(1);
  }

  @Test
  void refusesOnlyReportedEndpointsOutsideThePlan() throws IOException {
    String plan = plan("two.target.test.");

    Cli report =
        SharedNode.run(
            "target",
            "report",
            "edge-2",
            "--plan",
            plan,
            "--at",
            "a.two.target.test.,c.two.target.test.");

    assertThat(report.exitCode()).isEqualTo(1);
    assertThat(report.out())
        .contains("1 name reported, 0 reported before, 1 refused")
        .contains("does not contain c.two.target.test. (not-in-plan)");
  }

  @Test
  void refusesAnInvalidTargetName() {
    Cli run = SharedNode.run("target", "claim", "Edge 1", "--plan", "1", "--for", "1h");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("TARGET: 'Edge 1' is no target's name");
  }
}
