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
import dev.holdfast.replica.status.StaleFolderCheck;
import dev.holdfast.replica.storage.AppliedMark;
import dev.holdfast.replica.storage.FolderOwner;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeFolder;
import dev.holdfast.replica.storage.SeenFolderStates;
import dev.holdfast.replica.storage.SnapshotFolder;
import dev.holdfast.replica.trace.ConsensusRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data folder of a node, after it has been repaired from a crash and compared with what the
/// other members have seen of it.
///
/// @param halt stops the node, and gives a missing data folder as the reason if that is the cause
/// @param acquaintances the other members that have ever run
/// @param seen what this node knows of the folders of other members
/// @param vitals asks the other members for their status
/// @param mark how far the log was applied
/// @param attempts the entry that the node had begun to apply
/// @param known the members with which this node starts
/// @param copies continues the comparison with members that answer later
record PreparedFolder(
    NodeFolder folder,
    Path path,
    FatalErrorHandler halt,
    KnownNodeIds acquaintances,
    SeenFolderStates seen,
    MemberStatusClient vitals,
    AppliedMark mark,
    EntryAttempts attempts,
    SnapshotFolder snapshots,
    Recovery recovered,
    Configuration known,
    StaleFolderCheck copies) {

  private static final Logger LOG = LoggerFactory.getLogger(PreparedFolder.class);

  /// @param stop ends the node when it cannot continue safely
  static PreparedFolder open(
      ReplicaConfig config, MemberClocks clocks, FatalErrorHandler stop, NodeComponents parts)
      throws IOException {
    NodeFolder folder = parts.add(open(config));
    FatalErrorHandler halt = FatalErrorHandler.of(folder, config.dataFolder(), stop);
    KnownNodeIds acquaintances = folder.acquaintances();
    SeenFolderStates seen = parts.add(folder.seenMembers());
    MemberStatusClient vitals =
        parts.add(new MemberStatusClient(config, acquaintances, seen, clocks));
    Set<String> strangers =
        folder.isNew() ? FirstStartCheck.requireUnknown(config, vitals) : Set.of();
    AppliedMark mark = parts.add(folder.appliedMark());
    SnapshotFolder snapshots = folder.snapshots();
    Recovery recovered = Recovery.run(folder, snapshots, mark.before());
    EntryAttempts attempts =
        parts.add(
            new EntryAttempts(folder.attempts(), index(mark.before()), index(recovered.end())));
    folder.prepareVotes(recovered.end());
    Configuration known = KnownMembers.prepare(folder, config.node()).orElseGet(config::first);
    StaleFolderCheck copies =
        StaleFolderCheck.begin(
            config, folder, known, vitals, recovered.end(), mark.before(), strangers);
    return new PreparedFolder(
        folder,
        config.dataFolder(),
        halt,
        acquaintances,
        seen,
        vitals,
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

  private static NodeFolder open(ReplicaConfig config) {
    TreeMap<String, String> members = new TreeMap<>();
    config.members().forEach((id, member) -> members.put(id, member.raft()));
    return NodeFolder.open(
        config.dataFolder(),
        RaftSettings.groupId(config.cluster()),
        new FolderOwner(config.cluster(), config.node(), members),
        config.mayInitialise() || config.joining());
  }

  /// The free space of the folder's disk. Stops the node if the folder is gone.
  long freeOctets() {
    if (folder.isGone()) {
      halt.now("it has no data folder");
      return Long.MAX_VALUE;
    }
    return path.toFile().getUsableSpace();
  }

  /// Stops this node at once and for good. Its copy differs from the cluster's, so it may neither
  /// answer nor vote. The data stays in the folder for an investigation.
  void takeOutOfService(String reason) {
    try {
      folder.condemn(reason);
    } catch (IOException e) {
      LOG.error("The data folder could not be marked as out of service", e);
    }
    halt.now("it takes itself out of service: " + reason);
  }

  /// The state of the newest snapshot, from which the log continues.
  Applied start() {
    return new Applied(
        recovered.snapshot().map(it -> it.at().index()).orElse(-1L), recovered.state());
  }

  /// This folder for the tasks that run as long as the node. They must not keep the state of its
  /// start in memory, which no budget counts.
  PreparedFolder withoutState() {
    Recovery rest =
        new Recovery(
            State.EMPTY, recovered.formatVersion(), recovered.snapshot(), recovered.terms());
    return new PreparedFolder(
        folder,
        path,
        halt,
        acquaintances,
        seen,
        vitals,
        mark,
        attempts,
        snapshots,
        rest,
        known,
        copies);
  }

  ConsensusRecorder.Found found() throws IOException {
    return new ConsensusRecorder.Found(
        folder().votes().read(), recovered.terms(), attempts.unfinished().or(mark::before), known);
  }
}
