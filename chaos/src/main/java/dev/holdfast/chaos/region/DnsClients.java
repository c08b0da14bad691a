package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.DigSocket;
import dev.holdfast.chaos.answer.Observation;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.contract.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// A DNS client at each node. It queries a sample of all names in turn, and in between the names
/// whose change is awaited.
final class DnsClients implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /// The clients note the time of a change themselves, so this pause does not add to it.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final List<Watched> sample;
  private final Supplier<? extends Collection<String>> nodes;
  private final AnswerChecks checks;
  private final Stopwatch stopwatch = Stopwatch.start();
  private final List<List<Awaited>> awaited = new CopyOnWriteArrayList<>();

  /// A virtual thread would wake two more threads for each answer.
  private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("dig"));

  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean closed;

  /// @param nodes those that must answer with an awaited change
  DnsClients(
      List<Watched> sample, Supplier<? extends Collection<String>> nodes, AnswerChecks checks) {
    this.sample = List.copyOf(sample);
    this.nodes = nodes;
    this.checks = checks;
  }

  /// Adds a node.
  synchronized void begin(String node, InetSocketAddress address) {
    clients.add(threads.submit(() -> query(node, address)));
  }

  private void query(String node, InetSocketAddress address) {
    try (DigSocket dig = new DigSocket(address, TIMEOUT)) {
      for (int turn = 0; !closed; turn++) {
        for (List<Awaited> changes : awaited) {
          askUntilOneIsMissing(dig, node, changes);
        }
        ask(dig, node, sample.get(turn % sample.size()), Optional.empty());
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot query node " + node, problem);
    }
  }

  /// The wait ends only when all changes are live, so one missing change is enough to query.
  private void askUntilOneIsMissing(DigSocket dig, String node, List<Awaited> changes)
      throws IOException {
    for (Awaited change : changes) {
      if (!change.isReachedBy(List.of(node))) {
        ask(dig, node, change.name(), Optional.of(change));
        if (!change.isReachedBy(List.of(node))) {
          return;
        }
      }
    }
  }

  private void ask(DigSocket dig, String node, Watched name, Optional<Awaited> change)
      throws IOException {
    Answer answer =
        dig.ask(
            name.question(),
            addresses -> {
              change.ifPresent(it -> it.observe(node, addresses));
              return name.order().apply(addresses);
            });
    checks.add(new Observation(stopwatch.elapsed(), node, name.question(), answer));
  }

  /// Waits until every node has answered with all of these changes.
  ///
  /// @return when the last node did; empty if that took longer than `timeout`
  Optional<Instant> await(List<Awaited> changes, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    awaited.add(changes);
    try {
      while (!changes.stream().allMatch(change -> change.isReachedBy(nodes.get()))) {
        if (System.nanoTime() > deadline) {
          return Optional.empty();
        }
        Thread.sleep(POLL_INTERVAL);
      }
      return changes.stream().map(Awaited::last).max(Instant::compareTo);
    } finally {
      awaited.remove(changes);
    }
  }

  /// @throws IllegalStateException if a client ended early, since its record has a gap
  @Override
  public void close() {
    closed = true;
    threads.close();
    for (Future<?> client : clients) {
      try {
        client.get();
      } catch (ExecutionException problem) {
        throw new IllegalStateException("a DNS client failed", problem.getCause());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
