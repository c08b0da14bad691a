package dev.holdfast.replica.ratis;

import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.apply.Applier;
import dev.holdfast.replica.apply.EntryOutcomes;
import dev.holdfast.replica.apply.FailedEntryException;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.replica.snapshot.SnapshotTaker;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.MembersFile;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.Snapshot;
import dev.holdfast.replica.storage.SnapshotDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/// The hooks that Ratis calls to apply entries, to sync files and to install snapshots.
///
/// After a failure, Ratis logs the error and continues. `StateMachineUpdater.applyLog` skips an
/// entry whose future has failed, and `SegmentedRaftLogWorker.run` fails all later writes while the
/// node remains the leader. These hooks stop the node instead.
///
/// An entry that cannot be applied is the exception, because it probably fails at every member. The
/// hook then only throws, upon which Ratis closes itself, and the rest of the node continues.
public final class RaftStateMachine extends BaseStateMachine {

  private static final String REMOVED =
      "the cluster has removed this node, which is no member any more";

  private static final Duration REASON_WAIT = Duration.ofSeconds(5);

  private static final Duration CLOSE_WAIT = Duration.ofSeconds(30);
  private static final String CLOSED_ITSELF =
      "the Raft server closed itself; its log above says why";

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final NodeDirectory directory;
  private final SnapshotDirectory snapshots;
  private final SnapshotTaker snapshotTaker;
  private final Applier applier;
  private final FatalErrorHandler halt;
  private final Optional<Snapshot> loaded;
  private final BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch;
  private final IncomingSnapshot coming = new IncomingSnapshot(this::fetchNewer);
  private volatile Map<String, String> members;
  private final LongConsumer applied;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean closing;
  private DataApi logHooks;
  private ConsensusObserver observer;
  private RemovedNodes removed;

  /// @param loaded the snapshot whose state `applier` starts from
  /// @param known the members this node begins with
  /// @param fetch gets the newest snapshot of a leader, if it is of a given index or a later one
  /// @param applied receives each applied index, after Ratis has counted it as applied
  public RaftStateMachine(
      NodeDirectory directory,
      SnapshotDirectory snapshots,
      SnapshotTaker snapshotTaker,
      Applier applier,
      FatalErrorHandler halt,
      Optional<Snapshot> loaded,
      Configuration known,
      BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch,
      LongConsumer applied) {
    this.applied = applied;
    this.directory = directory;
    this.snapshots = snapshots;
    this.snapshotTaker = snapshotTaker;
    this.applier = applier;
    this.halt = halt;
    this.loaded = loaded;
    this.fetch = fetch;
    this.members = addresses(known);
  }

  // Starting and stopping.

  /// Called before Ratis starts.
  void report(ConsensusObserver observer, RemovedNodes removed) {
    this.observer = observer;
    this.removed = removed;
  }

  /// Called before Ratis starts.
  void useLogHooks(DataApi hooks) {
    this.logHooks = hooks;
  }

  @Override
  public DataApi data() {
    return logHooks;
  }

  boolean mayVote() {
    return applier.mayVote();
  }

  /// Ratis calls this when it has opened its files, and before it contacts any other node.
  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    VoteStore.guard(storage, directory.votes(), observer::voted, this::voteFailed);
    directory.markInitialised();
    loaded.ifPresent(snapshot -> setLastAppliedTermIndex(termIndex(snapshot.at())));
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  /// Announces a regular stop. If Ratis closes without this announcement, that is a failure.
  ///
  /// After a failed entry, this first waits until Ratis has closed itself. A close from another
  /// thread would wait for ever for the apply thread.
  public void expectClose() throws InterruptedException {
    if (applier.hasFailed() && !closed.await(CLOSE_WAIT.toSeconds(), TimeUnit.SECONDS)) {
      halt.now("the Raft server did not close after a failed log entry");
    }
    closing = true;
  }

  /// Stops the node if Ratis has closed itself. Ratis reports the reason only after this call, if
  /// at all, so the general message waits for a better one.
  @Override
  public void close() throws IOException {
    if (!closing) {
      Thread.startVirtualThread(() -> {
        try {
          Thread.sleep(REASON_WAIT);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        stopUnlessClosing(CLOSED_ITSELF, Optional.empty());
      });
    }
    super.close();
    closed.countDown();
  }

  /// Ratis closes a single group of its server for only one reason: the node asked for votes, and
  /// learned that it is no longer a member.
  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
    if (allServers) {
      stopUnlessClosing(CLOSED_ITSELF, Optional.empty());
    } else if (!closing) {
      try {
        directory.markRemoved();
        stopUnlessClosing(REMOVED, Optional.empty());
      } catch (IOException e) {
        stopUnlessClosing(
            REMOVED + ", and that could not be noted in its data directory", Optional.of(e));
      }
    }
  }

