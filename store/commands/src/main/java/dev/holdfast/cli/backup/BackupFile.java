package dev.holdfast.cli.backup;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.replica.backup.BackupReader;
import dev.holdfast.replica.backup.InvalidBackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A backup that was handed to a command.
final class BackupFile {

  private BackupFile() {}

  /// Whether `file` is `-`, which stands for standard input or output.
  static boolean isStandardStream(Path file) {
    return file.toString().equals("-");
  }

  static String name(Path file) {
    return isStandardStream(file) ? "Standard input" : file.toString();
  }

  static Backup read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw CommandException.usage("%s is a directory. Name a backup file.".formatted(file));
    }
    try {
      return isStandardStream(file)
          ? BackupReader.read(name(file), System.in)
          : BackupReader.read(file);
    } catch (InvalidBackupException invalid) {
      throw CommandException.refused(invalid.getMessage() + ".");
    }
  }
}
