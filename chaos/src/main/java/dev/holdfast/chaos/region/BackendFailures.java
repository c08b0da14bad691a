package dev.holdfast.chaos.region;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/// Lets backends fail and return at a steady rate. The next backend of a pool does so when all
/// nodes answer without the last one, or with it again. Few pools take turns, so that about as many
/// return as fail.
final class BackendFailures implements RegionLoad.Part {

  /// Three failed checks take 4 s at least, and five successful ones 8 s. Until shortly before
  /// that, frequent queries would only take CPU time from what is measured.
  private static final Duration BEFORE_DOWN = Duration.ofMillis(3500);

  private static final Duration BEFORE_UP = Duration.ofMillis(7500);

  private final RegionBackends backends;
  private final BackendHealth health;
  private final BlockingDeque<PoolOrder> free;
  private final Duration pause;

  /// @param perMinute how many backends fail; as many return
  BackendFailures(
      RegionBackends backends, BackendHealth health, List<PoolOrder> pools, int perMinute) {
    this.backends = backends;
    this.health = health;
    this.free = new LinkedBlockingDeque<>(pools);
    this.pause = Duration.ofMinutes(1).dividedBy(2L * perMinute);
  }

  @Override
  public void run(LoadContext load) throws InterruptedException {
    List<Thread> changes = new ArrayList<>();
    while (load.isGoing()) {
      PoolOrder pool = free.take();
      changes.add(Thread.startVirtualThread(() -> change(load, pool)));
      Thread.sleep(pause);
    }
    for (Thread change : changes) {
      change.join();
    }
  }

  private void change(LoadContext load, PoolOrder pool) {
    Instant began = Instant.now();
    String address = pool.next();
    boolean fails = pool.fails();
    backends.set(address, fails);
    InetAddress backend = InetAddress.ofLiteral(address);
    Awaited answer = new Awaited(pool.name(), addresses -> addresses.contains(backend) != fails);
    String what = "backend %s, which has %s,".formatted(address, fails ? "failed" : "returned");
    try {
      Thread.sleep(fails ? BEFORE_DOWN : BEFORE_UP);
      Optional<Instant> live = load.await(what, List.of(answer));
      pool.settle();
      free.addFirst(pool);
      Optional<Instant> decision = health.decision(address, fails, began);
      if (live.isPresent() && decision.isPresent()) {
        load.times()
            .add(
                fails ? Measured.BACKEND_DOWN : Measured.BACKEND_UP,
                Duration.between(decision.get(), live.get()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
