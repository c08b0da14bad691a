package dev.holdfast.server.update;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// The updates that wait or run at this node.
///
/// Updates that have a name in common run in the order of their arrival, and all others run side by
/// side. An update waits only for earlier ones, so no two can wait for each other.
///
/// Callers take turns. Of the memory and of the threads, a caller gets at most as much as then
/// stays free. So the first caller with a flood gets half, the second a quarter, and other callers
/// still find space.
public final class UpdateQueue {

  static final int BYTES = 32 << 20;

  /// Half of the calls that the connection to the leader carries by default, because forwarded
  /// changes use it too.
  static final int THREADS = 128;

  /// Carries out one update.
  @FunctionalInterface
  interface Work {

    /// @param decided lets the next updates of the same names begin before this method returns
    UpdateOutcome run(Runnable decided);
  }

  /// @param id the same for each copy of a message
  /// @param bytes the memory that the update takes while it is in the queue
  record Job(String id, String caller, Set<?> names, int bytes, Work work) {}

  private static final class Entry {
    private final Job job;
    private final Caller caller;
    private final CompletableFuture<UpdateOutcome> outcome = new CompletableFuture<>();
    private int bytesWithCopies;
    private int namesBehindOthers;
    private boolean isDecided;

    Entry(Job job, Caller caller) {
      this.job = job;
      this.caller = caller;
    }
  }

  private static final class Caller {
    /// The updates that wait only for a thread.
    private final Queue<Entry> ready = new ArrayDeque<>();

    private int bytes;
    private int threads;
  }

  private final Executor threads;
  private final Map<String, Entry> byId = new HashMap<>();
  private final Map<Object, Queue<Entry>> byName = new HashMap<>();
  private final Map<String, Caller> callers = new HashMap<>();

  /// The callers with ready updates, beginning with the one that has waited longest for its turn.
  private final SequencedSet<Caller> turns = new LinkedHashSet<>();

  private int freeBytes = BYTES;
  private int freeThreads = THREADS;
  private long overflows;

  /// @param threads must not run a task on the calling thread
  public UpdateQueue(Executor threads) {
    this.threads = threads;
  }

  /// Returns the future outcome of `job`, which is SERVFAIL at once if the queue has no space.
  ///
  /// A copy of an update in the queue shares its outcome. If there is no space for the copy, the
  /// result is empty: an error would be wrong, because the first copy will still run.
  synchronized Optional<CompletableFuture<UpdateOutcome>> add(Job job) {
    Caller caller = callers.getOrDefault(job.caller(), new Caller());
    if (caller.bytes + job.bytes() > freeBytes - job.bytes()) {
      return byId.containsKey(job.id()) ? Optional.empty() : Optional.of(overflow(job));
    }
    callers.put(job.caller(), caller);
    Entry entry = byId.computeIfAbsent(job.id(), _ -> enqueue(job, caller));
    entry.bytesWithCopies += job.bytes();
    entry.caller.bytes += job.bytes();
    freeBytes -= job.bytes();
    startReady();
    return Optional.of(entry.outcome);
  }

  private CompletableFuture<UpdateOutcome> overflow(Job job) {
    overflows++;
    return CompletableFuture.completedFuture(
        UpdateOutcome.failed(
            "%s has filled its share of this node's queue of updates".formatted(job.caller())));
  }

  private Entry enqueue(Job job, Caller caller) {
    Entry entry = new Entry(job, caller);
    for (Object name : job.names()) {
      Queue<Entry> ofName = byName.computeIfAbsent(name, _ -> new ArrayDeque<>(1));
      if (!ofName.isEmpty()) {
        entry.namesBehindOthers++;
      }
      ofName.add(entry);
    }
    markIfReady(entry);
    return entry;
  }

  private void markIfReady(Entry entry) {
    if (entry.namesBehindOthers == 0) {
      entry.caller.ready.add(entry);
      turns.add(entry.caller);
    }
  }

  private void startReady() {
    for (Optional<Caller> next = nextTurn(); next.isPresent(); next = nextTurn()) {
      Caller caller = next.get();
      Entry entry = caller.ready.remove();
      turns.remove(caller);
      if (!caller.ready.isEmpty()) {
        turns.add(caller);
      }
      caller.threads++;
      freeThreads--;
      threads.execute(() -> run(entry));
    }
  }

  private Optional<Caller> nextTurn() {
    return turns.stream().filter(caller -> caller.threads < freeThreads).findFirst();
  }

  private void run(Entry entry) {
    UpdateOutcome outcome = UpdateOutcome.BROKEN;
    try {
      outcome = entry.job.work().run(() -> releaseNames(entry));
    } finally {
      remove(entry);
      entry.outcome.complete(outcome);
    }
  }

  private synchronized void releaseNames(Entry entry) {
    if (entry.isDecided) {
      return;
    }
    entry.isDecided = true;
    for (Object name : entry.job.names()) {
      Queue<Entry> ofName = byName.get(name);
      ofName.remove();
      if (ofName.isEmpty()) {
        byName.remove(name);
      } else {
        ofName.element().namesBehindOthers--;
        markIfReady(ofName.element());
      }
    }
    startReady();
  }

  private synchronized void remove(Entry entry) {
    releaseNames(entry);
    byId.remove(entry.job.id());
    entry.caller.bytes -= entry.bytesWithCopies;
    freeBytes += entry.bytesWithCopies;
    entry.caller.threads--;
    freeThreads++;
    if (entry.caller.bytes == 0) {
      callers.remove(entry.job.caller());
    }
    startReady();
  }

  /// How many updates wait or run.
  public synchronized int size() {
    return byId.size();
  }

  /// How many updates have found no space.
  public synchronized long overflows() {
    return overflows;
  }
}
