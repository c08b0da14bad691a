package dev.holdfast.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// The directory that `package` has just built, and copies of it as users get them: without the
/// class cache that a warm-up has left behind.
final class Distribution {

  static final Path DIRECTORY = Script.tree().resolve("store/cli/target/holdfast");
  static final Path LAUNCHER = DIRECTORY.resolve("bin/holdfast");

  private static final Path CACHE = DIRECTORY.resolve("cache");
  private static final Path VERIFICATION = DIRECTORY.resolve("lib/verification");

  private Distribution() {}

  static Path copy(Path target) throws IOException {
    return copyWithout(List.of(CACHE), target);
  }

  /// Without the jars of the commands that check and compare.
  static Path copyProduct(Path target) throws IOException {
    return copyWithout(List.of(CACHE, VERIFICATION), target);
  }

  private static Path copyWithout(List<Path> omitted, Path target) throws IOException {
    try (var files = Files.walk(DIRECTORY)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (omitted.stream().noneMatch(file::startsWith)) {
          var copied = target.resolve(DIRECTORY.relativize(file).toString());
          Files.createDirectories(copied.getParent());
          Files.copy(file, copied, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return target;
  }
}
