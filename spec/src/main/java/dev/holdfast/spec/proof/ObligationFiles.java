package dev.holdfast.spec.proof;

import dev.holdfast.spec.CheckException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// A directory with one SMT-LIB file for each [Obligation] of a proof.
public final class ObligationFiles {

  private final Path directory;
  private int count;

  private ObligationFiles(Path directory) {
    this.directory = directory;
  }

  /// Creates the directory if it is missing.
  ///
  /// @throws CheckException if it cannot be used. The files of an earlier proof would pass for a
  ///   part of this one, so they are refused too
  public static ObligationFiles in(Path directory) {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new CheckException("%s is not a directory. Choose another name.".formatted(directory));
    }
    try (DirectoryStream<Path> earlier =
        Files.newDirectoryStream(Files.createDirectories(directory), "*.smt2")) {
      if (earlier.iterator().hasNext()) {
        throw new CheckException(
            "%s has .smt2 files already, so nothing was written. Choose another directory."
                .formatted(directory));
      }
    } catch (IOException e) {
      throw new CheckException("Cannot use the directory %s: %s".formatted(directory, e), e);
    }
    return new ObligationFiles(directory);
  }

  public void write(Obligation obligation) {
    Path file =
        directory.resolve(String.format(Locale.ROOT, "%03d-%s.smt2", ++count, obligation.name()));
    try {
      Files.writeString(file, obligation.script());
    } catch (IOException e) {
      throw new CheckException("Cannot write %s: %s".formatted(file, e), e);
    }
  }

  public int count() {
    return count;
  }

  public Path directory() {
    return directory;
  }
}
