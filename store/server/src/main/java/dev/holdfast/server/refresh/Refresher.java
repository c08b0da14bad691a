package dev.holdfast.server.refresh;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.OverloadedException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.call.SerialExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the applied states with an [AnswerIndex]. The leader proposes one refresh at a time, so
/// other writes go between the slices of a large one. Followers keep their index too, and can
/// therefore continue as soon as they are elected.
public final class Refresher implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Refresher.class);

  /// New facts wake the thread at once. Expiries and all other writes are taken in at this
  /// interval, so that a stream of puts does not wake it for each one.
  private static final Duration TICK = Duration.ofMillis(200);

  /// After a failure the index is built anew, which reads the whole store.
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(2);

  private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration READER_TIMEOUT = Duration.ofSeconds(2);

  private final Replica replica;
  private final Semaphore wakeUps = new Semaphore(0);
  private final AtomicLong failures = new AtomicLong();
  private final LogLimit failureLines = LogLimit.oncePerMinute();
  private final Thread thread;

  /// Guards the index.
  private final ReentrantLock lock = new ReentrantLock(true);

  private AnswerIndex index = new AnswerIndex(this::count);

  private volatile NameConditions conditions = NameConditions.NONE;
  private volatile int dueCount;
  private volatile long settledNanos = System.nanoTime();
  private volatile boolean closed;

  public Refresher(String node, Replica replica) {
    this.replica = replica;
    this.thread = RepeatedWork.thread("refreshing answers at " + node, () -> !closed, this::run);
    thread.start();
  }

  /// A listener for the replica's steps.
  public void notice(Replica.Step step) {
    for (StateChange change : step.delta().changes()) {
      if (isUrgent(change)) {
        wakeUps.release();
      }
    }
  }

  /// Whether `change` may make a failover due. The index takes in all others at the next [#TICK].
  private static boolean isUrgent(StateChange change) {
    return switch (change) {
      case HealthChanged it -> it.changesReports();
      case DrainsChanged _, FreezesChanged _ -> true;
      case ZoneChange _,
          RulesChanged _,
          PlansChanged _,
          OverridesChanged _,
          RolesChanged _,
          TokensChanged _,
          PlannersChanged _,
          SourcesChanged _,
          RejectionsChanged _,
          ProvidersChanged _,
          CommandsRecorded _,
          ClockMoved _ ->
          false;
    };
  }

  /// Failures are handled here, because [RepeatedWork] would take the node out of service. The
  /// cause may lie in the state, and would then affect all nodes at once.
  private void run() throws InterruptedException {
    wakeUps.drainPermits();
    try {
      Optional<Command.Refresh> next = nextRefresh();
      if (next.isEmpty() || !propose(next.get())) {
        var _ = wakeUps.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (RuntimeException failure) {
      count(failure);
      Thread.sleep(PAUSE_AFTER_FAILURE);
    }
  }

  private Optional<Command.Refresh> nextRefresh() {
    lock.lock();
    try {
      catchUp();
      return replica.standing().role() == ReplicaStatus.Role.LEADER
          ? index.nextRefresh()
          : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private void catchUp() {
    Instant now = replica.clock().now();
    try {
      index.moveTo(replica.applied().state(), now);
    } catch (RuntimeException | Error failure) {
      // An index that has taken in a part of a state would miss the rest for good.
      index = new AnswerIndex(this::count);
      throw failure;
    }

    conditions = conditions.next(index.abnormal(), now);
    dueCount = index.dueCount();
    if (dueCount == 0) {
      settledNanos = System.nanoTime();
    }
  }

  /// @return whether an answer has changed. Otherwise the same refresh must not be repeated at once
  private boolean propose(Command.Refresh refresh) throws InterruptedException {
    try {
      Outcome outcome =
          replica
              .submit(Request.of(AnswerWriter.AUTHOR, refresh))
              .get(OUTCOME_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .reply()
              .outcome();
      if (outcome instanceof Outcome.Refreshed refreshed) {
        return refreshed.changed() > 0;
      }
      throw new IllegalStateException("a refresh was refused: " + outcome.refusals());
    } catch (TimeoutException late) {
      throw new IllegalStateException(
          "a refresh has had no outcome for " + OUTCOME_TIMEOUT.toSeconds() + " s", late);
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      if (isTransient(cause)) {
        LOG.debug(
            "A refresh is postponed to the next attempt or the next leader: {}",
            cause.getMessage());
        return false;
      }
      throw new IllegalStateException("a refresh was not accepted", failed);
    }
  }

  static boolean isTransient(Throwable cause) {
    return cause instanceof NotLeaderException
        || cause instanceof OutcomeUnknownException
        || cause instanceof OverloadedException;
  }

  private void count(RuntimeException failure) {
    failures.incrementAndGet();
    if (!closed) {
      failureLines.log(leftOut ->
          LOG.error(
              "Answers cannot follow health checks and drains; the node tries again{}",
              leftOut,
              failure));
    }
  }

  /// The conditions in the newest applied state or, if the index fails or is busy for too long, the
  /// last ones, marked as outdated.
  public NameConditions currentConditions() {
    SerialExecutor.pass();
    try {
      if (lock.tryLock(READER_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        try {
          catchUp();
          return conditions;
        } catch (RuntimeException failure) {
          count(failure);
        } finally {
          lock.unlock();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return conditions.outdated();
  }

  /// The conditions that were found last. This never waits.
  public NameConditions lastConditions() {
    return conditions;
  }

  /// The number of names that wait for a refresh.
  public int dueCount() {
    return dueCount;
  }

  /// The time since the node last found that no refresh is due. It also grows if the thread hangs.
  public Duration lag() {
    return Duration.ofNanos(System.nanoTime() - settledNanos);
  }

  public long failureCount() {
    return failures.get();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
