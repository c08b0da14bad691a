package dev.holdfast.cli;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.PrintableWriter;
import dev.holdfast.cli.log.Logging;
import dev.holdfast.server.config.InvalidConfigException;
import dev.holdfast.server.config.LogConfig;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Entry point of the `holdfast` command.
public final class Main {

  /// Commands that run as servers and write a log.
  private static final Set<String> LOGGING =
      Set.of("node", "planner", "enactor", "example-backends", "local-agents", "zone follow");

  private Main() {}

  /// Runs one command and exits with its status.
  public static void main(String... given) {
    String[] arguments = CommandLines.withHelpAsOption(given);
    if (Arrays.asList(arguments).contains("--debug")) {
      Logging.debug();
    }
    try {
      Logging.choose(log(arguments));
    } catch (InvalidConfigException invalid) {
      System.err.println(PrintableWriter.printable(invalid.getMessage()));
      System.exit(ExitCode.USAGE.code());
    }
    System.exit(execute(arguments));
  }

  /// Runs one command in this JVM, and returns its exit code.
  public static int execute(String... arguments) {
    return CommandLines.onStandardOutput(arguments).execute(arguments);
  }

  /// A node reads its log settings together with the rest of its configuration.
  private static LogConfig log(String... arguments) {
    List<String> first = Arrays.asList(arguments).subList(0, Math.min(2, arguments.length));
    return LOGGING.contains(String.join(" ", first))
            || (!first.isEmpty() && LOGGING.contains(first.getFirst()))
        ? LogConfig.of(System.getenv())
        : LogConfig.DEFAULT.withLevel(LogConfig.Level.ERROR);
  }
}
