package dev.holdfast.replica.ratis;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.storage.MembersFile;
import dev.holdfast.replica.storage.NodeFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the members for the start of a node that has run before.
///
/// Ratis reads them from a file of its own. If it failed to write that file it only logged so.
/// Where the file is missing, broken or older than ours, ours is used.
public final class KnownMembers {

  private static final Logger LOG = LoggerFactory.getLogger(KnownMembers.class);
  private static final String RAFTS_FILE = "raft-meta.conf";

  private KnownMembers() {}

  /// The members to begin with, if any were ever committed here. A new node that ended before it
  /// received the configuration with itself knows only the earlier members, and Ratis starts no
  /// node that is not among them. Renames Ratis' file where it is out of date.
  public static Optional<Configuration> prepare(NodeFolder folder, String node) throws IOException {
    Optional<MembersFile.Known> known = folder.members().read();
    Path rafts = folder.raftCurrent().resolve(RAFTS_FILE);
    if (known.isPresent() && Files.exists(rafts) && index(rafts) < known.get().index()) {
      Files.move(
          rafts,
          rafts.resolveSibling(RAFTS_FILE + ".outdated"),
          StandardCopyOption.REPLACE_EXISTING);
      folder.syncRaft();
      LOG.warn(
          "Raft's own file of the members, {}, is older than what this node knew; it was put aside",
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