  private void stopUnlessClosing(String reason, Optional<Throwable> cause) {
    if (!closing) {
      closing = true;
      halt.now(reason, cause);
    }
  }

  // Writing.

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    if (!(request.getMessage() instanceof Proposal proposal)) {
      throw new IOException("only this process may propose log entries");
    }
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setLogData(proposal.getContent())
        .setStateMachineContext(proposal)
        .build();
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    if (transaction.getStateMachineContext() instanceof Proposal proposal) {
      proposal.appending();
    }
    return transaction;
  }

  // Applying.

  /// The node that proposed an entry has it as an object; the others, and this one after a restart,
  /// decode it from the log.
  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    LogPosition at = new LogPosition(entry.getTerm(), entry.getIndex());
    try {
      var bytes = entry.getStateMachineLogEntry().getLogData();
      long start = THREADS.getCurrentThreadCpuTime();
      EntryOutcomes replies =
          applier.apply(
              at,
              () ->
                  transaction.getStateMachineContext() instanceof Proposal proposal
                      ? proposal.entry()
                      : applier.read(bytes));
      long nanos = THREADS.getCurrentThreadCpuTime() - start;
      updateLastAppliedTermIndex(at.term(), at.index());
      applied.accept(at.index());
      snapshotTaker.applied(
          at, applier.state(), replies.replies().size(), bytes.size(), nanos, members);
      return CompletableFuture.completedFuture(replies);
    } catch (FailedEntryException failed) {
      if (closing) {
        // A Raft server that is closing would wait for this entry for ever.
        throw stopped(failed.getMessage(), failed);
      }
      closing = true;
      throw failed;
    } catch (IOException | RuntimeException | Error broken) {
      throw stopped("the log entry at %s could not be applied".formatted(at), broken);
    }
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    try {
      applier.skip(new LogPosition(term, index));
      super.notifyTermIndexUpdated(term, index);
      applied.accept(index);
    } catch (IOException e) {
      throw stopped("progress up to index %d could not be noted".formatted(index), e);
    }
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
    observer.elected(leader);
  }

  /// Called by the apply thread and by threads of leaders' calls: a leader sends the members along
  /// with its request to install a snapshot.
  @Override
  public synchronized void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    observer.logged(term, index, configuration);
    if (configuration.getOldPeersCount() == 0) {
      Configuration agreed =
          RaftPeers.configuration(
              ProtoUtils.toRaftPeers(configuration.getPeersList()),
              ProtoUtils.toRaftPeers(configuration.getListenersList()));
      members = addresses(agreed);
      removed.add(agreed);
      try {
        directory.members().write(new MembersFile.Known(index, agreed));
      } catch (IOException e) {
        stopUnlessClosing(
            "the members could not be written to the data directory; check the disk",
            Optional.of(e));
      }
    }
  }

  private static Map<String, String> addresses(Configuration configuration) {
    Map<String, String> addresses = new TreeMap<>();
    configuration.members().forEach((id, member) -> addresses.put(id, member.raft()));
    return addresses;
  }

  // These hooks sync files before their content counts.

  private void voteFailed(IOException cause) {
    stopUnlessClosing(
        "its term and its vote could not be written; check the disk", Optional.of(cause));
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    stopUnlessClosing("the Raft log could not be written; check the disk", Optional.of(cause));
  }

  private IllegalStateException stopped(String reason, Throwable cause) {
    closing = true;
    halt.now(reason, cause);
    return new IllegalStateException(reason, cause);
  }

  // Snapshots.

  /// Called when the leader's log lacks the entries that this node needs next, and whenever this
  /// node is new to the leader.
  ///
  /// The defect is that `SnapshotInstallationHandler` refuses all entries until the returned future
  /// has completed and a leader has sent another notification. A new leader that has the missing
  /// entries sends none, so the node could wait for ever. This method therefore fetches the
  /// snapshot in the background, and returns "no snapshot" until it has arrived. Only a node with
  /// an empty log waits, which saves it from receiving a long log.
  ///
  /// A node that has applied everything before the leader's first entry needs no snapshot. This
  /// method then raises Ratis' snapshot index, which Ratis reports when the leader asks again.
  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLog) {
    RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
    long first = firstInLog.getIndex();
    long last = getLastAppliedTermIndex().getIndex();
    if (first == 0 && log().getNextIndex() == 0) {
      return fetch.apply(leader, first).thenApply(this::toInstall);
    }
    if (last >= first) {
      log().updateSnapshotIndex(last);
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.completedFuture(
        toInstall(coming.ifHere(leader, Math.max(first - 1, last + 1)).filter(this::isAhead)));
  }

  /// Fetches the newest snapshot of `leader`, if it reaches at least the index `least`.
  private CompletableFuture<Optional<Snapshot>> fetchNewer(RaftPeerProto leader, long least) {
    return fetch
        .apply(leader, least)
        .thenApply(newer -> {
          if (newer.isEmpty()) {
            log().updateSnapshotIndex(getLastAppliedTermIndex().getIndex());
          }
          return newer;
        });
  }

  /// Whether the snapshot has entries that this node's log lacks. One that ends within the log must
  /// not be installed, because Ratis would then append entries behind the snapshot that are there
  /// already. But it proves that the log is committed up to its end.
  private boolean isAhead(Snapshot snapshot) {
    boolean within = log().contains(termIndex(snapshot.at()));
    if (within) {
      log().updateCommitIndex(snapshot.at().index(), snapshot.at().term(), false);
    }
    return !within;
  }

  private TermIndex toInstall(Optional<Snapshot> snapshot) {
    snapshot.ifPresent(snapshotTaker::finished);
    return snapshot.map(it -> termIndex(it.at())).orElse(null);
  }

  private RaftLog log() {
    return division().getRaftLog();
  }

  private RaftServer.Division division() {
    try {
      return getServer().join().getDivision(getGroupId());
    } catch (IOException e) {
      throw new UncheckedIOException("the Raft server has no log", e);
    }
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /// Loads the fetched snapshot, after Ratis has dropped the log up to it.
  @Override
  public void reinitialize() {
    try {
      Snapshot fetched = snapshotTaker.announce().orElseThrow();
      // Ratis never reports a configuration that was in the log and is skipped with the snapshot.
      removed.add(RaftPeers.irrevocable(division().getRaftConf()));
      if (fetched.at().index() != applier.applied().index()) {
        applier.install(fetched.at(), snapshots.content(fetched));
        applied.accept(fetched.at().index());
      }
      setLastAppliedTermIndex(termIndex(fetched.at()));
      observer.installed(fetched.at());
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    } catch (IOException | RuntimeException e) {
      throw stopped("the snapshot that the leader sent could not be loaded", e);
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return new AnnouncedSnapshot(snapshotTaker);
  }

  private static TermIndex termIndex(LogPosition at) {
    return TermIndex.valueOf(at.term(), at.index());
  }

  /// Gives Ratis the position of the newest snapshot, but no files. Holdfast copies snapshots
  /// itself, because Ratis' `SnapshotManager` does not sync the files that it installs.
  private record AnnouncedSnapshot(SnapshotTaker snapshotTaker) implements StateMachineStorage {

    @Override
    public SnapshotInfo getLatestSnapshot() {
      return snapshotTaker
          .announced()
          .map(snapshot ->
              new FileListSnapshotInfo(
                  List.of(), TermIndex.valueOf(snapshot.at().term(), snapshot.at().index())))
          .orElse(null);
    }

    @Override
    public void init(RaftStorage storage) {
      // NodeDirectory has created the directory of the snapshots.
    }

    @Override
    public void format() {
      // A new data directory has no snapshots to delete.
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
      // SnapshotTaker deletes old snapshots when it has written a new one.
    }
  }

  /// The snapshot that this node is fetching in the background. The leader repeats its request to
  /// install a snapshot until this one has arrived.
  private static final class IncomingSnapshot {

    private final BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch;
    private CompletableFuture<Optional<Snapshot>> coming =
        CompletableFuture.completedFuture(Optional.empty());

    /// @param fetch gets the newest snapshot of a leader, if it is of a given index or a later one
    IncomingSnapshot(BiFunction<RaftPeerProto, Long, CompletableFuture<Optional<Snapshot>>> fetch) {
      this.fetch = fetch;
    }

    /// The snapshot, if it is here and of index `least` or a later one. If no such snapshot is here
    /// or on its way, begins to fetch that of `leader`.
    synchronized Optional<Snapshot> ifHere(RaftPeerProto leader, long least) {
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
}
