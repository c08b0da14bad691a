package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A step of the wall clock does not stop the timeouts of Ratis. The node runs in a process of its
/// own, whose clock libfaketime sets from a file.
@Tag("thorough")
class ClockStepTest {

  private static final String CLOCK = "clock";

  @Test
  void pendingTimeoutsFireAfterTheClockIsSetBack(@TempDir Path directory) throws Exception {
    Files.writeString(directory.resolve(CLOCK), "+0\n");

    // The program `faketime` finds the library. Its variable would take precedence over the file.
    Program.Result result =
        Program.of(
                "faketime",
                "-m",
                "-f",
                "+0",
                "env",
                "-u",
                "FAKETIME",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                Node.class.getName(),
                directory.toString())
            .withVariables(
                Map.of(
                    "CLASSPATH", System.getProperty("java.class.path"),
                    "FAKETIME_TIMESTAMP_FILE", directory.resolve(CLOCK).toString(),
                    "FAKETIME_CACHE_DURATION", "1",
                    "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                    "FAKETIME_FORCE_MONOTONIC_FIX", "0"))
            .run();

    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  static final class Node {

    /// The process notices the step before this, because it reads the file once a second.
    private static final TimeDuration TIMEOUT = TimeDuration.valueOf(3, TimeUnit.SECONDS);

    private Node() {}

    static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      try (Cluster cluster = Cluster.unstarted(directory, Cluster.NODES)) {
        cluster.start("n1", config -> config.with(Cluster.NO_ELECTION));
        Instant before = Instant.now();

        // Ratis chooses a timer by the number of pending timeouts, so these reach all timers.
        CountDownLatch pending = new CountDownLatch(TimeoutExecutor.MAXIMUM_POOL_SIZE);
        for (int timer = 0; timer < TimeoutExecutor.MAXIMUM_POOL_SIZE; timer++) {
          TimeoutExecutor.getInstance().onTimeout(TIMEOUT, pending::countDown, _ -> {});
        }
        Path next = Files.writeString(directory.resolve("next"), "-1h\n");
        Files.move(next, directory.resolve(CLOCK), StandardCopyOption.ATOMIC_MOVE);

        await("the step")
            .atMost(TestTimeouts.WAIT)
            .until(() -> Instant.now().isBefore(before.minus(Duration.ofMinutes(30))));
        await("all timeouts").atMost(TestTimeouts.WAIT).until(() -> pending.getCount() == 0);
      }
    }
  }
}
