package dev.holdfast.chaos.disk;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Mounts a file system of a given size over a folder.
final class SmallDisk implements AutoCloseable {

  private final Path folder;
  private final Path original;

  private SmallDisk(Path folder, Path original) {
    this.folder = folder;
    this.original = original;
  }

  /// Mounts a disk of `mebibytes` over `folder`, with the folder's contents. Needs root.
  static SmallDisk at(Path folder, int mebibytes) throws IOException, InterruptedException {
    Path original = folder.resolveSibling(folder.getFileName() + "-original");
    Files.move(folder, original);
    Files.createDirectory(folder);
    run(
        "mount",
        "-t",
        "tmpfs",
        "-o",
        "size=%dm".formatted(mebibytes),
        "holdfast",
        folder.toString());
    run("cp", "-a", original + "/.", folder.toString());
    return new SmallDisk(folder, original);
  }

  /// Writes a file that leaves this much free.
  Path fillTo(int mebibytesLeft) throws IOException {
    Path ballast = folder.resolve("ballast");
    byte[] piece = new byte[1 << 20];
    try (var out = Files.newOutputStream(ballast)) {
      while (folder.toFile().getUsableSpace() > (long) mebibytesLeft << 20) {
        out.write(piece);
      }
    }
    return ballast;
  }

  /// Unmounts the disk and copies its contents back. No process may use the folder meanwhile.
  @Override
  public void close() throws IOException {
    run("cp", "-a", folder + "/.", original.toString());
    run("umount", folder.toString());
    Files.delete(folder);
    Files.move(original, folder);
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
