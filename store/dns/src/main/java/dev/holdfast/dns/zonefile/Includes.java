package dev.holdfast.dns.zonefile;

import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// The files that `$INCLUDE` may read. Without a server's configuration, these are the files in and
/// below the directory of the first file, after symbolic links and `..` are resolved.
sealed interface Includes {

  /// How deep files may include each other.
  int MAX_DEPTH = 16;

  /// A file that may be included.
  ///
  /// @param file its name in messages
  /// @param path its real path
  /// @param inside the files that it may include in turn
  record Included(Path file, Path path, Includes inside) {}

  /// Resolves `name` relative to the including file.
  ///
  /// @throws InvalidRecordException if it may not be included or is not there
  Included resolve(String name);

  static Includes beside(Path file) throws IOException {
    Path real = file.toRealPath();
    return new Within(real.getParent(), file, List.of(real));
  }

  /// The source is a stream, so it cannot include files.
  record Nowhere() implements Includes {

    @Override
    public Included resolve(String name) {
      throw new InvalidRecordException("$INCLUDE works only in a file; this is a stream");
    }
  }

  /// Reports every file that is included.
  record Reported(Includes includes, Consumer<Path> included) implements Includes {

    @Override
    public Included resolve(String name) {
      Included found = includes.resolve(name);
      included.accept(found.file());
      return new Included(found.file(), found.path(), new Reported(found.inside(), included));
    }
  }

  /// The source lies in or below `directory`.
  ///
  /// @param file the name of the including file in messages
  /// @param open the real paths of the files that are being read, outermost first
  record Within(Path directory, Path file, List<Path> open) implements Includes {

    @Override
    public Included resolve(String name) {
      Path asNamed = named(name);
      Path path = open.getLast().resolveSibling(name).normalize();
      requireWithin(directory, path, asNamed);
      Path real = realPath(path, asNamed);
      requireWithin(directory, real, asNamed);
      return new Included(
          asNamed, real, new Within(directory, asNamed, opened(open, real, asNamed)));
    }

    private Path named(String name) {
      try {
        return file.resolveSibling(name);
      } catch (InvalidPathException problem) {
        throw new InvalidRecordException("$INCLUDE: " + problem.getMessage());
      }
    }

    /// Also checked before any file system access, so that messages reveal nothing about files
    /// outside.
    private static void requireWithin(Path directory, Path path, Path asNamed) {
      if (!path.startsWith(directory)) {
        throw new InvalidRecordException(
            "$INCLUDE of %s leads out of the zone file's directory".formatted(asNamed));
      }
    }
  }

  /// The files are where the configuration of a server puts them, in any directory.
  ///
  /// @param open the real paths of the files that are being read, outermost first
  record Configured(Function<String, Path> files, List<Path> open) implements Includes {

    @Override
    public Included resolve(String name) {
      Path asNamed = files.apply(name);
      Path real = realPath(asNamed, asNamed);
      return new Included(asNamed, real, new Configured(files, opened(open, real, asNamed)));
    }
  }

  /// The files that are open once `real` is included.
  private static List<Path> opened(List<Path> open, Path real, Path asNamed) {
    if (!Files.isRegularFile(real)) {
      throw new InvalidRecordException("$INCLUDE of %s, which is not a file".formatted(asNamed));
    }
    if (open.contains(real) || open.size() > MAX_DEPTH) {
      throw new InvalidRecordException(
          "$INCLUDE of %s forms a cycle or is nested more than %d files deep"
              .formatted(asNamed, MAX_DEPTH));
    }
    List<Path> deeper = new ArrayList<>(open);
    deeper.add(real);
    return List.copyOf(deeper);
  }

  private static Path realPath(Path path, Path asNamed) {
    try {
      return path.toRealPath();
    } catch (NoSuchFileException missing) {
      throw new InvalidRecordException("$INCLUDE of %s: no such file".formatted(asNamed));
    } catch (IOException problem) {
      throw new InvalidRecordException(
          "$INCLUDE of %s: %s".formatted(asNamed, problem.getMessage()));
    }
  }
}
