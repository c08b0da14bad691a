package dev.holdfast.cli;

import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.config.NodeConfig;
import java.util.List;

/// One real node that all tests of a JVM share, and command lines sent to it.
final class SharedNode {

  private static final TestCluster CLUSTER = startNode();

  private SharedNode() {}

  private static TestCluster startNode() {
    TestNodeFile.Member member =
        TestNodeFile.Member.onFreePorts(
            "a", Boolean.getBoolean("holdfast.ipv6") ? "[::1]" : "127.0.0.1");
    return TestCluster.start(
            TestNodeFile.of("a", List.of(member)).with("cluster", "cli").withSecret())
        .closedAtExit();
  }

  static NodeConfig config() {
    return CLUSTER.leader().config();
  }

  static TestCluster cluster() {
    return CLUSTER;
  }

  /// Runs a command as `ada`.
  static Cli run(String... arguments) {
    return Cli.at(CLUSTER.grpcAddresses(), arguments);
  }

  /// Starts a command that runs until the test stops it.
  static RunningCli start(String... arguments) {
    return new RunningCli(Cli.addressed(CLUSTER.grpcAddresses(), arguments));
  }

  /// Runs a command that has to succeed.
  static Cli done(String... arguments) {
    return run(arguments).succeeded();
  }
}
