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
/// Ratis reads them from its file `raft-meta.conf`. It does not sync that file's directory, so the
/// file can be outdated, and the log entry with the newer members may have been purged. If Ratis'
/// file is missing, broken or older than Holdfast's [MembersFile], the node uses the latter.
///
/// Until Ratis has written that file, it keeps the members of its first start in
/// `raft-meta.bootstrap`, and refuses to start with any others. But a node may know newer ones from
/// a snapshot, so each start deletes that file.
public final class KnownMembers {

  private static final Logger LOG = LoggerFactory.getLogger(KnownMembers.class);
  private static final String RAFTS_FILE = "raft-meta.conf";
  private static final String RAFTS_FIRST_MEMBERS = "raft-meta.bootstrap";

  private KnownMembers() {}

  /// Renames Ratis' file if it is damaged or outdated, and returns the last committed members.
  ///
  /// The result is empty if those members do not include `node`, because Ratis would not start it
  /// then. This happens to a new node that stopped before it received the configuration that adds
  /// it.
  public static Optional<Configuration> prepare(NodeDirectory directory, String node)
      throws IOException {
    Optional<MembersFile.Known> known = directory.members().read();
    Path rafts = directory.raftCurrent().resolve(RAFTS_FILE);
    Files.deleteIfExists(rafts.resolveSibling(RAFTS_FIRST_MEMBERS));
    if (Files.exists(rafts) && index(rafts) < known.map(MembersFile.Known::index).orElse(0L)) {
      Files.move(
          rafts,
          rafts.resolveSibling(RAFTS_FILE + ".outdated"),
          StandardCopyOption.REPLACE_EXISTING);
      directory.syncRaft();
      LOG.warn(
          "Raft's membership file {} is damaged or older than the membership that this node knew; it was moved aside",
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
