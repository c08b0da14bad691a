package dev.holdfast.replica;

import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// This node's copy of the store.
public interface Replica extends AutoCloseable {

  /// Puts a request through the log. Only the leader can: elsewhere, and while there is no leader,
  /// the future fails with [NotLeaderException] and nothing has happened. A command that is newer
  /// than the format version in use is refused before it enters the log.
  ///
  /// The future fails with [OutcomeUnknownException] when the request went into the log and
  /// leadership or time was lost before it was applied: it may or may not take effect. It fails
  /// before anything happens with [RequestTooLargeException] when the encoded request is above the
  /// limit, with [AlarmException] when it would add to the store during an alarm, and with
  /// [HeapShortageException] when some member's heap is too small for it.
  CompletableFuture<Committed> submit(Request request);

  /// Like [#submit(Request)], for a caller that waits only for `wantedFor`. If the request has not
  /// left the queue for the log by then, it may be dropped.
  default CompletableFuture<Committed> submit(Request request, Duration wantedFor) {
    return submit(request);
  }

  /// The state that this node has applied so far. Never waits, works without a quorum.
  Applied applied();

  /// The newest applied state that survives a power cut, slightly behind [#applied]. DNS answers
  /// from it, so that its answers never go back. Never waits, works without a quorum.
  Applied durable();

  /// At the leader: the log index that a linearizable read which begins now must have applied,
  /// after a majority has confirmed that this node still leads. Concurrent calls share one round of
  /// requests. Fails with [NotLeaderException] elsewhere.
  CompletableFuture<Long> confirm();

  /// Completes with the applied state as soon as this node has applied log index `index`.
  CompletableFuture<Applied> awaitApplied(long index);

  /// This node's current role in the cluster.
  ReplicaStatus standing();

  /// The members of the cluster, and how to change them.
  Members members();

  /// Which format version is in use.
  AppliedFormats formats();

  /// How many snapshots this node has taken, and how many have failed.
  SnapshotCounts snapshots();

  /// The result of the last check: whether all members' replicas are equal and whether there is
  /// headroom.
  ConsistencyCheck checkup();

  /// The reason if this node's heap limits what the cluster accepts.
  default Optional<String> heapWarning() {
    return Optional.empty();
  }

  /// The log entry that this node cannot apply, if there is one. The node then stays at the state
  /// before that entry, and has no leader.
  default Optional<FailedEntry> failedEntry() {
    return Optional.empty();
  }

  /// At the leader: the members that are behind and make no progress, and for how long.
  default Map<String, Duration> stalledMembers() {
    return Map.of();
  }

  /// How long the disk takes to sync the log: the 99th percentile of the last minutes.
  default Duration logSync() {
    return Duration.ZERO;
  }

  /// The time that the store's expiry goes by, at this node.
  StoreClock clock();

  /// Calls `listener` after each applied request, in log order, on the apply thread: it must be
  /// quick and must not throw. [#applied] is then at least as new as the step. Close the returned
  /// value to stop.
  AutoCloseable listen(Consumer<Step> listener);

  /// One request's effect; its events carry the revision of `after`. A log entry may hold several
  /// requests, and then there are as many steps. An installed snapshot is one step without events
  /// whose `before` and `after` are both the new state: its `before` is not the `after` of the step
  /// before it.
  ///
  /// @param delta computed once, and shared by all listeners. A listener that keeps something
  ///   derived from the state asks for [StateDelta#since] its last state, which also covers a
  ///   snapshot
  record Step(StateDelta delta, List<Event> events, Optional<Answered> answered) {
    /// A step without a request.
    public Step(State before, State after, List<Event> events) {
      this(StateDelta.between(before, after), events, Optional.empty());
    }

    public static Step of(State before, Request request, dev.holdfast.protocol.state.Step step) {
      return new Step(
          StateDelta.between(before, step.state()),
          step.events(),
          Optional.of(new Answered(request, step.reply())));
    }

    public State before() {
      return delta.before();
    }

    public State after() {
      return delta.after();
    }
  }

  /// The request of a step, and the reply to it.
  record Answered(Request request, Reply reply) {}

  /// Drops the data that is only worth its heap under load: cached log entries and earlier states.
  void dropCaches();

  @Override
  void close();
}
