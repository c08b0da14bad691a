package dev.holdfast.cli;

import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.local.WarmUpRun;
import dev.holdfast.cli.log.Logging;
import dev.holdfast.server.config.LogConfig;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Goes once through what every start goes through, for the JVM to remember it.
///
/// The launcher runs this under a recording JVM when a distribution was built, and hands the result
/// to every later start. Without it all commands do the same, a little later. With a load, nodes
/// remember as well what is worth compiling, which they otherwise find out over minutes.
@Command(
    name = "warm-up",
    hidden = true,
    description = "Builds the JVM's AOT cache, so that nodes and commands start faster.",
    footer = {"  holdfast warm-up", "  holdfast warm-up --load 60s"})
final class WarmUp implements Callable<Integer> {

  /// A start that is recorded is slow, and Raft would complain of its pauses.
  private static final LogConfig ERRORS_ONLY =
      new LogConfig(
          LogConfig.Format.TEXT,
          LogConfig.Level.ERROR,
          List.of(new LogConfig.LoggerLevel("org.apache.ratis", LogConfig.Level.ERROR)));

  /// Together they load the classes of all commands that ask a node and print. `status` is not the
  /// first, because it gives nodes little time to answer and the first one is slow.
  private static final List<String[]> COMMANDS =
      List.of(
          new String[] {"zone", "list"},
          new String[] {"status"},
          new String[] {"records", "get", "api.eu.example."});

  @Option(
      names = "--load",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long to put three nodes under load as well, such as 60s.")
  private Optional<Duration> load = Optional.empty();

  @Option(
      names = "--commands",
      hidden = true,
      description = "Only run some commands against the nodes in $HOLDFAST_SERVERS.")
  private boolean commands;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    if (commands) {
      COMMANDS.forEach(command -> CommandLines.create(command).execute(command));
      return 0;
    }
    var nowhere = new PrintWriter(PrintWriter.nullWriter());
    spec.root().commandLine().getSubcommands().values().stream()
        .map(command -> command.getUsageMessage(CommandLine.Help.Ansi.AUTO))
        .forEach(nowhere::println);
    Logging.apply(ERRORS_ONLY);
    WarmUpRun.run(load);
    return 0;
  }
}
