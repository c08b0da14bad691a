package dev.holdfast.cli;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;

/// A real planner and a real enactor within the JVM of a test. Each runs until its thread is
/// interrupted.
final class TestAgents {
  private TestAgents() {}

  static Runnable enactor(TestCluster cluster) {
    return () -> {
      try (HoldfastClient client = cluster.client("enactor")) {
        new Enactor(client, EnactorOptions.DEFAULT, StepHook.FREE).run();
      } catch (InterruptedException _) {
        // The test has stopped it.
      }
    };
  }

  static Runnable planner(TestCluster cluster, PlanRepository files) {
    return () -> {
      try (HoldfastClient client = cluster.client("planner");
          var planner =
              new PlannerLoop(
                  client,
                  files.root().getFileName().toString(),
                  Path.of(files.zones()),
                  Duration.ofMillis(200),
                  Duration.ofMillis(200),
                  new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT))) {
        planner.run();
      } catch (InterruptedException _) {
        // The test has stopped it.
      }
    };
  }
}
