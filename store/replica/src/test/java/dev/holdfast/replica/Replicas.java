package dev.holdfast.replica;

import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.node.RatisReplica;

/// Starts a replica outside a [Cluster], without a listener and without a measure of its memory.
public final class Replicas {

  private Replicas() {}

  public static RatisReplica start(ReplicaConfig config) {
    return RatisReplica.start(config, () -> MemoryUse.UNKNOWN, _ -> {});
  }
}
