package dev.holdfast.replica.storage;

import java.io.IOException;
import java.util.Properties;
import java.util.UUID;

/// Counts the starts of a node with its directory.
final class StartFile {

  private final SmallFile file;

  StartFile(SmallFile file) {
    this.file = file;
  }

  /// @param number 0 before the first start that is counted
  /// @param id made up at that start
  record Start(long number, String id) {}

  Start read() {
    if (!file.exists()) {
      return new Start(0, "");
    }
    try {
      Properties properties = file.properties();
      return new Start(
          Long.parseLong(properties.getProperty("number", "")), properties.getProperty("id", ""));
    } catch (IOException | IllegalArgumentException e) {
      throw new StorageException(
          "start file %s cannot be read (%s); restore it from this node's own disk, or %s"
              .formatted(file.path(), e.getMessage(), StorageException.RECOVERY_HINT),
          e);
    }
  }

  /// Counts one more.
  Start next() throws IOException {
    Start next = new Start(read().number() + 1, UUID.randomUUID().toString());
    file.write("number=%d\nid=%s\n".formatted(next.number(), next.id()));
    return next;
  }
}
