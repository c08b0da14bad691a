package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClassTimeListenerTest {

  @Test
  void countsTheCpuTimeOfAChildThatHasEndedWhereLinuxReportsIt() throws Exception {
    Duration before = ClassTimeListener.cpuTimeWithChildren();

    // The kernel ends this loop after one second of CPU time.
    Program.of("sh", "-c", "ulimit -t 1; while :; do :; done").run();

    Duration reported = Duration.ofMillis(Files.exists(Path.of("/proc/self/stat")) ? 900 : 0);
    assertThat(ClassTimeListener.cpuTimeWithChildren()).isGreaterThan(before.plus(reported));
  }
}
