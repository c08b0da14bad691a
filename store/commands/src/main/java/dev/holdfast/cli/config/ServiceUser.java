package dev.holdfast.cli.config;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.mapping.Advice;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The user that a node runs as: the owner of its data directory.
///
/// Root can read every file, so a check by root misses keys that the node cannot read. Root has
/// this user repeat the check.
record ServiceUser(String name, Path owned) {

  private static final String ROOT = "root";

  static ServiceUser of(Path dataDirectory) {
    Path owned = dataDirectory.toAbsolutePath();
    while (!Files.exists(owned)) {
      owned = owned.getParent();
    }
    try {
      return new ServiceUser(Files.getOwner(owned).getName(), owned);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the owner of " + owned, e);
    }
  }

  /// Whether the caller may act as this user, and sees more than it does.
  boolean seesLess() {
    return System.getProperty("user.name").equals(ROOT) && !name.equals(ROOT);
  }

  /// Runs a command of the same distribution as this user. If that command fails, this one fails
  /// with the same errors.
  void run(List<String> arguments) {
    String launcher = Path.of(System.getProperty("holdfast.home"), "bin/holdfast").toString();
    List<String> command = new ArrayList<>(List.of("runuser", "-u", name, "--", launcher));
    command.addAll(arguments);
    try {
      Program.Result result = Program.of(command).discardOutput().runWithSeparateErrors();
      if (result.exitCode() != 0) {
        throw CommandException.usage(
            "%s%nThe node runs as the user %s, the owner of %s. Give it access: %s"
                .formatted(
                    result.errors().strip(), name, owned, Advice.command("chown %s FILE", name)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot check the files as the user " + name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandException.usage("interrupted");
    }
  }
}
