package dev.holdfast.cli.connect;

import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.cli.running.RunningCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The nodes that a command calls by default: those of the environment, else those of the cluster
/// that `up` has started in this directory, else the standard port of this machine.
///
/// @param origin where they come from, for people
/// @param home the certificates by which they are called, where `up` runs them protected
record Servers(List<String> addresses, String origin, Optional<LocalCertificates> home) {

  static final String VARIABLE = "HOLDFAST_SERVERS";
  static final String DEFAULT_ADDRESS = "127.0.0.1:7201";

  /// @param directory whose cluster is called, if `up` has started one there
  static Servers find(List<String> given, Map<String, String> environment, DataDirectory directory)
      throws IOException {
    Optional<RunningCluster> running = directory.stateFile().read();
    if (!given.isEmpty()) {
      return new Servers(given, "--server", home(given, running, directory));
    }
    String variable = environment.getOrDefault(VARIABLE, "").strip();
    if (!variable.isEmpty()) {
      List<String> named = List.of(variable.split("[, ]+"));
      return new Servers(named, VARIABLE, home(named, running, directory));
    }
    return running
        .filter(cluster -> !cluster.servers().isEmpty())
        .map(cluster ->
            new Servers(
                cluster.servers(),
                "'holdfast up' in this directory",
                home(cluster.servers(), running, directory)))
        .orElse(
            new Servers(
                List.of(DEFAULT_ADDRESS),
                "the default, because no address was given",
                Optional.empty()));
  }

  /// Those of the directory's cluster have its certificates, however they were named.
  private static Optional<LocalCertificates> home(
      List<String> addresses, Optional<RunningCluster> running, DataDirectory directory) {
    return running
        .filter(cluster -> cluster.servers().containsAll(addresses))
        .filter(RunningCluster::isProtected)
        .map(_ -> directory.certificates());
  }
}
