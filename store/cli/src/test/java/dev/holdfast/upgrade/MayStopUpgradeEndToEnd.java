package dev.holdfast.upgrade;

import static dev.holdfast.upgrade.UpgradeEndToEnd.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `cluster may-stop` can judge the nodes with which a rolling upgrade begins.
@Tag("thorough")
class MayStopUpgradeEndToEnd {

  @Test
  void findsANodeOfAnEarlierReleaseHealthy(@TempDir Path folder) throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder)) {
      cluster.first.startAlone(Release.V0_3.launcher());
      cluster.lead(cluster.first);
      cluster.untilAsserted(
          "the only voter is healthy, and must not stop",
          () -> {
            Program.Result result = cluster.command(NEW, "cluster", "may-stop", "n1").run();
            assertThat(result.output()).contains("n1 must not stop", "n1 is healthy.");
            assertThat(result.exitCode()).isEqualTo(1);
          });
    }
  }
}
