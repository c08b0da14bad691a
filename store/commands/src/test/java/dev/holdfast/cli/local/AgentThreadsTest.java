package dev.holdfast.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.running.DataDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: agents that share a JVM log and fail separately.
class AgentThreadsTest {

  private DataDirectory directory;
  private AgentThreads threads;

  @BeforeEach
  void createDirectory(@TempDir Path path) throws IOException {
    directory = DataDirectory.of(path);
    Files.createDirectory(directory.logs());
    threads = new AgentThreads(directory, Duration.ZERO);
  }

  @Test
  void anAgentAndItsThreadsWriteToItsOwnLog() throws Exception {
    ByteArrayOutputStream common = new ByteArrayOutputStream();
    PrintStream err = AgentThreads.logsByThread(common);
    for (String name : List.of("planner", "enactor-1")) {
      threads
          .start(
              name,
              () -> {
                err.println(name);
                CompletableFuture.runAsync(() -> err.println("child"), Thread::startVirtualThread)
                    .join();
                return 0;
              })
          .join();
    }
    err.print("no agent");

    assertThat(directory.log("planner")).hasContent("planner\nchild");
    assertThat(directory.log("enactor-1")).hasContent("enactor-1\nchild");
    assertThat(common.toString(StandardCharsets.UTF_8)).isEqualTo("no agent");
  }

  @Test
  void anAgentIsStartedAgainAfterAnErrorOrAnExitCodeOfFailure() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    threads
        .start(
            "planner",
            () ->
                switch (starts.incrementAndGet()) {
                  case 1 -> throw new StackOverflowError("thrown by the test");
                  case 2 -> 2;
                  default -> 0;
                })
        .join();

    assertThat(starts).hasValue(3);
    assertThat(new AgentStatus(directory).failures()).isEmpty();
  }
}
