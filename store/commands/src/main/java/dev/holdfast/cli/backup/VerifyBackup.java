package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.replica.backup.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Checks a backup and prints what it contains.
@Command(
    name = "verify",
    description = {
      "Checks a backup file, and shows what it contains.",
      "The command checks the file's digest, every record, and the hash of the state."
          + " It needs no cluster. The exit code is 1 if the backup is damaged."
    },
    footer = {
      "  holdfast backup verify monday.backup",
      "  holdfast backup verify monday.backup --output json"
    })
final class VerifyBackup implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The backup file.")
  private Path file;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "The format of the output: table or json. Default: table.")
  private OutputFormat format = OutputFormat.table;

  @Override
  public Integer call() throws IOException {
    Backup backup = BackupFile.read(file);
    Console.of(spec, format)
        .show(
            BackupText.message(backup),
            () -> "%s is undamaged.%n%s".formatted(file, BackupText.of(backup)));
    return ExitCode.DONE.code();
  }
}
