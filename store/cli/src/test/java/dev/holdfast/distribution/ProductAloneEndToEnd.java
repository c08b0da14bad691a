package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A distribution without the jars of the commands that check and compare.
@Tag("full-only")
class ProductAloneEndToEnd {

  @TempDir Path directory;

  private Terminal terminal;

  @BeforeEach
  void copyTheProduct() throws Exception {
    Path product = Distribution.copyProduct(directory.resolve("product"));
    terminal = new Terminal(product.resolve("bin/holdfast"), directory);
  }

  @AfterEach
  void nothingIsLeftRunning() throws Exception {
    terminal.end();
  }

  @Test
  void aClusterRunsAndChanges() throws Exception {
    terminal.done("warm-up", "--load", "1s");
    terminal.done("up", "--detach", "--base-port", Integer.toString(terminal.basePort()));
    assertThat(call("status").out()).contains("node-1", "node-2", "node-3", "leader");
    call("records", "put", "new.eu.example.", "60", "A", "192.0.2.3");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> terminal.everyNodeAnswers("new.eu.example.", "192.0.2.3"));

    Path plan = directory.resolve("eu.example.yaml");
    Files.writeString(plan, "alone: {type: A, ttl: 60, value: 203.0.113.1}\n");
    call("plan", "submit", plan.toString(), "--enact");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> terminal.everyNodeAnswers("alone.eu.example.", "203.0.113.1"));

    assertThat(call("zone", "export", "eu.example.").out()).contains("203.0.113.1");
    call("bench", "--keys", "10", "--warm-up", "0s", "--duration", "1s");
    terminal.done("down");
  }

  private Script.Run call(String... arguments) throws Exception {
    String timeout = "--timeout=%ds".formatted(TestTimeouts.WAIT.toSeconds());
    return terminal.done(
        Stream.concat(Stream.of(arguments), Stream.of(timeout)).toArray(String[]::new));
  }
}
