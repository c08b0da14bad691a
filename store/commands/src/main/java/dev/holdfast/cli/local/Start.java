package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataFolder;
import dev.holdfast.cli.running.LocalCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/// Starts the processes on a prepared data folder and waits until the cluster answers.
record Start(
    DataFolder folder,
    DataFolderSetup furnishing,
    Ports ports,
    LocalCluster cluster,
    PrintWriter err) {

  /// Once there is a store, one node of the three can be done without.
  private static final int DISPENSABLE = (Ports.NODES - 1) / 2;

  /// Returns when all is ready, or all but a node that the others can do without: it may have been
  /// replaced, or have lost its data.
  ///
  /// @return a message on such a node
  /// @throws dev.holdfast.cli.console.CommandException if something ended or took too long
  Optional<String> run(Marker marker) throws IOException, InterruptedException {
    Readiness readiness =
        new Readiness(folder, ports, cluster, marker.furnished() ? DISPENSABLE : 0, err);
    cluster.startNodes();
    if (marker.furnished()) {
      cluster.startAgents();
      readiness.awaitNodes();
      establishRoles();
    } else {
      readiness.awaitNodes();
      furnish(marker);
    }
    readiness.refuseDead();
    return readiness.missing();
  }

  private void establishRoles() {
    if (cluster.isProtected()) {
      try (FirstStart start = connect()) {
        start.establishRoles();
      }
    }
  }

  private FirstStart connect() {
    return new FirstStart(cluster.servers(), cluster.credentials(LocalCertificates.OPERATOR));
  }

  /// The planner comes after the zone: its plan would find none to go live in.
  private void furnish(Marker marker) throws IOException, InterruptedException {
    try (FirstStart first = connect()) {
      if (cluster.isProtected()) {
        first.establishRoles();
      }
      first.importExample(furnishing.exampleZone());
      Marker furnished = new Marker(marker.basePort(), true);
      furnished.write(folder);
      furnishing.writeConfigs(furnished);
      cluster.startAgents();
      if (!first.awaitFirstPlan()) {
        err.println("The plan files are not live yet. 'holdfast drift' shows why.");
        err.flush();
      }
    }
  }
}
