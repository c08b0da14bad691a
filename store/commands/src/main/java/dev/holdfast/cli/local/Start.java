package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/// Starts the processes on a prepared data directory and waits until the cluster answers.
record Start(
    DataDirectory directory,
    DataDirectorySetup setup,
    Ports ports,
    LocalCluster cluster,
    PrintWriter err) {

  /// Once there is a store, one node of the three can be done without.
  private static final int TOLERATED_FAILURES = (Ports.NODES - 1) / 2;

  /// Returns when all is ready, or all but a node that the others can do without: it may have been
  /// replaced, or have lost its data.
  ///
  /// @return a message on such a node
  /// @throws dev.holdfast.cli.console.CommandException if something ended or took too long
  Optional<String> run(Marker marker) throws IOException, InterruptedException {
    Readiness readiness =
        new Readiness(
            directory, ports, cluster, marker.initialised() ? TOLERATED_FAILURES : 0, err);
    cluster.startNodes();
    cluster.startAgents(!marker.initialised());
    readiness.awaitNodes();
    readiness.awaitAgents();
    if (!marker.initialised()) {
      Marker initialised = new Marker(marker.basePort(), true);
      initialised.write(directory);
      setup.writeConfigs(initialised);
      if (!readiness.awaitFirstPlan()) {
        err.println("The plan files are not live yet. 'holdfast drift' shows why.");
        err.flush();
      }
    }
    readiness.refuseDead();
    return readiness.missing();
  }
}
