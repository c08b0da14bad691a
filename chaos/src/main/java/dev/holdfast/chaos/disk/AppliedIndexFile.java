package dev.holdfast.chaos.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The file with the index up to which a node has applied its log. It is a few bytes long and is
/// overwritten in place.
public record AppliedIndexFile(Path path) {

  public static AppliedIndexFile of(Path dataDirectory) {
    return new AppliedIndexFile(dataDirectory.resolve("applied"));
  }

  /// The contents at the last sync; empty if there was none among the calls.
  static Optional<byte[]> synchronised(List<FileCall> calls) {
    Optional<byte[]> written = Optional.empty();
    Optional<byte[]> syncing = Optional.empty();
    Optional<byte[]> synced = Optional.empty();
    for (FileCall call : calls) {
      switch (call.what()) {
        case WRITE -> written = Optional.of(call.content());
        case SYNC_BEGUN -> syncing = written;
        case SYNC -> synced = syncing;
      }
    }
    return synced;
  }

  byte[] read() throws IOException {
    return Files.readAllBytes(path);
  }

  void write(byte[] bytes) throws IOException {
    Files.write(path, bytes);
  }
}
