package dev.holdfast.testing;

import dev.holdfast.file.FileTrees;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A real shell into which a test pastes a printed command. The shell finds no program, and its
/// `holdfast` only prints its arguments.
public final class Shell {

  /// Values that a shell would change or run. Each attempt to run something creates a file.
  public static final List<String> HOSTILE =
      List.of(
          "a`>mark`.example.",
          "a$(>mark)",
          "$HOME",
          "a;>mark;",
          "a|>mark",
          "a&>mark",
          "a'`>mark`'b",
          "a';>mark;'",
          "a\";>mark;\"",
          "a\n>mark\n",
          "a\\",
          "a\\\\032",
          "a\\`>mark\\`",
          "My\\032Printer.example.",
          "\"v=spf1 -all\"",
          "!!",
          "~",
          "#a",
          "*",
          "{a,b}",
          "two (words)",
          "bücher\u202e`>mark`",
          "%s NAME");

  private static final String PRELUDE =
      "PATH=/nonexistent; holdfast() { printf '%s\\0' \"$@\"; }\n";

  private Shell() {}

  /// The arguments that `holdfast` gets in bash.
  public static List<String> arguments(String command) throws IOException, InterruptedException {
    Program.Result result = paste("bash", command);
    if (result.exitCode() != 0 || !result.errors().isEmpty()) {
      throw new AssertionError("bash fails with %s: %s".formatted(command, result.errors()));
    }
    return List.of(result.output().split("\0"));
  }

  /// Runs `text`, and fails if that creates a file.
  public static Program.Result paste(String shell, String text)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("shell");
    try {
      Files.writeString(directory.resolve("pasted"), PRELUDE + text + "\n");
      Program.Result result =
          Program.of(shell, "pasted").in(directory).withoutInput().runWithSeparateErrors();
      try (Stream<Path> files = Files.list(directory)) {
        if (files.count() > 1) {
          throw new AssertionError("%s runs a part of %s".formatted(shell, text));
        }
      }
      return result;
    } finally {
      FileTrees.delete(directory);
    }
  }
}
