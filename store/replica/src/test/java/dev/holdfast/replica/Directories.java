package dev.holdfast.replica;

import dev.holdfast.testing.LiveDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/// Copies nodes' directories, as an operator would.
final class Directories {

  private Directories() {}

  /// Copies the marks of the applied and the synced entry first. In the copy of a running node they
  /// would otherwise name an entry that the copy of the log lacks.
  static void copy(Path from, Path to) throws IOException {
    Comparator<Path> markFirst =
        Comparator.comparing(file -> !file.endsWith("applied") && !file.endsWith("synced"));
    for (Path file : LiveDirectory.files(from).stream().sorted(markFirst).toList()) {
      Optional<byte[]> content = LiveDirectory.read(file);
      if (content.isPresent()) {
        Path target = to.resolve(from.relativize(file));
        Files.createDirectories(target.getParent());
        Files.write(target, content.get());
      }
    }
  }
}
