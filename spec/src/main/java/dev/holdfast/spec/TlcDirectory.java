package dev.holdfast.spec;

import dev.holdfast.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// A temporary directory with the input of one TLC run. Closing it deletes it with TLC's output.
record TlcDirectory(Path path) implements AutoCloseable {

  /// @param modules sources by module name
  /// @param configuration name of the model
  static TlcDirectory make(Map<String, String> modules, String configuration, String model)
      throws IOException {
    TlcDirectory directory =
        new TlcDirectory(Files.createTempDirectory("holdfast-check-").toRealPath());
    for (Map.Entry<String, String> module : modules.entrySet()) {
      Files.writeString(directory.path.resolve(module.getKey() + ".tla"), module.getValue());
    }
    Files.writeString(directory.path.resolve(configuration + ".cfg"), model);
    return directory;
  }

  @Override
  public void close() throws IOException {
    FileTrees.delete(path);
  }
}
