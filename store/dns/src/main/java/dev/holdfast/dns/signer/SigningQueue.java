package dev.holdfast.dns.signer;

import dev.holdfast.record.DomainName;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// The queries that wait for signatures. Safe for use by several threads.
///
/// Anybody can ask for more random names than a node can sign. So names that exist have a queue of
/// their own, which comes first. Within each queue the zones take turns, and a full queue drops a
/// query of the zone that has the most.
public final class SigningQueue {
  /// The capacity of each queue. That many queries take about a tenth of a second to sign.
  static final int MAX_WAITING = 1024;

  /// After this many existing names, another name gets a turn. A scan of one large zone would
  /// otherwise stop the negative answers of all zones.
  static final int MAX_IN_A_ROW = 7;

  private final Executor threads;
  private final ZoneTurns existing = new ZoneTurns();
  private final ZoneTurns others = new ZoneTurns();
  private int inARow;

  SigningQueue(Executor threads) {
    this.threads = threads;
  }

  /// Computes `signed` when it is the query's turn, or `dropped` if the queue has no space for it.
  public <T> CompletableFuture<T> submit(
      DomainName zone, boolean nameExists, Supplier<T> signed, Supplier<T> dropped) {
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    CompletableFuture<T> result = turn.thenApply(granted -> granted ? signed.get() : dropped.get());
    // The threads have one task for each waiting query, so a query that replaces another needs
    // none.
    add(zone, nameExists, turn)
        .ifPresentOrElse(
            loser -> loser.complete(false), () -> threads.execute(() -> next().complete(true)));
    return result;
  }

  /// How many queries were dropped since the node started.
  public synchronized long dropped(boolean nameExists) {
    return (nameExists ? existing : others).dropped;
  }

  private synchronized Optional<CompletableFuture<Boolean>> add(
      DomainName zone, boolean nameExists, CompletableFuture<Boolean> turn) {
    return (nameExists ? existing : others).add(zone, turn);
  }

  private synchronized CompletableFuture<Boolean> next() {
    boolean isExisting = others.size == 0 || (existing.size > 0 && inARow < MAX_IN_A_ROW);
    inARow = isExisting && others.size > 0 ? inARow + 1 : 0;
    return (isExisting ? existing : others).next();
  }

  private static final class ZoneTurns {
    /// The zones with waiting queries, in the order of their turns.
    private final SequencedMap<DomainName, Deque<CompletableFuture<Boolean>>> zones =
        new LinkedHashMap<>();

    private int size;
    private long dropped;

    /// Returns the query to drop if the queue is full.
    Optional<CompletableFuture<Boolean>> add(DomainName zone, CompletableFuture<Boolean> turn) {
      zones.computeIfAbsent(zone, _ -> new ArrayDeque<>()).add(turn);
      if (size < MAX_WAITING) {
        size++;
        return Optional.empty();
      }
      dropped++;
      var longest =
          Collections.max(zones.entrySet(), Comparator.comparingInt(it -> it.getValue().size()));
      CompletableFuture<Boolean> loser = longest.getValue().removeLast();
      if (longest.getValue().isEmpty()) {
        zones.remove(longest.getKey());
      }
      return Optional.of(loser);
    }

    CompletableFuture<Boolean> next() {
      var first = zones.pollFirstEntry();
      CompletableFuture<Boolean> turn = first.getValue().removeFirst();
      if (!first.getValue().isEmpty()) {
        zones.put(first.getKey(), first.getValue());
      }
      size--;
      return turn;
    }
  }
}
