package dev.holdfast.chaos.disk;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Mounts a file system of a given size over a directory.
final class SmallDisk implements AutoCloseable {

  private final Path directory;
  private final Path original;

  private SmallDisk(Path directory, Path original) {
    this.directory = directory;
    this.original = original;
  }

  /// Mounts a disk of `mebibytes` over `directory`, with the directory's contents. Needs root.
  static SmallDisk at(Path directory, int mebibytes) throws IOException, InterruptedException {
    Path original = directory.resolveSibling(directory.getFileName() + "-original");
    Files.move(directory, original);
    Files.createDirectory(directory);
    run(
        "mount",
        "-t",
        "tmpfs",
        "-o",
        "size=%dm".formatted(mebibytes),
        "holdfast",
        directory.toString());
    run("cp", "-a", original + "/.", directory.toString());
    return new SmallDisk(directory, original);
  }

  /// Writes a file that leaves this much free.
  Path fillTo(int mebibytesLeft) throws IOException {
    Path ballast = directory.resolve("ballast");
    byte[] piece = new byte[1 << 20];
    try (var out = Files.newOutputStream(ballast)) {
      while (directory.toFile().getUsableSpace() > (long) mebibytesLeft << 20) {
        out.write(piece);
      }
    }
    return ballast;
  }

  /// Unmounts the disk and copies its contents back. No process may use the directory meanwhile.
  @Override
  public void close() throws IOException {
    run("cp", "-a", directory + "/.", original.toString());
    run("umount", directory.toString());
    Files.delete(directory);
    Files.move(original, directory);
  }

  private static void run(String... command) throws IOException {
    try (ChildProcess process = Program.of(command).discardOutput().showErrors().start()) {
      if (!process.endsWithin(TestTimeouts.WAIT) || process.exitCode() != 0) {
        throw new IOException("failed: " + String.join(" ", command));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted: " + String.join(" ", command), e);
    }
  }
}
