package dev.holdfast.replica.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.SnapshotCounts;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the replay at a restart is bounded by its cost, and the nodes of a cluster do not all
/// write a snapshot at the same entry.
class SnapshotTakerTest {

  private static final int DUE = 90;
  private static final int SMALL = 1;

  @TempDir private Path directory;

  private SnapshotTaker taker(String node, SnapshotDirectory snapshots) {
    InetSocketAddress anywhere = new InetSocketAddress("127.0.0.1", 1);
    ReplicaConfig config =
        ReplicaConfig.of(
                "test", node, Map.of("a", anywhere, "b", anywhere, "c", anywhere), directory)
            .with(new ReplicaConfig.Retention(DUE, 9 << 20, 3, 0, 4 << 10, 0));
    return new SnapshotTaker(
        config, snapshots, new SnapshotLeases(System::nanoTime), Optional.empty(), _ -> {});
  }

  /// The number of snapshots of a node that applies one entry for each count in `requests`.
  private long taken(String node, int entryBytes, int... requests) throws IOException {
    SnapshotTaker taker = taker(node, SnapshotDirectory.open(directory.resolve(node), "test"));
    for (int index = 0; index < requests.length; index++) {
      taker.applied(
          new LogPosition(1, index), State.EMPTY, requests[index], entryBytes, 0, Map.of());
      taker.poll();
    }
    taker.close();
    return taker.tally().taken();
  }

  @Test
  void countsRequestsAndNotEntries() throws IOException {
    assertThat(taken("a", SMALL, DUE - 1)).isZero();
    assertThat(taken("a", SMALL, DUE)).isEqualTo(1);
    assertThat(taken("a", SMALL, DUE - 1, 1)).isEqualTo(1);
  }

  @Test
  void countsLargeRequestsBySize() throws IOException {
    assertThat(taken("a", (9 << 20) - 1, 1)).isZero();
    assertThat(taken("a", 9 << 20, 1)).isEqualTo(1);
  }

  @Test
  void nodesTakeSnapshotsAtDifferentTimes() throws IOException {
    assertThat(taken("b", SMALL, DUE * 2 / 3 - 1)).isZero();
    assertThat(taken("b", SMALL, DUE * 2 / 3)).isEqualTo(1);
    assertThat(taken("c", SMALL, DUE / 3 - 1)).isZero();
    assertThat(taken("c", SMALL, DUE / 3)).isEqualTo(1);
    assertThat(taken("c", 3 << 20, 1)).isEqualTo(1);
  }

  @Test
  void aSnapshotThatMeetsTheStopIsAbandonedWithoutAFileOrAFailure() {
    SnapshotTaker taker = taker("a", SnapshotDirectory.open(directory, "test"));
    taker.applied(new LogPosition(1, 1), State.EMPTY, DUE, SMALL, 0, Map.of());

    taker.close();
    taker.poll();

    assertThat(directory).isEmptyDirectory();
    assertThat(taker.announce()).isEmpty();
    assertThat(taker.tally()).isEqualTo(SnapshotCounts.NONE);
  }

  /// A node replays the entries after a snapshot by the rules of the snapshot's format, even if a
  /// newer format is in use when it is written.
  @Test
  void aSnapshotHasTheFormatOfItsState() throws IOException {
    SnapshotDirectory snapshots = SnapshotDirectory.open(directory, "test");
    try (SnapshotTaker taker = taker("a", snapshots)) {
      LogPosition at = new LogPosition(1, 1);
      taker.applied(at, State.begunIn(Formats.NEWEST - 1), DUE, SMALL, 0, Map.of());
      taker.poll();

      SnapshotDirectory.Content content = snapshots.content(snapshots.newest().orElseThrow());
      assertThat(content.header().formatVersion()).isEqualTo(Formats.NEWEST - 1);
      assertThat(content.state().rules().format()).isEqualTo(Formats.NEWEST - 1);
    }
  }
}
