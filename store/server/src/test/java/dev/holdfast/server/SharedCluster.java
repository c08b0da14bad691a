package dev.holdfast.server;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A cluster of three nodes shared by all tests that do not stop its nodes. Each test class has its
/// own zone.
final class SharedCluster implements BeforeAllCallback {

  private ThreeNodes nodes;

  @Override
  public void beforeAll(ExtensionContext context) {
    nodes =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.create(SharedCluster.class))
            .getOrComputeIfAbsent(
                "nodes",
                key -> new Shared(ThreeNodes.startWithLastingLeader(config -> config)),
                Shared.class)
            .nodes();
  }

  private record Shared(ThreeNodes nodes) implements AutoCloseable {
    @Override
    public void close() {
      nodes.close();
    }
  }

  ThreeNodes nodes() {
    return nodes;
  }
}
