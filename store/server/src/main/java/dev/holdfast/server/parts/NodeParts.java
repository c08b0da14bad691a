package dev.holdfast.server.parts;

import dev.holdfast.replica.Replica;
import dev.holdfast.server.config.NodeConfig;

/// All parts of a node, from which its services and ports take what they need.
public record NodeParts(
    NodeContext context,
    StoreParts store,
    Controllers controllers,
    ClusterParts cluster,
    DnsParts dns) {

  public NodeConfig config() {
    return context.config();
  }

  public Replica replica() {
    return store.replica();
  }
}
