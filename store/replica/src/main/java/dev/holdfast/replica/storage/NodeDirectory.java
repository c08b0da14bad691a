package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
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

/// The directory of one node: a lock, a marker, Raft's log and the snapshots.
///
/// The marker keeps a node that lost its data from starting as a new one: it no longer has its
/// votes and the entries it acknowledged, and two such nodes can lose or fork the store. So an
/// initialised directory without its data, another node's directory, and an empty directory where a
/// member has run before are all refused.
public final class NodeDirectory implements AutoCloseable {

  /// The file that says whose directory it is.
  public static final String MARKER = "holdfast-node";

  /// The directory with Raft's own files.
  public static final String RAFT = "raft";

  private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);
  private static final String LOCK = "lock";

  private final Path directory;
  private final UUID group;
  private final DirectoryOwner membership;
  private final FileChannel lockFile;

  private NodeDirectory(
      Path directory, UUID group, DirectoryOwner membership, FileChannel lockFile) {
    this.directory = directory;
    this.group = group;
    this.membership = membership;
    this.lockFile = lockFile;
  }

  /// Opens the directory of the node that `membership` names, for this process alone.
  ///
  /// @param group names Raft's own directory in it
  /// @param mayInitialise whether an empty directory may become this node's
  /// @throws StorageException if the directory is not this node's to use
  public static NodeDirectory open(
      Path directory, UUID group, DirectoryOwner membership, boolean mayInitialise) {
    try {
      OwnerOnly.createDirectories(directory);
      OwnerOnly.close(directory);
      NodeDirectory opened = new NodeDirectory(directory, group, membership, lock(directory));
      try {
        opened.check(mayInitialise);
        OwnerOnly.createDirectories(opened.raft());
      } catch (StorageException | IOException e) {
        opened.close();
        throw e;
      }
      return opened;
    } catch (IOException e) {
      throw new StorageException("data directory %s cannot be used: %s".formatted(directory, e), e);
    }
  }

  private static FileChannel lock(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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
        "data directory %s is in use by another process; give each node a directory of its own"
            .formatted(directory));
  }

  private void check(boolean mayInitialise) throws IOException {
    requireInService();
    if (marker().exists()) {
      checkMarker();
      if (mayInitialise) {
        LOG.warn(
            "This node has run before, but 'initialise' or 'join' is still set. Remove that setting, so that the node cannot start empty after a loss of its data.");
      }
    } else if (holdsLog()) {
      throw new StorageException(
          ("data directory %s holds a Raft log but its marker %s is gone; "
                  + "restore the marker, or %s")
              .formatted(directory, marker().path().getFileName(), StorageException.RECOVERY_HINT));
    } else if (!mayInitialise) {
      throw new StorageException(
          ("data directory %s holds no data of node '%s', and it may not be initialised; allow that"
                  + " only for a node that has never run; if this one has, %s")
              .formatted(directory, membership.node(), StorageException.RECOVERY_HINT));
    }
  }

  private void checkMarker() throws IOException {
    DirectoryOwner found = readMarker();
    if (!found.cluster().equals(membership.cluster()) || !found.node().equals(membership.node())) {
      throw new StorageException(
          "data directory %s belongs to node '%s' of cluster '%s', not to node '%s' of cluster '%s'; check the configuration"
              .formatted(
                  directory,
                  found.node(),
                  found.cluster(),
                  membership.node(),
                  membership.cluster()));
    }
    if (!Files.exists(raftCurrent().resolve(VoteFile.NAME))) {
      throw new StorageException(
          ("node '%s' has run with data directory %s, but its Raft data in %s is gone; restore it from"
                  + " this node's own disk, or %s")
              .formatted(
                  membership.node(), directory, raftCurrent(), StorageException.RECOVERY_HINT));
    }
    requireMember();
  }

  private void requireMember() {
    if (Files.exists(removedNote())) {
      throw new StorageException(
          ("node '%s' was removed from cluster '%s', and its id cannot be reused; to have this"
                  + " machine in the cluster again, give it a new id and an empty data directory, and add"
                  + " it as a new member")
              .formatted(membership.node(), membership.cluster()));
    }
  }

  /// Records that the cluster has removed this node, which then starts no more.
  public void markRemoved() throws IOException {
    byte[] text =
        "# The cluster has removed this node. Its data is of no more use to it.\n"
            .getBytes(StandardCharsets.UTF_8);
    AtomicFile.replaceOwn(removedNote(), out -> out.write(text));
  }

  private Path removedNote() {
    return directory.resolve("removed");
  }

  /// Whether no node has run with this directory.
  public boolean isNew() {
    return !marker().exists();
  }

  /// Whether the directory was deleted, moved or unmounted since this was opened.
  public boolean isGone() {
    return !Files.exists(directory.resolve(LOCK));
  }

  /// The other members that this node has known to run.
  public KnownNodeIds knownPeers() throws IOException {
    return KnownNodeIds.read(directory.resolve("acquaintances"));
  }

  /// The states of the other members' directories, as this node has seen them.
  public SeenDirectoryStates seenMembers() {
    return SeenDirectoryStates.read(directory.resolve("seen-members"));
  }

  /// Counts one more start with this directory; called before the node votes or acknowledges
  /// anything.
  public void countStart() throws IOException {
    starts().next();
  }

  private StartFile starts() {
    return new StartFile(new SmallFile(directory.resolve("start")));
  }

  /// How far this directory has come.
  ///
  /// @param index up to which its log counts
  public DirectoryState state(long index) throws IOException {
    StartFile.Start start = starts().read();
    return new DirectoryState(start.number(), start.id(), votes().read().term(), index);
  }

  /// The members as this node last knew them.
  public MembersFile members() {
    return new MembersFile(new SmallFile(directory.resolve("members")));
  }

  private DirectoryOwner readMarker() throws IOException {
    try {
      return DirectoryOwner.of(marker().properties());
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
    AtomicFile.syncDirectory(raftCurrent().getParent());
    AtomicFile.syncDirectory(raft());
    if (!marker().exists()) {
      marker().write(membership.toText(DirectoryOwner.FORMAT));
    }
  }

  /// Keeps earlier releases out of this directory, before it gets a snapshot with a CRC.
  private synchronized void markCrcSnapshots() throws IOException {
    if (marker().exists()
        && DirectoryOwner.FORMAT.equals(marker().properties().getProperty("format"))) {
      marker().write(readMarker().toText(DirectoryOwner.FORMAT_WITH_CRCS));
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
      OwnerOnly.createDirectories(raftCurrent());
      votes().write(VoteFile.Vote.NONE);
    } else {
      votes().repair(membership.node(), end);
    }
  }

  /// Makes the names of Raft's own files durable, which Ratis leaves to the operating system.
  public void syncRaft() throws IOException {
    AtomicFile.syncDirectory(raftCurrent());
  }

  /// Takes this node out of service for good: it does not start from this directory again.
  ///
  /// @param reason the finding, as the end of "because"
  public void markOutOfService(String reason) throws IOException {
    byte[] text = (reason + "\n").getBytes(StandardCharsets.UTF_8);
    AtomicFile.replaceOwn(outOfServiceMarker(), out -> out.write(text));
  }

  private void requireInService() throws IOException {
    if (Files.exists(outOfServiceMarker())) {
      throw new StorageException(
          "node '%s' took itself out of service, because %s; keep %s for an investigation, and %s"
              .formatted(
                  membership.node(),
                  Files.readString(outOfServiceMarker()).strip(),
                  directory,
                  StorageException.RECOVERY_HINT));
    }
  }

  public DirectoryOwner membership() {
    return membership;
  }

  /// The directory in which Raft makes a directory for each group.
  public Path raft() {
    return directory.resolve(RAFT);
  }

  /// The directory of our group's log.
  public Path raftCurrent() {
    return raft().resolve(group.toString()).resolve("current");
  }

  public SnapshotDirectory snapshots() {
    return SnapshotDirectory.open(
        directory.resolve("snapshots"), membership.cluster(), this::markCrcSnapshots);
  }

  public AppliedMark appliedMark() throws IOException {
    return AppliedMark.open(directory.resolve("applied"));
  }

  public AttemptFile attempts() throws IOException {
    return AttemptFile.open(directory.resolve("applying"));
  }

  private Path outOfServiceMarker() {
    return directory.resolve("out-of-service");
  }

  private SmallFile marker() {
    return new SmallFile(directory.resolve(MARKER));
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
