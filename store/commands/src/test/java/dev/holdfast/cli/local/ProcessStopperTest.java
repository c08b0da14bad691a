package dev.holdfast.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.running.ProcessIdentity;
import dev.holdfast.cli.running.RunningProcess;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Processes get a signal to stop and are killed if they do not. Foreign processes are left alone.
class ProcessStopperTest {

  private final List<ChildProcess> started = new ArrayList<>();
  private final List<String> reports = new ArrayList<>();

  @AfterEach
  void endAll() {
    started.forEach(ChildProcess::kill);
  }

  @Test
  void stopsAProcessWithoutKillingIt() throws IOException {
    RunningProcess node = start("node-1", "sleep 600");
    new ProcessStopper(TestTimeouts.WAIT, reports::add).end(List.of(node));
    assertThat(node.isAlive()).isFalse();
    assertThat(reports).isEmpty();
  }

  @Test
  void killsAProcessThatDoesNotStopAndReportsIt() throws IOException, InterruptedException {
    ChildProcess unresponsive = script("trap '' TERM; echo up; while :; do sleep 1; done");
    RunningProcess node = running("node-1", unresponsive);
    new ProcessStopper(Duration.ofMillis(300), reports::add).end(List.of(node));
    assertThat(unresponsive.waitFor()).isEqualTo(137);
    assertThat(reports).singleElement().asString().contains("node-1", "is killed");
  }

  @Test
  void leavesAnotherProcessWithTheSameIdAlone() throws IOException {
    ChildProcess other = Program.of("sleep", "60").start();
    started.add(other);
    RunningProcess node =
        new RunningProcess("node-1", new ProcessIdentity(other.pid(), "another boot/1"));
    new ProcessStopper(Duration.ofSeconds(1), reports::add).end(List.of(node));
    assertThat(other.isAlive()).isTrue();
    assertThat(reports).singleElement().asString().contains("node-1", "left alone");
  }

  @Test
  void stopsAgentsBeforeNodes() throws IOException {
    ChildProcess enactor =
        script("trap 'sleep 0.3; exit' TERM; echo up; while :; do sleep 0.1; done");
    ChildProcess node =
        script(
            "trap 'kill -0 %d 2>/dev/null && echo early || echo late; exit' TERM; echo up; while :; do sleep 0.1; done"
                .formatted(enactor.pid()));
    new ProcessStopper(TestTimeouts.WAIT, reports::add)
        .end(List.of(running("node-1", node), running("enactor-1", enactor)));
    assertThat(node.output().readLine()).isEqualTo("late");
    assertThat(reports).isEmpty();
  }

  /// A running script that has printed `up`.
  private ChildProcess script(String text) throws IOException {
    ChildProcess process = Program.of("sh", "-c", text).start();
    started.add(process);
    assertThat(process.output().readLine()).isEqualTo("up");
    return process;
  }

  private RunningProcess start(String name, String command) throws IOException {
    ChildProcess process = Program.of(command.split(" ")).start();
    started.add(process);
    return running(name, process);
  }

  private static RunningProcess running(String name, ChildProcess process) {
    return new RunningProcess(name, ProcessIdentity.of(process.handle()).orElseThrow());
  }
}
