package dev.holdfast.cli.backup;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.format.Feature;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.replica.backup.BackupManifest;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ReportBackupRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Saves everything a cluster holds.
@Command(
    name = "save",
    description = {
      "Saves a consistent snapshot of a cluster's whole state to a file.",
      "The backup contains the zones with their histories, the plans, guards, freezes,"
          + " overrides, targets, roles and tokens, the recent request ids, and the audit log."
          + " The cluster keeps working meanwhile. The file appears under its name only after"
          + " it has been read back and checked.",
      "The command then reports the backup to the cluster, which warns when backups stop."
          + " If that fails, as it does without a quorum, the command prints a note and still succeeds."
    },
    footer = {
      "  holdfast backup save monday.backup",
      "  holdfast backup save monday.backup --server 127.0.0.1:7202",
      "  holdfast backup save --directory /var/backups/holdfast --keep 14",
      "  holdfast backup save - | gzip > monday.backup.gz",
      "  holdfast backup save cut-off.backup --local"
    })
final class SaveBackup extends ClusterCommand {

  /// A local backup is often saved because there is no quorum, so its report must not wait long.
  private static final Duration LOCAL_REPORT_TIMEOUT = Duration.ofSeconds(3);

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The file to create, or - for standard output.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = {"--directory", "--dir", "--folder"},
      paramLabel = "DIR",
      description =
          "Instead of FILE, create CLUSTER-TIME.backup in this directory. The time is in UTC.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--keep",
      paramLabel = "COUNT",
      description =
          "With --directory: once the new backup is checked and stored, delete this cluster's"
              + " oldest backups in the directory, so that this many remain. Default: all remain.")
  private Optional<Integer> keep = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    if (file.isPresent() == directory.isPresent()) {
      throw CommandException.usage("Name either a FILE or a --directory for the backup.");
    }
    if (keep.isPresent() && (directory.isEmpty() || keep.get() < 1)) {
      throw CommandException.usage("--keep needs --directory, and a count of at least 1.");
    }
    Progress progress = new Progress(console.err());
    if (directory.isPresent()) {
      BackupDirectory dated = new BackupDirectory(directory.get());
      var saved =
          SavedFile.save(client, reading.message(), dated.newPart(), dated::fileOf, progress);
      show(saved.backup(), dated.fileOf(saved.backup()), console);
      report(saved, console);
      for (Path old : dated.surplus(saved.backup(), keep.orElse(Integer.MAX_VALUE))) {
        Files.deleteIfExists(old);
        console.note("Deleted %s.".formatted(old));
      }
    } else if (BackupFile.isStandardStream(file.get())) {
      var printed = SavedFile.print(client, reading.message(), progress);
      new Console(console.err(), console.err(), console.format())
          .show(BackupText.message(printed.backup()), () -> BackupText.of(printed.backup()));
      report(printed, console);
    } else {
      var saved = SavedFile.save(client, reading.message(), file.get(), progress);
      show(saved.backup(), file.get(), console);
      report(saved, console);
    }
    return ExitCode.DONE;
  }

  private static void show(Backup backup, Path target, Console console) {
    console.show(
        BackupText.message(backup), () -> "Saved %s.%n%s".formatted(target, BackupText.of(backup)));
  }

  private void report(SavedFile.Received saved, Console console) throws IOException {
    BackupManifest manifest = saved.backup().manifest();
    if (!Feature.BACKUPS.isIn(manifest.formatVersion())) {
      console.note(
          "The backup is complete. The cluster records backups once all its nodes are upgraded.");
      return;
    }
    ReportBackupRequest.Builder request =
        ReportBackupRequest.newBuilder().setRevision(manifest.revision());
    request.getTakenAtBuilder().setSeconds(manifest.takenAt().minus(saved.age()).getEpochSecond());
    boolean isLocal = reading.message().getConsistency() == Consistency.CONSISTENCY_LOCAL;
    try (HoldfastClient client =
        another(options -> isLocal ? options.withDeadline(LOCAL_REPORT_TIMEOUT) : options)) {
      client.backups().report(request.build());
    } catch (HoldfastException failed) {
      console.note(
          "The backup is complete, but 'holdfast status' may not count it, because its report failed: "
              + failed.getMessage());
    }
  }
}
