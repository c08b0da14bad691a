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

/// Reads the directory of a running node. A node renames and deletes files at any time, and
/// `Files.walk` fails if a file that it has listed is gone.
public final class LiveDirectory {

  private LiveDirectory() {}

  /// All files below `directory`, which must exist.
  public static List<Path> files(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files.add(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException && !file.equals(directory)) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
    return files;
  }

  /// The first file called `name` below `directory`.
  public static Path find(Path directory, String name) throws IOException {
    return files(directory).stream()
        .filter(file -> file.endsWith(name))
        .findFirst()
        .orElseThrow(() -> new NoSuchFileException(name + " below " + directory));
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
