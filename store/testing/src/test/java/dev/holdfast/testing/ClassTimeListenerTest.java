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

    // This loop ends when the shell's own user time, in hundredths of a second, reaches a second.
    String loop = "while read -r s </proc/$$/stat && set -- $s && [ ${14} -lt 100 ]; do %s; done";
    Program.of("sh", "-c", loop.formatted("i=0; while [ $((i += 1)) -lt 999 ]; do :; done")).run();

    Duration reported = Duration.ofMillis(Files.exists(Path.of("/proc/self/stat")) ? 900 : 0);
    assertThat(ClassTimeListener.cpuTimeWithChildren()).isGreaterThan(before.plus(reported));
  }
}
