package dev.holdfast.server;

import dev.holdfast.replica.backup.Seed;
import dev.holdfast.server.config.NodeConfig;
import java.io.IOException;

/// Creates the data directory of a node for a cluster that is restored from a backup.
public final class NewMember {

  private NewMember() {}

  /// @throws dev.holdfast.replica.storage.StorageException if the directory is not empty
  /// @throws IllegalArgumentException if the new cluster has the name of the cluster in the backup
  public static void plant(Seed seed, NodeConfig config) throws IOException {
    seed.plant(Replication.replicaConfig(config));
  }
}
