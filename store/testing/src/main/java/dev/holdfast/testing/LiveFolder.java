package dev.holdfast.testing;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the folder of a running node. A node renames and deletes files at any time, and
/// `Files.walk` fails if a file that it has listed is gone.
public final class LiveFolder {

  private LiveFolder() {}

  /// All files below `folder`, which must exist.
  public static List<Path> files(Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files.add(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException && !file.equals(folder)) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
    return files;
  }

  /// The first file called `name` below `folder`.
  public static Path find(Path folder, String name) throws IOException {
    return files(folder).stream()
        .filter(file -> file.endsWith(name))
        .findFirst()
        .orElseThrow(() -> new NoSuchFileException(name + " below " + folder));
  }

  /// The content of `file`, or nothing if the file is gone.
  public static Optional<byte[]> read(Path file) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }
}
