package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// SIGHUP makes a planner of the distribution read its files, and ends neither it nor an enactor.
@Tag("thorough")
class HangupIT {

  @TempDir Path directory;

  @Test
  void anEditGoesLiveAtSighupThroughAnEnactorThatGotTheSignalToo() throws Exception {
    Path plans = Files.createDirectory(directory.resolve("plans"));
    Files.writeString(plans.resolve("hangup.test.yaml"), "www: {type: A, value: 192.0.2.1}\n");
    try (TestCluster cluster = TestCluster.start();
        HoldfastClient client = cluster.client("ada");
        ChildProcess enactor = start(cluster, "enactor");
        ChildProcess planner = start(cluster, "planner", plans.toString(), "--settle", "1h")) {
      client.zones().create(EmptyZone.named("hangup.test."));
      await().atMost(TestTimeouts.WAIT).until(() -> planner.printed().contains("Waiting until"));
      // A signal during the start is ignored, so it is repeated.
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> {
            enactor.signal("HUP");
            return enactor.printed().contains("SIGHUP has no effect");
          });

      planner.signal("HUP");

      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> client.recordSets().find("www.hangup.test.").isPresent());
      assertThat(planner.printed()).contains("Reading all plan files again.");
      assertThat(List.of(planner, enactor)).allMatch(ChildProcess::isAlive);
    }
  }

  private ChildProcess start(TestCluster cluster, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Distribution.LAUNCHER.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--server", String.join(",", cluster.grpcAddresses())));
    return Program.of(command).logTo(directory.resolve(arguments[0] + ".log")).start();
  }
}
