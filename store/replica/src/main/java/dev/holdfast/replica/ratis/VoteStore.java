package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.VoteFile;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/// Stores the newest term that this node knows, and its vote in that term. Both are synced before
/// any other node learns of them. This class replaces Ratis' own writer, which has three defects.
///
/// - `LeaderElection.askForVotes` locks a wrapper of the server, and `RaftServerImpl.requestVote`
///   locks the server itself, so both can write at once. An older term can then replace a newer
///   one, and a node can vote for itself and for another candidate in the same term. Here the
///   writes are serialised, and the first vote of a term stays.
/// - `RaftStorageMetadataFileImpl.atomicWrite` renames the new file over the old one even after a
///   failed write, so a full disk leaves the file empty.
/// - It does not sync the directory, so a power cut can bring the previous vote back.
final class VoteStore implements RaftStorageMetadataFile {

  private static final RaftPeerId NOBODY = RaftStorageMetadata.valueOf(0, null).getVotedFor();

  private final VoteFile file;
  private final Consumer<RaftStorageMetadata> saved;
  private final Consumer<IOException> failed;
  private RaftStorageMetadata kept;

  /// @param kept what the file holds
  /// @param saved receives each term and vote once it is on disk, before another node learns of it
  /// @param failed receives the error when a term or a vote could not be written; Ratis would go on
  ///   as if it had been, or stay a candidate that does nothing
  VoteStore(
      VoteFile file,
      RaftStorageMetadata kept,
      Consumer<RaftStorageMetadata> saved,
      Consumer<IOException> failed) {
    this.file = file;
    this.kept = kept;
    this.saved = saved;
    this.failed = failed;
  }

  /// Replaces the writer in `storage`. This needs reflection, because Ratis has no hook for it.
  @SuppressWarnings("unchecked")
  static void guard(
      RaftStorage storage,
      VoteFile file,
      Consumer<RaftStorageMetadata> saved,
      Consumer<IOException> failed)
      throws IOException {
    VoteStore store = new VoteStore(file, storage.getMetadataFile().getMetadata(), saved, failed);
    Object holder = RatisInternals.field(storage, "metaFile");
    ((AtomicReference<RaftStorageMetadataFile>) RatisInternals.field(holder, "ref")).set(store);
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return kept;
  }

  /// Writes `next`, unless it has an older term or would withdraw the vote of the current term.
  ///
  /// @throws IOException if the write fails, or if this node has voted for another node in that
  ///   term. Ratis then sends no vote.
  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    boolean newVote =
        next.getTerm() == kept.getTerm()
            && !next.getVotedFor().equals(NOBODY)
            && !next.getVotedFor().equals(kept.getVotedFor());
    if (newVote && !kept.getVotedFor().equals(NOBODY)) {
      throw new IOException(
          "%s comes too late for a vote in term %d: %s has it"
              .formatted(next.getVotedFor(), next.getTerm(), kept.getVotedFor()));
    }
    if (newVote || next.getTerm() > kept.getTerm()) {
      write(next);
    }
  }

  private void write(RaftStorageMetadata next) throws IOException {
    try {
      file.write(new VoteFile.Vote(next.getTerm(), next.getVotedFor().toString()));
      kept = next;
      saved.accept(next);
    } catch (IOException e) {
      failed.accept(e);
      throw e;
    }
  }
}
