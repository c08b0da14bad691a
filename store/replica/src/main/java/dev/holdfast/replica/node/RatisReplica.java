package dev.holdfast.replica.node;

import dev.holdfast.protocol.Request;
import dev.holdfast.replica.AlarmException;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.FormatStanding;
import dev.holdfast.replica.HeapShortageException;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.NodeStanding;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.RequestTooLargeException;
import dev.holdfast.replica.SnapshotCounts;
import dev.holdfast.replica.checkup.Alarm;
import dev.holdfast.replica.checkup.AlarmGate;
import dev.holdfast.replica.checkup.Checkup;
import dev.holdfast.replica.checkup.MemoryUse;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.heap.HeapBudget;
import dev.holdfast.replica.heap.HeapShortage;
import dev.holdfast.replica.queue.PendingRequest;
import dev.holdfast.replica.queue.Priority;
import dev.holdfast.replica.queue.ProposalQueue;
import dev.holdfast.replica.ratis.LogSyncTime;
import dev.holdfast.replica.ratis.RatisMembers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;

/// A replica kept equal to the others by Apache Ratis, inside this process.
///
/// A request goes through [dev.holdfast.replica.queue.LogBatcher] into a log entry, through Ratis
/// to a majority, and through [dev.holdfast.replica.apply.Applier] into the state that
/// [dev.holdfast.replica.apply.AppliedStates] shows; the reply comes back the same way. A read at
/// the leader is confirmed by asking the others, without the log; see
/// [dev.holdfast.replica.read.ReadConfirmation].
public final class RatisReplica implements Replica {

  private final ReplicaConfig config;
  private final RaftNode node;

  private RatisReplica(ReplicaConfig config, RaftNode node) {
    this.config = config;
    this.node = node;
  }

  /// Starts this node's replica; returns when it takes part, which may be before there is a leader.
  ///
  /// @throws dev.holdfast.replica.storage.StorageException if the data on the disk cannot be used
  /// @throws IllegalArgumentException if the configuration is invalid
  public static RatisReplica start(ReplicaConfig config) {
    return start(config, () -> MemoryUse.UNKNOWN, _ -> {});
  }

  /// Starts this node's replica.
  ///
  /// @param memory the process's memory in use
  /// @param listener receives every step from the first on: the steps since the newest snapshot are
  ///   applied again before this returns
  public static RatisReplica start(
      ReplicaConfig config, Supplier<MemoryUse> memory, Consumer<Step> listener) {
    return start(config, FatalErrorHandler.process(), InstantSource.system(), memory, listener);
  }

  public static RatisReplica start(
      ReplicaConfig config, FatalErrorHandler halt, InstantSource clock) {
    return start(config, halt, clock, () -> MemoryUse.UNKNOWN, _ -> {});
  }

  private static RatisReplica start(
      ReplicaConfig config,
      FatalErrorHandler halt,
      InstantSource clock,
      Supplier<MemoryUse> memory,
      Consumer<Step> listener) {
    return new RatisReplica(config, new RaftNode(config, halt, clock, memory, listener));
  }

  @Override
  public CompletableFuture<Committed> submit(Request request) {
    EncodedRequest encoded = EncodedRequest.of(request);
    if (encoded.size() > ProposalQueue.MAX_REQUEST_OCTETS) {
      return CompletableFuture.failedFuture(
          new RequestTooLargeException(
              "the request has %d octets in the log, and at most %d are allowed; send it in smaller pieces"
                  .formatted(encoded.size(), ProposalQueue.MAX_REQUEST_OCTETS)));
    }
    Optional<Alarm> alarm = alarmAgainst(request, encoded);
    if (alarm.isPresent()) {
      return CompletableFuture.failedFuture(new AlarmException(alarm.get()));
    }
    return notYet(request, encoded).isEmpty()
        ? writeIfHeld(request, encoded)
        : node.formatRounds()
            .now(config.timing().submit())
            .thenCompose(_ ->
                notYet(request, encoded)
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> writeIfHeld(request, encoded)));
  }

  /// Writes the request, unless some voter's heap is too small for it.
  private CompletableFuture<Committed> writeIfHeld(Request request, EncodedRequest encoded) {
    if (!node.division().getInfo().isLeaderReady() || isRepeated(request)) {
      return write(request, encoded);
    }
    boolean inNeed =
        !request.command().addsData() || AlarmGate.isFailOver(request, applied().state());
    return switch (node.heap().admit(request, encoded.size(), inNeed)) {
      case HeapBudget.Room.Lacking(HeapShortage shortage) ->
          CompletableFuture.failedFuture(new HeapShortageException(shortage));
      case HeapBudget.Room.Taken taken -> {
        // A dependent future wraps its failure, so callers get the original one.
        CompletableFuture<Committed> written = write(request, encoded);
        written.whenComplete((_, _) -> node.heap().applied(taken));
        yield written;
      }
    };
  }

  private CompletableFuture<Committed> write(Request request, EncodedRequest encoded) {
    PendingRequest submission =
        new PendingRequest(encoded, Priority.of(request.command()), config.timing().submit());
    if (node.division().getInfo().isLeaderReady()) {
      node.batcher().add(submission);
    } else {
      submission.notDone(standing().whyItDoesNotLead());
    }
    return submission.future();
  }

  /// The reply to a command that some member cannot read yet. It does not get into the log.
  private Optional<Committed> notYet(Request request, EncodedRequest encoded) {
    Applied applied = applied();
    return node.division().getInfo().isLeaderReady()
        ? node.formats()
            .refusal(
                encoded, request.command().getClass().getSimpleName(), applied.state().revision())
            .map(reply -> new Committed(Math.max(0, applied.index()), 0, reply, Duration.ZERO))
        : Optional.empty();
  }

  /// An alarm of any voter that refuses the request, because all of them must hold what is in the
  /// log. A request that was applied before is exempt: it only gets its reply again.
  private Optional<Alarm> alarmAgainst(Request request, EncodedRequest encoded) {
    return isRepeated(request)
        ? Optional.empty()
        : node.checkups().gate().refusal(request, encoded.size(), applied().state());
  }

  private boolean isRepeated(Request request) {
    return request
        .key()
        .filter(key -> applied().state().requests().find(key.id()).isPresent())
        .isPresent();
  }

  @Override
  public Checkup checkup() {
    return node.checkups().last();
  }

  @Override
  public Optional<String> heapWarning() {
    return node.heap().warning(config.node());
  }

  @Override
  public CompletableFuture<Long> confirm() {
    return node.confirm();
  }

  @Override
  public Applied applied() {
    return node.publication().applied();
  }

  @Override
  public Applied durable() {
    return node.durable().applied();
  }

  @Override
  public CompletableFuture<Applied> awaitApplied(long index) {
    return node.publication().await(index);
  }

  @Override
  public NodeStanding standing() {
    return NodeStanding.of(config.node(), node.division(), node.contact().since());
  }

  /// Ratis' side of this node.
  public RaftServer.Division division() {
    return node.division();
  }

  @Override
  public Members members() {
    return node.members();
  }

  public RatisMembers raftMembers() {
    return node.members();
  }

  @Override
  public FormatStanding formats() {
    return node.formats().standing();
  }

  @Override
  public SnapshotCounts snapshots() {
    return node.snapshotTaker().tally();
  }

  @Override
  public Duration logSync() {
    return LogSyncTime.percentile99(node.division());
  }

  @Override
  public StoreClock clock() {
    return node.storeClock();
  }

  @Override
  public AutoCloseable listen(Consumer<Step> listener) {
    return node.publication().listen(listener);
  }

  @Override
  public void close() {
    node.close();
  }
}
