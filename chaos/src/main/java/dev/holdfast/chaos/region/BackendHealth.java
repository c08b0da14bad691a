package dev.holdfast.chaos.region;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendChange;
import dev.holdfast.v1.ListBackendsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The health of backends as most planners report it.
final class BackendHealth implements AutoCloseable {

  /// A backend that was found down stays so for five checks, one every 2 s.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(4);

  private final HoldfastClient client;
  private final List<PoolOrder> pools;
  private final Set<PoolOrder> mistaken = ConcurrentHashMap.newKeySet();
  private Optional<Thread> watching = Optional.empty();
  private volatile CompletableFuture<List<Backend>> nextList = new CompletableFuture<>();

  BackendHealth(HoldfastClient client, List<PoolOrder> pools) {
    this.client = client;
    this.pools = List.copyOf(pools);
  }

  /// Whether this many planners have reported, and all backends are up.
  boolean areAllUp(int planners) {
    List<Backend> all = list().toList();
    return all.size() == pools.size() * PoolStates.BACKENDS
        && all.stream()
            .allMatch(backend -> !backend.getDown() && backend.getResultsCount() == planners);
  }

  /// Whether this many planners have reported this many checks, with those that never fail.
  boolean areAllReported(int checks, int planners) {
    return listAll().takeWhile(backend -> backend.getResultsCount() == planners).count() == checks;
  }

  /// When most planners had reported that a backend failed or returned, as the store recorded it.
  ///
  /// @param began when it did
  Optional<Instant> decision(String address, boolean fails, Instant began) {
    // The next list that is asked for. One for each change would be a load of its own.
    return nextList.join().stream()
        .filter(backend -> address(backend).equals(address))
        .flatMap(backend -> backend.getChangesList().stream())
        .filter(change -> change.getDown() == fails)
        .map(BackendHealth::at)
        .filter(at -> !at.isBefore(began))
        .min(Comparator.naturalOrder());
  }

  /// Begins to look for working backends that health checks find down.
  void watch() {
    watching = Optional.of(Thread.startVirtualThread(this::findMistakes));
  }

  /// The names of pools in which there was one. On a busy machine checks may exceed their timeout.
  Set<String> mistaken() {
    return mistaken.stream().map(pool -> pool.name().question().name()).collect(Collectors.toSet());
  }

  private void findMistakes() {
    try {
      while (true) {
        CompletableFuture<List<Backend>> listed = nextList;
        nextList = new CompletableFuture<>();
        // If this poll fails, the next one has the same decisions.
        var _ = nextList.thenAccept(listed::complete);
        try {
          listed.complete(watchForFalseFailures());
        } catch (HoldfastException _) {
          // The next poll tries again.
        }
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      // Closed.
    } finally {
      nextList.complete(List.of());
    }
  }

  /// @return all backends
  private List<Backend> watchForFalseFailures() {
    List<PoolOrder.Phase> before = phases();
    List<Backend> all = list().toList();
    Set<String> down =
        all.stream()
            .filter(Backend::getDown)
            .map(BackendHealth::address)
            .collect(Collectors.toSet());
    List<PoolOrder.Phase> after = phases();
    for (int i = 0; i < pools.size(); i++) {
      PoolOrder pool = pools.get(i);
      Set<Integer> working = new HashSet<>(PoolStates.all());
      working.removeAll(after.get(i).down());
      if (before.get(i).equals(after.get(i))
          && pool.addresses(working).stream().anyMatch(down::contains)) {
        mistaken.add(pool);
      }
    }
    return all;
  }

  private List<PoolOrder.Phase> phases() {
    return pools.stream().map(PoolOrder::phase).toList();
  }

  /// The backends that fail and return. The pages of the others are not fetched.
  private Stream<Backend> list() {
    return listAll().takeWhile(backend -> !address(backend).startsWith(RegionBackends.STEADY));
  }

  private Stream<Backend> listAll() {
    return client.backends().list(ListBackendsRequest.getDefaultInstance());
  }

  private static String address(Backend backend) {
    return RegionBackends.addressIn(backend.getCheck());
  }

  private static Instant at(BackendChange change) {
    return TimeMessages.instant(change.getAt());
  }

  @Override
  public void close() {
    watching.ifPresent(Thread::interrupt);
  }
}
