package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.file.FileTrees;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.ratis.Proposal;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.WritePace;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;

/// Writes the files of [FormatTest] for the newest format, which is in no release yet.
///
/// A real node stores the entries of [FormatLog]. They go straight to Raft, because the node's own
/// stamps, batches and snapshots depend on timing.
final class FormatWriter {

  static final InetSocketAddress ADDRESS = InetSocketAddress.createUnresolved("127.0.0.1", 47101);

  private FormatWriter() {}

  /// Replaces the files in `target`.
  static void write(Path target) throws IOException {
    FileTrees.delete(target);
    Path node = target.resolve("n1");
    ReplicaConfig config =
        ReplicaConfig.of("kept", "n1", Map.of("n1", ADDRESS), node)
            .mayInitialise(true)
            .with(Cluster.TIMING)
            .with(Cluster.LARGE);
    List<LogEntry> entries = new FormatLog(Formats.NEWEST).entries();
    State state;
    try (RatisReplica replica =
        RatisReplica.start(
            config,
            (reason, cause) -> {
              throw new IllegalStateException(reason, cause.orElse(null));
            },
            InstantSource.fixed(FormatLog.START))) {
      Leaders.among(List.of(replica));
      // The node writes the first entry itself.
      await().atMost(TestTimeouts.WAIT).until(() -> replica.formats().inUse() == Formats.NEWEST);
      for (LogEntry entry : entries.subList(1, entries.size() - 1)) {
        append(replica, entry);
      }
      // A node that starts from these files has both a snapshot and a later entry to read.
      writeSnapshot(replica, node);
      append(replica, entries.getLast());
      state = replica.applied().state();
    }
    Files.delete(node.resolve("lock"));
    describe(target, state);
  }

  private static void append(RatisReplica replica, LogEntry entry) throws IOException {
    RaftServer.Division raft = replica.division();
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.valueOf(new UUID(0, 1)))
            .setServerId(raft.getId())
            .setGroupId(raft.getGroup().getGroupId())
            .setCallId(raft.getRaftLog().getNextIndex())
            .setMessage(
                Proposal.of(
                    entry.stamp(), entry.requests().stream().map(EncodedRequest::of).toList()))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    assertThat(raft.getRaftServer().submitClientRequest(request))
        .matches(RaftClientReply::isSuccess);
  }

  private static void writeSnapshot(RatisReplica replica, Path node) throws IOException {
    SnapshotHeader header =
        new SnapshotHeader(
            Formats.NEWEST,
            "kept",
            new LogPosition(replica.standing().term(), replica.applied().index()),
            new TreeMap<>(Map.of("n1", RaftSettings.text(ADDRESS))));
    SnapshotDirectory.open(node.resolve("snapshots"), "kept")
        .write(header, replica.applied().state(), WritePace.hurried());
  }

  private static void describe(Path target, State state) throws IOException {
    List<String> log = new ArrayList<>();
    for (KeptDirectory.Entry entry : new KeptDirectory(target.resolve("n1")).entries()) {
      log.addAll(Listing.of("LogEntry", LogEntry.decode(entry.octets())));
    }
    Files.write(target.resolve("log.txt"), log);
    Files.write(target.resolve("state.txt"), Listing.of("State", state));
    Files.writeString(target.resolve("hash"), StateHash.of(state) + "\n");
  }
}
