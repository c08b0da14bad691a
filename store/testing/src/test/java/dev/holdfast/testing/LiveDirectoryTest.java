package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A directory can be read while its files are renamed.
class LiveDirectoryTest {

  @TempDir Path directory;

  @Test
  void readsTheFilesThatStayWhileAnotherIsRenamed() throws Exception {
    Path stays =
        Files.writeString(Files.createDirectory(directory.resolve("raft")).resolve("log"), "x");
    Path moves = Files.writeString(directory.resolve("start"), "x");
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService node = Executors.newSingleThreadExecutor()) {
      Future<?> renaming =
          node.submit(() -> {
            while (!done.get()) {
              Files.move(Files.move(moves, directory.resolve("start.part")), moves);
            }
            return null;
          });
      try {
        for (int i = 0; i < 5000; i++) {
          assertThat(LiveDirectory.find(directory, "log")).isEqualTo(stays);
        }
      } finally {
        done.set(true);
      }
      renaming.get();
    }

    assertThat(LiveDirectory.read(stays).orElseThrow()).containsExactly('x');
    assertThat(LiveDirectory.read(directory.resolve("start.part"))).isEmpty();
  }

  @Test
  void aMissingDirectoryIsAnError() {
    assertThatIOException().isThrownBy(() -> LiveDirectory.files(directory.resolve("missing")));
  }
}
