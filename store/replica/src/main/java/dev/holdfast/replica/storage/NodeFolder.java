package dev.holdfast.replica.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The folder of one node: a lock, a marker, Raft's log and the snapshots.
///
/// The marker keeps a node that lost its data from starting as a new one: it no longer has its
/// votes and the entries it acknowledged, and two such nodes can lose or fork the store. So an
/// initialised folder without its data, another node's folder, and an empty folder where a member
/// has run before are all refused.
public final class NodeFolder implements AutoCloseable {

  /// The file that says whose folder it is.
  public static final String MARKER = "holdfast-node";

  /// The folder with Raft's own files.
  public static final String RAFT = "raft";

  private static final Logger LOG = LoggerFactory.getLogger(NodeFolder.class);
  private static final String LOCK = "lock";

  private final Path folder;
  private final UUID group;
  private final FolderOwner membership;
  private final FileChannel lockFile;

  private NodeFolder(Path folder, UUID group, FolderOwner membership, FileChannel lockFile) {
    this.folder = folder;
    this.group = group;
    this.membership = membership;
    this.lockFile = lockFile;
  }

  /// Opens the folder of the node that `membership` names, for this process alone.
  ///
  /// @param group names Raft's own folder in it
  /// @param mayInitialise whether an empty folder may become this node's
  /// @throws StorageException if the folder is not this node's to use
  public static NodeFolder open(
      Path folder, UUID group, FolderOwner membership, boolean mayInitialise) {
    try {
      FileSync.createDirectories(folder);
      OwnerOnly.close(folder);
      NodeFolder opened = new NodeFolder(folder, group, membership, lock(folder));
      try {
        opened.check(mayInitialise);
        FileSync.createDirectories(opened.raft());
      } catch (StorageException | IOException e) {
        opened.close();
        throw e;
      }
      return opened;
    } catch (IOException e) {
      throw new StorageException("data folder %s cannot be used: %s".formatted(folder, e), e);
    }
  }

