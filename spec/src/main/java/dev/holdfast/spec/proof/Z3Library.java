package dev.holdfast.spec.proof;

import dev.holdfast.spec.CheckException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;

/// Loads Z3, and explains a failure. Z3's jar unpacks a native library for this platform into the
/// temporary directory, and loads it from there.
final class Z3Library {

  private static final String OTHER_DIRECTORY =
      "Name another directory, as in HOLDFAST_JAVA_OPTIONS=-Djava.io.tmpdir=$HOME holdfast check --prove.";

  private Z3Library() {}

  /// @throws CheckException if Z3 cannot run here
  static void load() {
    try {
      Class.forName("com.microsoft.z3.Native");
    } catch (ClassNotFoundException e) {
      throw new CheckException(
          "Z3 is not installed: its jars are missing from the directory lib/verification/z3.", e);
    } catch (LinkageError e) {
      throw new CheckException(explanation(e), e);
    }
  }

  private static String explanation(LinkageError failure) {
    String directory = System.getProperty("java.io.tmpdir");
    if (!temporaryFilesCanRun()) {
      return "Cannot load Z3 from the temporary directory %s, which is mounted noexec or is not writable. %s"
          .formatted(directory, OTHER_DIRECTORY);
    }
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return ("Cannot load Z3 on %s (%s): %s\nZ3 runs on x86-64 and 64-bit Arm, under macOS or under"
            + " Linux with glibc 2.34 and libstdc++ 12 or newer, and needs 40 MB in %s."
            + " 'holdfast check' without --prove does not need Z3.")
        .formatted(
            System.getProperty("os.name"),
            System.getProperty("os.arch"),
            cause.getMessage(),
            directory);
  }

  /// On a file system that is mounted noexec, no file is executable, whatever its mode.
  private static boolean temporaryFilesCanRun() {
    try {
      var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
      var probe = Files.createTempFile("holdfast-", "", mode);
      boolean canRun = Files.isExecutable(probe);
      Files.delete(probe);
      return canRun;
    } catch (IOException _) {
      return false;
    }
  }
}
