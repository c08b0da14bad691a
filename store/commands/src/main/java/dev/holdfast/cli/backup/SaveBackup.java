package dev.holdfast.cli.backup;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ReadingOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.replica.backup.Backup;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Saves everything a cluster holds.
@Command(
    name = "save",
    description = {
      "Saves the whole state of a cluster to a file.",
      "The backup contains the zones with their histories, the plans, guards, freezes,"
          + " overrides, targets, roles and tokens, the recent request ids, and the audit log."
          + " The cluster keeps working meanwhile. The file appears under its name only after"
          + " it has been read back and checked."
    },
    footer = {
      "  holdfast backup save monday.backup",
      "  holdfast backup save monday.backup --server 127.0.0.1:7202",
      "  holdfast backup save - | gzip > monday.backup.gz",
      "  holdfast backup save cut-off.backup --local"
    })
final class SaveBackup extends ClusterCommand {

  @Parameters(paramLabel = "FILE", description = "The file to create, or - for standard output.")
  private Path file;

  @Mixin private ReadingOptions reading = new ReadingOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    Progress progress = new Progress(console.err());
    if (BackupFile.isStandardStream(file)) {
      Backup printed = SavedFile.print(client, reading.message(), progress);
      new Console(console.err(), console.err(), console.format())
          .show(BackupText.message(printed), () -> BackupText.of(printed));
      return ExitCode.DONE;
    }
    Backup backup = SavedFile.save(client, reading.message(), file, progress);
    console.show(
        BackupText.message(backup), () -> "Saved %s.%n%s".formatted(file, BackupText.of(backup)));
    return ExitCode.DONE;
  }
}
