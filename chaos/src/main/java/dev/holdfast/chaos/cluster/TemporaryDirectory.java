package dev.holdfast.chaos.cluster;

import dev.holdfast.file.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A directory for the data of a run, deleted when closed.
public record TemporaryDirectory(Path path) {

  public static TemporaryDirectory create(String prefix) throws IOException {
    return new TemporaryDirectory(Files.createTempDirectory(prefix));
  }

  /// Deletes the directory if it still exists.
  public void delete() {
    try {
      FileTrees.delete(path);
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot delete " + path, problem);
    }
  }
}
