package dev.holdfast.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Chooses the directory from which native libraries are loaded.
///
/// Netty writes them to the temporary directory first. Hardened machines mount that with `noexec`,
/// and Raft over TLS cannot start without them.
final class NativeLibraries {

  /// The settings of Netty, of its copies within gRPC and Ratis, and of the library for ECDSA.
  private static final List<String> PROPERTIES =
      List.of(
          "io.netty.native.workdir",
          "io.grpc.netty.shaded.io.netty.native.workdir",
          "org.apache.ratis.thirdparty.io.netty.native.workdir",
          "com.amazon.corretto.crypto.provider.tmpdir");

  private NativeLibraries() {}

  /// Makes the libraries use the directory `native` in `data` if programs cannot run from the
  /// temporary directory, unless the user has set a directory.
  static void prepare(Path data) {
    if (holdsPrograms(Path.of(System.getProperty("java.io.tmpdir")))) {
      return;
    }
    String directory = data.resolve("native").toAbsolutePath().toString();
    for (String property : PROPERTIES) {
      if (System.getProperty(property) == null) {
        System.setProperty(property, directory);
      }
    }
  }

  /// Whether programs can run from `directory`. On a `noexec` mount, the system reports no file as
  /// executable, whatever its permissions.
  static boolean holdsPrograms(Path directory) {
    try {
      Path probe =
          Files.createTempFile(
              directory,
              "holdfast",
              ".so",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try {
        return Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException unusable) {
      return false;
    }
  }
}
