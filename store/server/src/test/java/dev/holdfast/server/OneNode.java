package dev.holdfast.server;

import static org.awaitility.Awaitility.await;

import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A node with a [MemoryReplica]: a new one for each test, or, in a static field, one for all tests
/// of a class. Tests that share a node work in zones of their own, from [#plannerOfNewZone].
final class OneNode
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  private final UnaryOperator<TestNodeFile> choices;
  private NodeConfig config;
  private MemoryReplica replica;
  private RunningNode node;
  private boolean shared;
  private int zones;

  OneNode() {
    this(file -> file);
  }

  /// @param choices changes the default configuration
  OneNode(UnaryOperator<TestNodeFile> choices) {
    this.choices = choices;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    shared = true;
    start();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (!shared) {
      start();
    }
  }

  private void start() {
    config = choices.apply(TestNodeFile.single()).load();
    replica = new MemoryReplica(config.node());
    node = RunningNode.start(config, ignored -> replica);
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(TestTimeouts.WAIT)
        .until(node::answersDns);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (!shared) {
      node.close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    node.close();
  }

  NodeConfig config() {
    return config;
  }

  MemoryReplica replica() {
    return replica;
  }

  RunningNode node() {
    return node;
  }

  Planner planner() {
    return new Planner(node);
  }

  /// The planner of a zone that no other test uses. The test still has to import the zone.
  Planner plannerOfNewZone() {
    return new Planner(node, "zone-%d.example.".formatted(++zones));
  }
}
