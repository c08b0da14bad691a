package dev.holdfast.replica.backup;

import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.ratis.FreshRaft;
import java.io.IOException;

/// The first state of a new cluster: that of a backup, with all counters far ahead. It is the same
/// for every node of the cluster, whichever machine makes it.
///
/// @param from the cluster that was saved
/// @param formatVersion of its state
/// @param index the log entry it stands for; the log of the new cluster continues from there
public record Seed(String from, int formatVersion, long index, State state) {

  private static final String AUTHOR = "backup restore";

  /// @param leap how far revisions, generations, ids and serials jump
  /// @throws IllegalArgumentException if they cannot jump as far
  public static Seed of(Backup backup, long leap) {
    BackupManifest manifest = backup.manifest();
    String reason =
        "from a backup of cluster %s at revision %d, taken at %s"
            .formatted(manifest.cluster(), manifest.revision(), manifest.takenAt());
    return new Seed(
        manifest.cluster(),
        manifest.formatVersion(),
        manifest.index(),
        Restoration.of(backup.state(), leap, AUTHOR, reason));
  }

  public Digest hash() {
    return StateHash.of(state);
  }

  /// Makes the data directory of the node that `config` describes. On return it is complete and on
  /// disk; until then there is none under its name.
  ///
  /// @throws dev.holdfast.replica.storage.StorageException if the directory is not empty
  /// @throws IllegalArgumentException if the new cluster has the name of the saved one
  public void plant(ReplicaConfig config) throws IOException {
    if (config.cluster().equals(from)) {
      throw new IllegalArgumentException(
          ("the new cluster is named '%s', as the one that was saved; choose another name, so that"
                  + " nodes of the two clusters never connect to each other")
              .formatted(from));
    }
    FreshRaft.begin(config, formatVersion, index, state);
  }
}
