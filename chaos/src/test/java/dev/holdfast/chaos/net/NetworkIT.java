package dev.holdfast.chaos.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Disconnecting and packet loss have their documented effect, and everything is restored at the
/// end.
@Tag("thorough")
class NetworkIT {

  private static Program client(String task) {
    List<String> options =
        new ArrayList<>(JavaCommand.ownOptions(option -> option.startsWith("--")));
    // A run in parallel also has process id 1, and would use the same performance data file.
    options.add("-XX:-UsePerfData");
    return Program.of(
        OwnNamespaces.command(JavaCommand.of(options, NamespaceClient.class, List.of(task))));
  }

  @Test
  void obstaclesAffectTrafficUntilTheyAreRemoved() throws Exception {
    String output = client("visit").output();

    assertThat(output.lines())
        .containsSubsequence(
            "connects at first: true",
            "connects during a cut: false",
            "connects after the cut: true",
            "connects during packet loss: false",
            "connects after the loss: true",
            "is fast with little bandwidth: false",
            "is fast with full bandwidth: true",
            "is fast during a delay: false",
            "is fast after the delay: true");
  }

  @Test
  void processesInANamespaceEndWithTheirParent() throws Exception {
    ChildProcess process = client("stay").start();
    assertThat(process.output().readLine()).isEqualTo("ready");
    List<ProcessHandle> below = process.handle().descendants().toList();
    assertThat(below).hasSizeGreaterThan(1);

    process.kill();

    for (ProcessHandle each : below) {
      each.onExit().get(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS);
    }
    assertThat(below).noneMatch(ProcessHandle::isAlive);
  }
}
