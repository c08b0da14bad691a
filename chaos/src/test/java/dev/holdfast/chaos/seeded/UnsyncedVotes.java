package dev.holdfast.chaos.seeded;

import dev.holdfast.testing.mutation.Edit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// A disk that loses a vote unless the directory was synced after it was written. Each sync of the
/// directory saves a copy, which a power cut restores.
final class UnsyncedVotes {

  private static final String VOTE = "raft-meta";
  private static final String DURABLE = ".durable";

  static final List<Edit> EDITS =
      List.of(
          SeededBug.edit(
              "process/src/main/java/dev/holdfast/file/AtomicFile.java",
              """
                  try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                  }
              """,
              """
                  Path vote = directory.resolve("raft-meta");
                  Path durable = Path.of(directory + ".durable");
                  Path seen = Path.of(durable + "." + System.nanoTime());
                  boolean voted = Files.exists(vote);
                  if (voted) {
                    Files.copy(vote, seen);
                  }
                  try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                  }
                  if (voted) {
                    Files.move(seen, durable, StandardCopyOption.REPLACE_EXISTING);
                  }
              """));

  private UnsyncedVotes() {}

  /// Restores the last synced vote.
  static void losePower(Path dataDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(dataDirectory.resolve("raft"))) {
      for (Path vote : files.filter(file -> file.endsWith(VOTE)).toList()) {
        Path durable = Path.of(vote.getParent() + DURABLE);
        Files.copy(durable, vote, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