  private static FileChannel lock(Path folder) throws IOException {
    FileChannel channel =
        FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException sameProcess) {
      // Refused below, as for any other process.
    }
    channel.close();
    throw new StorageException(
        "data folder %s is in use by another process; give each node a folder of its own"
            .formatted(folder));
  }

  private void check(boolean mayInitialise) throws IOException {
    requireNotCondemned();
    if (marker().exists()) {
      checkMarker();
      if (mayInitialise) {
        LOG.warn(
            "This node has run before, but 'initialise' or 'join' is still set. Remove that setting, so that the node cannot start empty after a loss of its data.");
      }
    } else if (holdsLog()) {
      throw new StorageException(
          ("data folder %s holds a Raft log but its marker %s is gone; "
                  + "restore the marker, or %s")
              .formatted(folder, marker().path().getFileName(), StorageException.WAY_BACK));
    } else if (!mayInitialise) {
      throw new StorageException(
          ("data folder %s holds no data of node '%s', and it may not be initialised; allow that"
                  + " only for a node that has never run; if this one has, %s")
              .formatted(folder, membership.node(), StorageException.WAY_BACK));
    }
  }

  private void checkMarker() throws IOException {
    FolderOwner found = readMarker();
    if (!found.cluster().equals(membership.cluster()) || !found.node().equals(membership.node())) {
      throw new StorageException(
          "data folder %s belongs to node '%s' of cluster '%s', not to node '%s' of cluster '%s'; check the configuration"
              .formatted(
                  folder, found.node(), found.cluster(), membership.node(), membership.cluster()));
    }
    if (!Files.exists(raftCurrent().resolve(VoteFile.NAME))) {
      throw new StorageException(
          ("node '%s' has run with data folder %s, but its Raft data in %s is gone; restore it from"
                  + " this node's own disk, or %s")
              .formatted(membership.node(), folder, raftCurrent(), StorageException.WAY_BACK));
    }
    requireMember();
  }

  private void requireMember() {
    if (Files.exists(removedNote())) {
      throw new StorageException(
          ("node '%s' was removed from cluster '%s', and its id does not come back; to have this"
                  + " machine in the cluster again, give it a new id and an empty data folder, and add"
                  + " it as a new member")
              .formatted(membership.node(), membership.cluster()));
    }
  }

  /// Records that the cluster has removed this node, which then starts no more.
  public void markRemoved() throws IOException {
    byte[] text =
        "# The cluster has removed this node. Its data is of no more use to it.\n"
            .getBytes(StandardCharsets.UTF_8);
    FileSync.replace(removedNote(), out -> out.write(text));
  }

  private Path removedNote() {
    return folder.resolve("removed");
  }

  /// Whether no node has run with this folder.
  public boolean isNew() {
    return !marker().exists();
  }

  /// Whether the folder was deleted, moved or unmounted since this was opened.
  public boolean isGone() {
    return !Files.exists(folder.resolve(LOCK));
  }

  /// The other members that this node has known to run.
  public KnownNodeIds acquaintances() throws IOException {
    return KnownNodeIds.read(folder.resolve("acquaintances"));
  }

  /// The states of the other members' folders, as this node has seen them.
  public SeenFolderStates seenMembers() {
    return SeenFolderStates.read(folder.resolve("seen-members"));
  }

  /// Counts one more start with this folder; called before the node votes or acknowledges anything.
  public void countStart() throws IOException {
    starts().next();
  }

  private StartFile starts() {
    return new StartFile(new SmallFile(folder.resolve("start")));
  }

  /// How far this folder has come.
  ///
  /// @param index up to which its log counts
  public FolderState state(long index) throws IOException {
    StartFile.Start start = starts().read();
    return new FolderState(start.number(), start.id(), votes().read().term(), index);
  }

  /// The members as this node last knew them.
  public MembersFile members() {
    return new MembersFile(new SmallFile(folder.resolve("members")));
  }

  private FolderOwner readMarker() throws IOException {
    try {
      return FolderOwner.of(marker().properties());
    } catch (IOException | IllegalArgumentException | StorageException e) {
      throw new StorageException(
          "marker %s cannot be read: %s".formatted(marker().path(), e.getMessage()), e);
    }
  }

  private boolean holdsLog() throws IOException {
    if (!Files.isDirectory(raftCurrent())) {
      return false;
    }
    try (Stream<Path> files = Files.list(raftCurrent())) {
      return files.anyMatch(file -> Objects.toString(file.getFileName()).startsWith("log_"));
    }
  }

  /// Records that this node takes part from here on. Called when Raft's own files exist and before
  /// the node has voted or acknowledged anything.
  public void markInitialised() throws IOException {
    syncRaft();
    FileSync.directory(raftCurrent().getParent());
    FileSync.directory(raft());
    if (!marker().exists()) {
      marker().write(membership.toText());
    }
  }

  /// Raft's term and vote.
  public VoteFile votes() {
    return VoteFile.in(raftCurrent());
  }

  /// Writes a term and a vote for Raft to read, if they are missing.
  ///
  /// @param end the end of the log
  public void prepareVotes(Optional<LogPosition> end) throws IOException {
    if (isNew()) {
      FileSync.createDirectories(raftCurrent());
      votes().write(VoteFile.Vote.NONE);
    } else {
      votes().repair(membership.node(), end);
    }
  }

  /// Makes the names of Raft's own files durable, which Ratis leaves to the operating system.
  public void syncRaft() throws IOException {
    FileSync.directory(raftCurrent());
  }

  /// Takes this node out of service for good: it does not start from this folder again.
  ///
  /// @param reason the finding, as the end of "because"
  public void condemn(String reason) throws IOException {
    byte[] text = (reason + "\n").getBytes(StandardCharsets.UTF_8);
    FileSync.replace(condemned(), out -> out.write(text));
  }

  private void requireNotCondemned() throws IOException {
    if (Files.exists(condemned())) {
      throw new StorageException(
          "node '%s' took itself out of service, because %s; keep %s for an investigation, and %s"
              .formatted(
                  membership.node(),
                  Files.readString(condemned()).strip(),
                  folder,
                  StorageException.WAY_BACK));
    }
  }

  public FolderOwner membership() {
    return membership;
  }

  /// The folder in which Raft makes a folder for each group.
  public Path raft() {
    return folder.resolve(RAFT);
  }

  /// The folder of our group's log.
  public Path raftCurrent() {
    return raft().resolve(group.toString()).resolve("current");
  }

  public SnapshotFolder snapshots() {
    return SnapshotFolder.open(folder.resolve("snapshots"), membership.cluster());
  }

  public AppliedMark appliedMark() throws IOException {
    return AppliedMark.open(folder.resolve("applied"));
  }

  public AttemptFile attempts() throws IOException {
    return AttemptFile.open(folder.resolve("applying"));
  }

  private Path condemned() {
    return folder.resolve("out-of-service");
  }

  private SmallFile marker() {
    return new SmallFile(folder.resolve(MARKER));
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
