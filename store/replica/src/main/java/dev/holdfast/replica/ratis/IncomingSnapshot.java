package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.Snapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/// The snapshot that this node fetches from a leader, while Raft continues: leaders request its
/// installation repeatedly until it is here.
public final class IncomingSnapshot {

  private final BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch;
  private CompletableFuture<Optional<Snapshot>> coming =
      CompletableFuture.completedFuture(Optional.empty());

  /// @param fetch gets the newest snapshot of a leader, if it is of a given index or a later one
  public IncomingSnapshot(
      BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch) {
    this.fetch = fetch;
  }

  /// The snapshot, if it is here and of index `least` or a later one. If no such snapshot is here
  /// or on its way, begins to fetch that of `leader`.
  public synchronized Optional<Snapshot> ifHere(RaftPeerProto leader, long least) {
    if (!coming.isDone()) {
      return Optional.empty();
    }
    Optional<Snapshot> here =
        coming.exceptionally(_ -> Optional.empty()).join().filter(it -> it.at().index() >= least);
    if (here.isEmpty()) {
      coming = fetch.apply(leader, least);
    }
    return here;
  }
}
