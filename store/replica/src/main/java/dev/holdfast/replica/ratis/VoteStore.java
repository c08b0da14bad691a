package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.VoteFile;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/// The newest term this node knows, and its vote in it: synced to disk before any other node learns
/// of them.
///
/// Ratis writes them from two threads that do not exclude each other: the one that stands for
/// election and the one that answers candidates. An older term can then replace a newer one, and a
/// node can vote for itself and for a candidate in the same term. Here writes are serialised, and
/// the first vote of a term stays. Ratis also leaves its file empty where the disk is full, so it
/// only reads it.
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

  /// Takes the place of Ratis' own writer in `storage`. Ratis has no place for that.
  static void guard(
      RaftStorage storage,
      VoteFile file,
      Consumer<RaftStorageMetadata> saved,
      Consumer<IOException> failed)
      throws IOException {
    VoteStore ballot = new VoteStore(file, storage.getMetadataFile().getMetadata(), saved, failed);
    replace(storage, _ -> ballot);
  }

  @SuppressWarnings("unchecked")
  private static void replace(
      RaftStorage storage, UnaryOperator<RaftStorageMetadataFile> replacement) {
    try {
      Object holder = value(storage, "metaFile");
      ((AtomicReference<RaftStorageMetadataFile>) value(holder, "ref")).updateAndGet(replacement);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Ratis keeps its votes in another way", e);
    }
  }

  private static Object value(Object of, String name) throws ReflectiveOperationException {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(of);
  }

  @Override
  public synchronized RaftStorageMetadata getMetadata() {
    return kept;
  }

  /// Writes `next`, unless that would take something back.
  ///
  /// @throws IOException also if this node has voted for another one in that term; Ratis then sends
  ///   no vote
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
