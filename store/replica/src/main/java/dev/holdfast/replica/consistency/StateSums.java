package dev.holdfast.replica.consistency;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.LowPriority;
import dev.holdfast.replica.codec.StateSum;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The checksum of this node's state at recent log indexes, computed beside the apply thread. Under
/// a load of direct writes it skips most indexes, as [AppliedEntry] decides.
///
/// The sum is updated by what each entry changed. The first sum, over the whole state, is computed
/// by another thread, so that a node with a large state neither starts later nor stops applying;
/// until then there is none to report. The full count is repeated from time to time ([#recount]).
/// Where it differs from the running sum, the full count is taken, because it is of the state that
/// the node answers from; comparing it with other members shows whether that state is right.
public final class StateSums implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StateSums.class);

  /// Entries that may wait for their checksum; with more, the apply thread waits.
  private static final int QUEUE = 1024;

  /// The thread sleeps for this long when its queue is empty, because waking it for each entry
  /// costs more than the checksum of a small change.
  private static final Duration GATHER = Duration.ofMillis(10);

  /// Entries that wait get their checksum when no further one comes for this long.
  private static final Duration AT_REST = Duration.ofMillis(200);

  /// The number of recent log indices whose checksums are kept.
  private static final int KEPT = 8192;

  private sealed interface Work {}

  private record Entry(AppliedEntry applied) implements Work {}

  /// No entry has come for [#AT_REST].
  private record Rest() implements Work {}

  private record Beginning(long index, State state) implements Work {}

  private record Recount() implements Work {}

  /// @param counted the full checksum of the state at `index`
  /// @param carried the running checksum at that index
  private record Counted(long run, long index, StateSum counted, StateSum carried)
      implements Work {}

  /// The state could not be counted; the next [Recount] tries again.
  private record NotCounted(long run) implements Work {}

  private final BlockingQueue<Work> queue = new ArrayBlockingQueue<>(QUEUE);
  private final ExecutorService counting;
  private final Thread thread;

  // The fields below are written by the thread, under the lock.
  private final StateSum[] carriedAt = new StateSum[KEPT];
  private final long[] indexAt = new long[KEPT];
  private long run;
  private long last;
  private State state;
  private Optional<AppliedEntry> waiting = Optional.empty();
  private StateSum carried = StateSum.ZERO;
  private Optional<StateSum> base = Optional.empty();
  private boolean isRunning;
  private long recounted = -1;
  private long miscounts;
  private volatile boolean closed;

  /// Counts nothing before it is asked to, by [#recount].
  ///
  /// @param index up to which `state` has been applied
  public StateSums(String node, long index, State state) {
    begin(new Beginning(index, state));
    counting = Executors.newSingleThreadExecutor(LowPriority.threads("state-count-" + node));
    thread = RepeatedWork.start("checksums at " + node, () -> !closed, this::sumNext);
  }

  /// An entry was applied. Called for every index, on the apply thread.
  public void applied(AppliedEntry entry) {
    put(new Entry(entry));
  }

  /// The state was replaced by another one.
  public void begin(long index, State replaced) {
    put(new Beginning(index, replaced));
    recount();
  }

  /// Computes the checksum of the whole state again.
  public void recount() {
    put(new Recount());
  }

  private void put(Work work) {
    try {
      queue.put(work);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void sumNext() throws InterruptedException {
    Work work = queue.poll();
    if (work == null) {
      Thread.sleep(GATHER);
      work = awaitWork();
    }
    try {
      carryOut(work);
    } catch (RuntimeException | Error broken) {
      restart(work);
      throw broken;
    }
  }

  private Work awaitWork() throws InterruptedException {
    return isCurrent()
        ? queue.take()
        : Objects.requireNonNullElseGet(
            queue.poll(AT_REST.toNanos(), TimeUnit.NANOSECONDS), Rest::new);
  }

  private void carryOut(Work work) {
    switch (work) {
      case Entry(AppliedEntry entry) -> add(entry);
      case Rest _ -> sumWaiting();
      case Beginning beginning -> begin(beginning);
      case Recount _ -> {
        sumWaiting();
        count();
      }
      case Counted counted -> take(counted);
      case NotCounted failed -> giveUp(failed);
    }
  }

  private void add(AppliedEntry entry) {
    if (isUnasked()) {
      begin(new Beginning(entry.index(), entry.after()));
    } else if (!StateSum.haveOneHash(entry.before(), entry.after())) {
      begin(new Beginning(entry.index(), entry.after()));
      count();
    } else {
      boolean waits = (entry.showsLoad() || !isCurrent()) && entry.mayWait();
      synchronized (this) {
        waiting = Optional.of(waiting.map(entry::since).orElse(entry));
      }
      if (!waits) {
        sumWaiting();
      }
    }
  }

  private void sumWaiting() {
    waiting().ifPresent(this::sum);
  }

  private void sum(AppliedEntry entries) {
    StateSum changed =
        entries.before() == entries.after()
            ? StateSum.ZERO
            : StateSum.difference(entries.before(), entries.after());
    synchronized (this) {
      carried = carried.plus(changed);
      state = entries.after();
      waiting = Optional.empty();
      keep(entries.index());
    }
  }

  private synchronized Optional<AppliedEntry> waiting() {
    return waiting;
  }

  /// Whether no entry waits for its checksum.
  public boolean isCurrent() {
    return waiting().isEmpty();
  }

  /// Whether no full checksum exists or is being computed, so that there is none to update.
  private synchronized boolean isUnasked() {
    return base.isEmpty() && !isRunning;
  }

  private synchronized void begin(Beginning beginning) {
    run++;
    state = beginning.state();
    waiting = Optional.empty();
    carried = StateSum.ZERO;
    Arrays.fill(indexAt, Long.MIN_VALUE);
    keep(beginning.index());
    base = Optional.empty();
    recounted = -1;
    isRunning = false;
  }

  private synchronized void restart(Work broken) {
    Optional<AppliedEntry> newest =
        broken instanceof Entry(AppliedEntry entry) ? Optional.of(entry) : waiting;
    begin(
        newest
            .map(entry -> new Beginning(entry.index(), entry.after()))
            .orElse(new Beginning(last, state)));
    count();
  }

  private synchronized void count() {
    if (!isRunning) {
      isRunning = true;
      long of = run;
      long at = last;
      State counted = state;
      StateSum carriedThen = carried;
      counting.execute(() -> put(counted(of, at, counted, carriedThen)));
    }
  }

  private static Work counted(long run, long at, State state, StateSum carriedThen) {
    try {
      return new Counted(run, at, StateSum.of(state), carriedThen);
    } catch (RuntimeException | Error broken) {
      LOG.error("The checksum of the state could not be computed", broken);
      return new NotCounted(run);
    }
  }

  private synchronized void giveUp(NotCounted failed) {
    isRunning &= failed.run() != run;
  }

  private synchronized void take(Counted count) {
    if (count.run() != run) {
      return;
    }
    isRunning = false;
    StateSum counted = count.counted().minus(count.carried());
    if (base.isPresent() && !base.get().equals(counted)) {
      miscounts++;
      LOG.error(
          "The full checksum of the state at log index {} differs from the running one: faulty"
              + " memory or a defect changed it; comparing it with the other members shows which"
              + " one is right",
          count.index());
    }
    base = Optional.of(counted);
    recounted = count.index();
  }

  private void keep(long index) {
    last = index;
    carriedAt[place(index)] = carried;
    indexAt[place(index)] = index;
  }

  private static int place(long index) {
    return (int) Math.floorMod(index, (long) KEPT);
  }

  /// The last index that was summed up.
  public synchronized long last() {
    return last;
  }

  /// The sum at `index`, if it is known and still kept.
  public synchronized Optional<StateSum> at(long index) {
    return indexAt[place(index)] == index
        ? base.map(from -> from.plus(carriedAt[place(index)]))
        : Optional.empty();
  }

  /// The checksum at `index`, as one value that members can compare.
  public Optional<Digest> digestAt(long index) {
    return at(index).map(StateSum::digest);
  }

  /// The last index at which the whole state was counted; -1 before the first time.
  public synchronized long recounted() {
    return recounted;
  }

  /// How often a full count has differed from the running checksum.
  public synchronized long miscounts() {
    return miscounts;
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    counting.shutdownNow();
  }
}
