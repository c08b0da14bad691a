package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class LowPriorityTest {

  private static final Path THIS_THREAD = Path.of("/proc/thread-self/stat");
  private static final int NICEST = 19;

  @Test
  void lowersItsThreadsOnLinuxAndNoOthers() throws Exception {
    int usual = nice();
    int lowered = Files.exists(THIS_THREAD) ? Math.min(NICEST, usual + LowPriority.NICE) : usual;

    try (ExecutorService low = Executors.newSingleThreadExecutor(LowPriority.threads("low"))) {
      assertThat(low.submit(LowPriorityTest::nice).get()).isEqualTo(lowered);
    }
    assertThat(nice()).isEqualTo(usual);
  }

  /// Field 19 of the status, which is the 17th after the name. 0 on other systems.
  private static int nice() throws IOException {
    if (!Files.exists(THIS_THREAD)) {
      return 0;
    }
    String status = Files.readString(THIS_THREAD);
    return Integer.parseInt(status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[16]);
  }
}
