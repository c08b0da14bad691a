package dev.holdfast.cli;

import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.config.NodeConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/// Three nodes that sign zones and allow zone transfers. Each has its own file with the secret, so
/// a test can take the secret away from one node.
///
/// @param configs of all nodes, running or not
record SigningNodes(TestCluster cluster, List<NodeConfig> configs) implements AutoCloseable {

  static SigningNodes start(UnaryOperator<TestNodeFile> settings) {
    TestCluster cluster =
        TestCluster.startThree(file ->
            settings.apply(file.withTransfers().with("secret_file", file.id() + ".secret")));
    return new SigningNodes(cluster, cluster.all().stream().map(RunningNode::config).toList());
  }

  List<Path> secretFiles() {
    return configs.stream().map(node -> node.keys().secretFile().orElseThrow()).toList();
  }

  List<InetSocketAddress> dnsAddresses() {
    return configs.stream()
        .map(node -> new InetSocketAddress("127.0.0.1", node.self().dns().port()))
        .toList();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
