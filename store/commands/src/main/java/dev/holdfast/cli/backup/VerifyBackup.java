package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.server.config.KeyConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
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
          + " It needs no cluster. The exit code is 1 if the backup is damaged, or if the file that --secret-file names cannot decrypt its keys."
    },
    footer = {
      "  holdfast backup verify monday.backup",
      "  holdfast backup verify monday.backup --secret-file /etc/holdfast/secret",
      "  zcat monday.backup.gz | holdfast backup verify -",
      "  holdfast backup verify monday.backup --output json"
    })
final class VerifyBackup implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The backup file, or - for standard input.")
  private Path file;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "The format of the output: table or json. Default: table.")
  private OutputFormat format = OutputFormat.table;

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "Also check that this copy of the nodes' secret_file can decrypt the keys of signed zones and the TSIG keys in the backup.")
  private Optional<Path> secretFile = Optional.empty();

  @Override
  public Integer call() throws IOException {
    Backup backup = BackupFile.read(file);
    NeededSecrets missing =
        NeededSecrets.of(backup.state()).missingIn(new KeyConfig(secretFile, Optional.empty()));
    if (secretFile.isPresent() && !missing.isEmpty()) {
      throw CommandException.refused(
          "%s is undamaged, but its keys cannot be decrypted: %s lacks %s. Add the line that the secret file had when the backup was saved."
              .formatted(BackupFile.name(file), secretFile.get(), missing));
    }
    Console console = Console.of(spec, format);
    console.show(
        BackupText.message(backup),
        () -> "%s is undamaged.%n%s".formatted(BackupFile.name(file), BackupText.of(backup)));
    if (!missing.isEmpty()) {
      console.note(
          "The keys were not checked. They are lost without %s. Check your copy of the secret with --secret-file."
              .formatted(missing));
    }
    return ExitCode.DONE.code();
  }
}
