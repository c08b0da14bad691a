package dev.holdfast.file;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Predicate;

/// Deletes trees of files, without following symbolic links.
public final class FileTrees {

  private FileTrees() {}

  /// Deletes `root` and everything below it, if it exists.
  public static void delete(Path root) throws IOException {
    if (!Files.notExists(root, LinkOption.NOFOLLOW_LINKS)) {
      deleteUnless(root, _ -> false);
    }
  }

  /// Deletes everything in `directory` except the file `kept` and the directories that lead to it.
  public static void deleteExcept(Path directory, Path kept) throws IOException {
    deleteUnless(
        directory,
        path -> path.equals(kept) || (kept.startsWith(path) && !Files.isSymbolicLink(path)));
  }

  private static void deleteUnless(Path root, Predicate<Path> isKept) throws IOException {
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            return remove(file);
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            return remove(directory);
          }

          private FileVisitResult remove(Path path) throws IOException {
            if (!isKept.test(path)) {
              Files.delete(path);
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
