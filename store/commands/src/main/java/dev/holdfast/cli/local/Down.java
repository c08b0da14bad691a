package dev.holdfast.cli.local;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.RunningCluster;
import dev.holdfast.cli.running.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Ends what `up` has started.
@Command(
    name = "down",
    description = {
      "Stops the cluster that 'holdfast up' has started.",
      "It stops only the processes of that cluster: first the enactors and the planner,"
          + " then the nodes. The data is kept, and the next 'holdfast up' continues with it."
    },
    footer = {"  holdfast down", "  holdfast down --data other-data --grace 5s"})
public final class Down implements Callable<Integer> {

  /// A node allows itself 10 s to close, and on a busy machine its JVM needs some more to exit.
  static final int GRACE_SECONDS = 30;

  @Spec private CommandSpec spec;

  @Option(
      names = {"--data", "--data-dir"},
      paramLabel = "DIR",
      description = "The data directory of the cluster. " + DataDirectory.DEFAULT_HELP)
  private Path data = DataDirectory.standard().path();

  @Option(
      names = "--grace",
      paramLabel = "TIME",
      defaultValue = GRACE_SECONDS + "s",
      converter = Durations.class,
      description =
          "How long to wait for the processes to stop before they are killed. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration grace;

  @Override
  public Integer call() throws IOException {
    DataDirectory directory = DataDirectory.of(data);
    PrintWriter out = spec.commandLine().getOut();
    if (!Files.isDirectory(directory.path())) {
      throw CommandException.refused(
          "There is no data directory %s. Give the one that 'holdfast up' was started with: --data DIR."
              .formatted(directory));
    }
    new BackgroundWarmUp(directory).stop();
    StateFile stateFile = directory.stateFile();
    Optional<RunningCluster> running = stateFile.read();
    if (running.isEmpty()) {
      out.println("No cluster started by 'holdfast up' is running on %s.".formatted(directory));
      return ExitCode.DONE.code();
    }
    int alive = running.get().alive().size();
    stateFile.markEnding();
    new ProcessStopper(
            grace,
            sentence -> {
              out.println(sentence);
              out.flush();
            })
        .end(running.get().processes());
    stateFile.delete();
    out.println(
        "Stopped %s. The data is kept in %s."
            .formatted(Texts.counted(alive, "process"), directory));
    return ExitCode.DONE.code();
  }
}
