package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/// Imports zones, many at a time. One that is refused does not stop the others; what concerns them
/// all, such as a cluster that does not answer, does.
final class ZoneQueue {

  /// One client may have 64 open plans, and each import has one for a moment. Half of that leaves
  /// room for others, and keeps each import short of its time limit on a slow machine.
  private static final int MAX_IN_FLIGHT = 32;

  private final Function<FoundZone, ZoneResult> work;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

  ZoneQueue(Function<FoundZone, ZoneResult> work) {
    this.work = work;
  }

  /// @param zones those above others first
  /// @param results receives each result, in the order of the zones
  void run(Collection<FoundZone> zones, Consumer<ZoneResult> results) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Map<DomainName, CompletableFuture<ZoneResult>> begun = new TreeMap<>();
      List<CompletableFuture<ZoneResult>> left = new ArrayList<>();
      for (FoundZone zone : zones) {
        permits.acquire();
        Optional<CompletableFuture<ZoneResult>> above = above(zone.zone().apex(), begun);
        CompletableFuture<ZoneResult> result =
            CompletableFuture.supplyAsync(() -> one(zone, above), threads);
        begun.put(zone.zone().apex(), result);
        left.add(result);
        while (!left.isEmpty() && left.getFirst().isDone()) {
          results.accept(result(left.removeFirst()));
        }
      }
      for (CompletableFuture<ZoneResult> result : left) {
        results.accept(result(result));
      }
    }
  }

  /// The import of the nearest zone above, which has to be there first: it delegates the other.
  private static Optional<CompletableFuture<ZoneResult>> above(
      DomainName apex, Map<DomainName, CompletableFuture<ZoneResult>> begun) {
    Optional<DomainName> name = apex.parent();
    while (name.isPresent()) {
      CompletableFuture<ZoneResult> found = begun.get(name.get());
      if (found != null) {
        return Optional.of(found);
      }
      name = name.get().parent();
    }
    return Optional.empty();
  }

  private ZoneResult one(FoundZone zone, Optional<CompletableFuture<ZoneResult>> above) {
    try {
      above.ifPresent(CompletableFuture::join);
      if (failure.get() != null) {
        throw new CancellationException("another import ended them all");
      }
      return work.apply(zone);
    } catch (RefusedException | InvalidInputException | NotPermittedException refused) {
      return new ZoneResult.Refused(zone, refused);
    } catch (CommandException refused) {
      return new ZoneResult.Refused(zone, refused);
    } catch (RuntimeException failed) {
      failure.compareAndSet(null, failed);
      throw failed;
    } finally {
      permits.release();
    }
  }

  private ZoneResult result(CompletableFuture<ZoneResult> result) {
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw Optional.ofNullable(failure.get()).orElse(failed);
    }
  }
}
