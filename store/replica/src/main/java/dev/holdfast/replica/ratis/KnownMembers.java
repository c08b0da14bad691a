package dev.holdfast.replica.ratis;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.storage.MembersFile;
import dev.holdfast.replica.storage.NodeDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the members with which a node starts that has run before.
///
/// Ratis reads them from its file `raft-meta.conf`. The defect is that
/// `RaftStorageImpl.writeRaftConfiguration` only logs a failed write, so the file can be outdated,
/// and the log entry with the newer members may have been purged. If Ratis' file is missing, broken
/// or older than Holdfast's [MembersFile], the node uses the latter.
public final class KnownMembers {

  private static final Logger LOG = LoggerFactory.getLogger(KnownMembers.class);
  private static final String RAFTS_FILE = "raft-meta.conf";

  private KnownMembers() {}

  /// Renames Ratis' file if it is outdated, and returns the last committed members.
  ///
  /// The result is empty if those members do not include `node`, because Ratis would not start it
  /// then. This happens to a new node that stopped before it received the configuration that adds
  /// it.
  public static Optional<Configuration> prepare(NodeDirectory directory, String node)
      throws IOException {
    Optional<MembersFile.Known> known = directory.members().read();
    Path rafts = directory.raftCurrent().resolve(RAFTS_FILE);
    if (known.isPresent() && Files.exists(rafts) && index(rafts) < known.get().index()) {
      Files.move(
          rafts,
          rafts.resolveSibling(RAFTS_FILE + ".outdated"),
          StandardCopyOption.REPLACE_EXISTING);
      directory.syncRaft();
      LOG.warn(
          "Raft's membership file {} is older than the membership that this node knew; it was moved aside",
          rafts);
    }
    return known
        .map(MembersFile.Known::configuration)
        .filter(configuration -> configuration.members().containsKey(node));
  }

  private static long index(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      LogEntryProto entry = LogEntryProto.parseFrom(in);
      return entry.hasConfigurationEntry() ? entry.getIndex() : -1;
    } catch (
        org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException broken) {
      return -1;
    }
  }
}
