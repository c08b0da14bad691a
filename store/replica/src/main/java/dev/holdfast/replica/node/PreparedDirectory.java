package dev.holdfast.replica.node;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.apply.EntryAttempts;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.ratis.KnownMembers;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.replica.ratis.Recovery;
import dev.holdfast.replica.status.FirstStartCheck;
import dev.holdfast.replica.status.MemberStatusClient;
import dev.holdfast.replica.status.StaleDirectoryCheck;
import dev.holdfast.replica.storage.AppliedMark;
import dev.holdfast.replica.storage.DirectoryOwner;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.SeenDirectoryStates;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.trace.ConsensusRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data directory of a node, after it has been repaired from a crash and compared with what the
/// other members have seen of it.
///
/// @param halt stops the node, and gives a missing data directory as the reason if that is the
///   cause
/// @param knownPeers the other members that have ever run
/// @param seen what this node knows of the directories of other members
/// @param statusClient asks the other members for their status
/// @param mark how far the log was applied
/// @param attempts the entry that the node had begun to apply
/// @param known the members with which this node starts
/// @param copies continues the comparison with members that answer later
record PreparedDirectory(
    NodeDirectory directory,
    Path path,
    FatalErrorHandler halt,
    KnownNodeIds knownPeers,
    SeenDirectoryStates seen,
    MemberStatusClient statusClient,
    AppliedMark mark,
    EntryAttempts attempts,
    SnapshotDirectory snapshots,
    Recovery recovered,
    Configuration known,
    StaleDirectoryCheck copies) {

  private static final Logger LOG = LoggerFactory.getLogger(PreparedDirectory.class);

  /// @param stop ends the node when it cannot continue safely
  static PreparedDirectory open(
      ReplicaConfig config, MemberClocks clocks, FatalErrorHandler stop, NodeComponents parts)
      throws IOException {
    NodeDirectory directory = parts.add(open(config));
    FatalErrorHandler halt = FatalErrorHandler.of(directory, config.dataDirectory(), stop);
    KnownNodeIds knownPeers = directory.knownPeers();
    SeenDirectoryStates seen = parts.add(directory.seenMembers());
    MemberStatusClient statusClient =
        parts.add(new MemberStatusClient(config, knownPeers, seen, clocks));
    Set<String> strangers =
        directory.isNew() ? FirstStartCheck.requireUnknown(config, statusClient) : Set.of();
    AppliedMark mark = parts.add(directory.appliedMark());
    SnapshotDirectory snapshots = directory.snapshots();
    Recovery recovered = Recovery.run(directory, snapshots, mark.before());
    EntryAttempts attempts =
        parts.add(
            new EntryAttempts(directory.attempts(), index(mark.before()), index(recovered.end())));
    directory.prepareVotes(recovered.end());
    Configuration known = KnownMembers.prepare(directory, config.node()).orElseGet(config::first);
    StaleDirectoryCheck copies =
        StaleDirectoryCheck.begin(
            config, directory, known, statusClient, recovered.end(), mark.before(), strangers);
    return new PreparedDirectory(
        directory,
        config.dataDirectory(),
        halt,
        knownPeers,
        seen,
        statusClient,
        mark,
        attempts,
        snapshots,
        recovered,
        known,
        copies);
  }

  private static long index(Optional<LogPosition> position) {
    return position.map(LogPosition::index).orElse(-1L);
  }

  private static NodeDirectory open(ReplicaConfig config) {
    TreeMap<String, String> members = new TreeMap<>();
    config.members().forEach((id, member) -> members.put(id, member.raft()));
    return NodeDirectory.open(
        config.dataDirectory(),
        RaftSettings.groupId(config.cluster()),
        new DirectoryOwner(config.cluster(), config.node(), members),
        config.mayInitialise() || config.joining());
  }

  /// The free space of the directory's disk. Stops the node if the directory is gone.
  long freeOctets() {
    if (directory.isGone()) {
      halt.now("it has no data directory");
      return Long.MAX_VALUE;
    }
    return path.toFile().getUsableSpace();
  }

  /// Stops this node at once and for good. Its copy differs from the cluster's, so it may neither
  /// answer nor vote. The data stays in the directory for an investigation.
  void takeOutOfService(String reason) {
    try {
      directory.markOutOfService(reason);
    } catch (IOException e) {
      LOG.error("The data directory could not be marked as out of service", e);
    }
    halt.now("it takes itself out of service: " + reason);
  }

  /// The state of the newest snapshot, from which the log continues.
  Applied start() {
    return new Applied(
        recovered.snapshot().map(it -> it.at().index()).orElse(-1L), recovered.state());
  }

  /// This directory for the tasks that run as long as the node. They must not keep the state of its
  /// start in memory, which no budget counts.
  PreparedDirectory withoutState() {
    Recovery rest =
        new Recovery(
            State.EMPTY, recovered.formatVersion(), recovered.snapshot(), recovered.terms());
    return new PreparedDirectory(
        directory,
        path,
        halt,
        knownPeers,
        seen,
        statusClient,
        mark,
        attempts,
        snapshots,
        rest,
        known,
        copies);
  }

  ConsensusRecorder.Found found() throws IOException {
    return new ConsensusRecorder.Found(
        directory().votes().read(),
        recovered.terms(),
        attempts.unfinished().or(mark::before),
        known);
  }
}
