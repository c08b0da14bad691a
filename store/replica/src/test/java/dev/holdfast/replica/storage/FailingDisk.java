package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// A disk that fails at one step of replacing one file, until it is closed: with an I/O error, or
/// with a power cut, after which the process does nothing more.
public final class FailingDisk implements AutoCloseable {

  /// An error, so that no code handles it.
  static final class PowerCut extends Error {
    private static final long serialVersionUID = 1L;
  }

  private final AtomicInteger failures = new AtomicInteger();

  private FailingDisk(Path file, String step, boolean powerCut) {
    AtomicFile.use((at, target) -> {
      if (at.name().equals(step) && target.endsWith(file)) {
        failures.incrementAndGet();
        if (powerCut) {
          throw new PowerCut();
        }
        throw new IOException("No space left on device");
      }
    });
  }

  /// @param file the end of the path of the file that cannot be written
  public static FailingDisk fullAt(String step, String file) {
    return new FailingDisk(Path.of(file), step, false);
  }

  static FailingDisk powerCutAt(String step, String file) {
    return new FailingDisk(Path.of(file), step, true);
  }

  static List<String> steps() {
    return Arrays.stream(AtomicFile.Step.values()).map(Enum::name).toList();
  }

  public int failures() {
    return failures.get();
  }

  @Override
  public void close() {
    AtomicFile.use((_, _) -> {});
  }
}
