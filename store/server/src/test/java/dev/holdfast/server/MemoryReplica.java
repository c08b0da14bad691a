package dev.holdfast.server;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.AppliedFormats;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.SnapshotCounts;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A cluster of one node in memory, with the real state machine and without replication. For tests
/// of the code in front of a replica, also when the replica fails.
final class MemoryReplica implements Replica {

  private final String node;
  private final Members members;
  private final List<Consumer<Step>> listeners = new CopyOnWriteArrayList<>();
  private Applied applied = new Applied(0, State.EMPTY);
  private volatile Function<Request, Optional<CompletableFuture<Committed>>> fault =
      request -> Optional.empty();
  private volatile Optional<RuntimeException> unconfirmed = Optional.empty();
  private volatile ReplicaStatus standing;
  private volatile ConsistencyCheck checkup =
      new ConsistencyCheck(
          0, Optional.of(StateSum.ZERO), 0, new TreeSet<>(), 0, 1L << 40, List.of());

  private final StoreClock clock;
  private volatile Duration skipped = Duration.ZERO;
  private volatile Duration wrongBy = Duration.ZERO;

  /// @param others ids of the other members
  MemoryReplica(String node, String... others) {
    this.node = node;
    this.clock = TestClocks.alone(node, this::now, () -> System.nanoTime() + skipped.toNanos());
    this.members = new FixedMembers(Stream.concat(Stream.of(node), Stream.of(others)).toList());
    lead();
  }

  private Instant now() {
    return Instant.now().plus(skipped).plus(wrongBy);
  }

  /// Sets the wall clock wrong, while no time passes.
  void setClockAhead(Duration time) {
    wrongBy = time;
  }

  /// Lets time pass.
  void skip(Duration time) {
    skipped = skipped.plus(time);
  }

  void lead() {
    standing =
        new ReplicaStatus(node, ReplicaStatus.Role.LEADER, 1, Optional.of(node), Duration.ZERO, 0);
  }

  void follow(String leader) {
    standing =
        new ReplicaStatus(
            node, ReplicaStatus.Role.FOLLOWER, 1, Optional.of(leader), Duration.ofMillis(20), 0);
  }

  void loseTheLeader(Duration ago) {
    standing = new ReplicaStatus(node, ReplicaStatus.Role.CANDIDATE, 2, Optional.empty(), ago, 0);
  }

  /// Replaces the results of further requests for which `fault` returns one.
  void fail(Function<Request, Optional<CompletableFuture<Committed>>> changed) {
    fault = changed;
  }

  void failConfirmations(RuntimeException failure) {
    unconfirmed = Optional.of(failure);
  }

  void confirmAgain() {
    unconfirmed = Optional.empty();
  }

  /// Takes the state of another replica, as an installed snapshot would.
  synchronized void install(Applied snapshot) {
    applied = snapshot;
  }

  /// Continues from `state`, as after an installed snapshot, and calls the listeners.
  synchronized void continueFrom(State state) {
    applied = new Applied(applied.index() + 1, state);
    listeners.forEach(listener -> listener.accept(new Step(state, state, List.of())));
  }

  @Override
  public CompletableFuture<Committed> submit(Request request) {
    return fault.apply(request).orElseGet(() -> CompletableFuture.completedFuture(apply(request)));
  }

  private synchronized Committed apply(Request request) {
    State before = applied.state();
    var step = Protocol.apply(before, request, clock.stamp(() -> {}));
    applied = new Applied(applied.index() + 1, step.state());
    clock.reached(step.state().clock());
    listeners.forEach(listener -> listener.accept(Step.of(before, request, step)));
    return new Committed(applied.index(), 0, step.reply(), Duration.ZERO);
  }

  @Override
  public synchronized Applied applied() {
    return applied;
  }

  @Override
  public Applied durable() {
    return applied();
  }

  @Override
  public CompletableFuture<Long> confirm() {
    return unconfirmed
        .map(CompletableFuture::<Long>failedFuture)
        .orElseGet(() -> CompletableFuture.completedFuture(applied().index()));
  }

  @Override
  public CompletableFuture<Applied> awaitApplied(long index) {
    return applied().index() >= index
        ? CompletableFuture.completedFuture(applied())
        : new CompletableFuture<>();
  }

  @Override
  public ReplicaStatus standing() {
    return standing;
  }

  @Override
  public Members members() {
    return members;
  }

  @Override
  public AppliedFormats formats() {
    return AppliedFormats.NEWEST;
  }

  @Override
  public SnapshotCounts snapshots() {
    return new SnapshotCounts(2, 1, 40, Duration.ofMillis(30));
  }

  @Override
  public ConsistencyCheck checkup() {
    return checkup;
  }

  /// Replaces the reported checkup.
  void report(ConsistencyCheck changed) {
    checkup = changed;
  }

  @Override
  public StoreClock clock() {
    return clock;
  }

  @Override
  public AutoCloseable listen(Consumer<Step> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public void dropCaches() {}

  @Override
  public void close() {
    listeners.clear();
  }
}
