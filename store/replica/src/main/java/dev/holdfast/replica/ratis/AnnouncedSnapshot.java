package dev.holdfast.replica.ratis;

import dev.holdfast.replica.snapshot.SnapshotTaker;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;

/// Gives Ratis the position of the newest snapshot, but no files: Ratis must not touch them.
record AnnouncedSnapshot(SnapshotTaker snapshotTaker) implements StateMachineStorage {

  @Override
  public SnapshotInfo getLatestSnapshot() {
    return snapshotTaker
        .announced()
        .map(snapshot ->
            new FileListSnapshotInfo(
                List.of(), TermIndex.valueOf(snapshot.at().term(), snapshot.at().index())))
        .orElse(null);
  }

  @Override
  public void init(RaftStorage storage) {
    // NodeFolder has done it.
  }

  @Override
  public void format() {
    // Only a whole node folder is ever new.
  }

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
    // SnapshotTaker does that when it has written a new one.
  }
}
