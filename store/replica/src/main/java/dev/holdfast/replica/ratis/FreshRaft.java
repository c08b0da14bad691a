package dev.holdfast.replica.ratis;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.file.FileTrees;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.storage.DirectoryOwner;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.OwnerOnly;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.replica.storage.VoteFile;
import dev.holdfast.replica.storage.WritePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Makes the data directory of a node whose cluster begins with a given state.
///
/// The directory looks as if the node had taken part and then installed a snapshot: a marker, a
/// term, a snapshot at the first term, and no log behind it. So the node neither starts as one that
/// has never voted, nor accepts a leader that lacks the snapshot: its log ends where the snapshot
/// does.
public final class FreshRaft {

  /// The term of the snapshot. The first election is for the next one.
  private static final long FIRST_TERM = 1;

  /// The subdirectory in which the files are prepared.
  private static final String PART = "part";

  /// A directory that is the root of a file system has this entry even when it is empty.
  private static final String FOUND = "lost+found";

  private FreshRaft() {}

  /// @param formatVersion of `state`
  /// @param index the log entry whose effect is the last in `state`
  /// @throws StorageException if the directory exists and is not empty
  public static void begin(ReplicaConfig config, int formatVersion, long index, State state)
      throws IOException {
    Path directory = config.dataDirectory().toAbsolutePath();
    OwnerOnly.createDirectories(directory);
    if (isUnfinished(directory)) {
      for (Path file : files(directory)) {
        FileTrees.delete(file);
      }
    } else if (!files(directory).isEmpty()) {
      throw new StorageException(
          "data directory %s is not empty, and is never overwritten; choose another directory, or move this one away"
              .formatted(directory));
    }
    Path part = directory.resolve(PART);
    fill(config, part, formatVersion, index, state);
    moveUp(part, directory);
  }

  /// Whether an earlier attempt was interrupted. No node can have started from such a directory.
  private static boolean isUnfinished(Path directory) {
    return Files.exists(directory.resolve(PART))
        && !Files.exists(directory.resolve(NodeDirectory.RAFT));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> !file.endsWith(FOUND)).toList();
    }
  }

  /// Moves the files one by one, because `directory` may be a mount point, which cannot be
  /// replaced. The marker goes first and Raft's files go last, so that a node refuses to start from
  /// a half-filled directory.
  private static void moveUp(Path part, Path directory) throws IOException {
    for (Path file :
        files(part).stream().sorted(Comparator.comparingInt(FreshRaft::order)).toList()) {
      AtomicFile.publish(file, directory.resolve(file.getFileName()));
    }
    Files.delete(part);
  }

  private static int order(Path file) {
    return switch (file.getFileName().toString()) {
      case NodeDirectory.MARKER -> 0;
      case NodeDirectory.RAFT -> 2;
      default -> 1;
    };
  }

  private static void fill(
      ReplicaConfig config, Path part, int formatVersion, long index, State state)
      throws IOException {
    SortedMap<String, String> members = new TreeMap<>();
    config.members().forEach((id, member) -> members.put(id, member.raft()));
    DirectoryOwner membership = new DirectoryOwner(config.cluster(), config.node(), members);
    try (NodeDirectory made =
        NodeDirectory.open(part, RaftSettings.groupId(config.cluster()), membership, true)) {
      LogPosition at = new LogPosition(FIRST_TERM, index);
      made.snapshots()
          .write(
              new SnapshotHeader(formatVersion, config.cluster(), at, members),
              state,
              WritePace.hurried());
      made.prepareVotes(Optional.empty());
      made.votes().write(new VoteFile.Vote(FIRST_TERM, config.node()));
      made.markInitialised();
    }
    AtomicFile.syncDirectory(part);
  }
}
