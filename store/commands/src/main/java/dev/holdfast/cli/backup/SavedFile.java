package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.client.BackupDownload;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.replica.backup.BackupReader;
import dev.holdfast.replica.backup.InvalidBackupException;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SaveBackupRequest;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Function;

/// A backup on its way from a cluster to its place on the disk: beside it first, synchronised, read
/// back and checked as a whole, and only then under its name.
final class SavedFile {

  private SavedFile() {}

  /// Shows how much has been written.
  private static final class ProgressStream extends FilterOutputStream {

    private final Progress progress;
    private long bytes;

    ProgressStream(FileChannel file, Progress progress) {
      super(Channels.newOutputStream(file));
      this.progress = progress;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
      out.write(source, offset, length);
      bytes += length;
      progress.show("%,d MiB saved".formatted(bytes >> 20));
    }
  }

  /// A checked backup.
  ///
  /// @param age how far the node's copy may have been out of date when the backup was taken
  record Received(Backup backup, Duration age) {}

  /// Saves a backup to `file`.
  static Received save(HoldfastClient client, ReadOptions read, Path file, Progress progress)
      throws IOException {
    Path target = file.toAbsolutePath();
    refuseExisting(target);
    Path part = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".part");
    return save(client, read, part, _ -> target, progress);
  }

  /// Saves a backup into the empty file `part`, and moves that to the path which `naming` returns.
  static Received save(
      HoldfastClient client,
      ReadOptions read,
      Path part,
      Function<Backup, Path> naming,
      Progress progress)
      throws IOException {
    try {
      Received received = fetch(client, read, part, progress);
      Path target = naming.apply(received.backup()).toAbsolutePath();
      refuseExisting(target);
      AtomicFile.publish(part, target);
      return received;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /// Writes a backup to standard output, but only after all of it has been checked.
  static Received print(HoldfastClient client, ReadOptions read, Progress progress)
      throws IOException {
    if (System.console() != null && System.console().isTerminal()) {
      throw CommandException.usage(
          "A backup is not text. Redirect the output to a file or to another program.");
    }
    try (FileChannel copy = BackupReader.temporaryFile()) {
      Duration age = download(client, read, copy, progress);
      Backup backup = check(copy);
      Channels.newInputStream(copy.position(0)).transferTo(System.out);
      if (System.out.checkError()) {
        throw CommandException.refused(
            "The backup could not be written to standard output, so the output is incomplete. Check the disk or the receiving program.");
      }
      return new Received(backup, age);
    }
  }

  /// Fetches and checks a backup without keeping a file.
  static Backup fetch(HoldfastClient client, ReadOptions read, Progress progress)
      throws IOException {
    try (FileChannel copy = BackupReader.temporaryFile()) {
      download(client, read, copy, progress);
      return check(copy);
    }
  }

  /// A backup fetched into `file`, which is there and empty, and verified.
  private static Received fetch(
      HoldfastClient client, ReadOptions read, Path file, Progress progress) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      Duration age = download(client, read, channel, progress);
      channel.force(true);
      return new Received(check(channel), age);
    }
  }

  /// Returns the age of the node's copy.
  private static Duration download(
      HoldfastClient client, ReadOptions read, FileChannel file, Progress progress)
      throws IOException {
    SaveBackupRequest request =
        SaveBackupRequest.newBuilder().setRead(read).setNewestFormatVersion(Formats.NEWEST).build();
    try (BackupDownload download = client.backups().save(request)) {
      OutputStream out = new BufferedOutputStream(new ProgressStream(file, progress));
      download.writeTo(out);
      out.flush();
      return Duration.ofSeconds(download.header().getHeader().getAge().getSeconds());
    } finally {
      progress.clear();
    }
  }

  private static Backup check(FileChannel file) throws IOException {
    try {
      return BackupReader.read("The backup that the node sent", file);
    } catch (InvalidBackupException invalid) {
      throw CommandException.refused(invalid.getMessage() + ".");
    }
  }

  /// Refuses a target that is there already, or has no directory to be in.
  static void refuseExisting(Path target) {
    if (!Files.isDirectory(target.getParent())) {
      throw CommandException.usage(
          "The directory %s for %s does not exist."
              .formatted(target.getParent(), target.getFileName()));
    }
    if (Files.exists(target)) {
      throw CommandException.refused(
          "%s exists already and is not overwritten. Choose another name.".formatted(target));
    }
  }
}
