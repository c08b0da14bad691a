package dev.holdfast.cli.local;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.RunningCluster;
import java.io.IOException;
import java.io.PrintWriter;

/// Starts the ended processes of a running cluster again. The others are not touched, even if this
/// fails.
record ProcessRestart(DataDirectory directory, Ports ports, RunningCluster running) {

  /// Whether anything has ended, and not because `down` is at work.
  boolean isWanted() {
    return !running.dead().isEmpty() && !directory.stateFile().isEnding();
  }

  /// Returns when all is ready.
  ///
  /// @throws dev.holdfast.cli.console.CommandException if something ended again or took too long
  ExitCode run(StartupSummary summary, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    out.println(
        "The cluster is already running on %s: %s. Starting the ended processes again; the logs are in %s."
            .formatted(directory, running.summary(), directory.logs()));
    out.flush();
    LocalCluster cluster = new LocalCluster(directory, ports, running.isProtected());
    cluster.startAgain(running);
    Readiness readiness = new Readiness(directory, ports, cluster, 0, err);
    readiness.awaitNodes();
    readiness.awaitAgents();
    readiness.refuseDead();
    new BackgroundWarmUp(directory).startIfWanted(err);
    out.println(summary.addresses());
    out.println("All processes are running. To stop them: holdfast down");
    return ExitCode.DONE;
  }
}
