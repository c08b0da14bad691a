package dev.holdfast.chaos.cluster;

import dev.holdfast.file.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A folder for the data of a run, deleted when closed.
public record TemporaryFolder(Path path) {

  public static TemporaryFolder create(String prefix) throws IOException {
    return new TemporaryFolder(Files.createTempDirectory(prefix));
  }

  /// Deletes the folder if it still exists.
  public void delete() {
    try {
      FileTrees.delete(path);
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot delete " + path, problem);
    }
  }
}
