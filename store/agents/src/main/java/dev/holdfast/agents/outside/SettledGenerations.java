package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Tracks which generations a target has held for long enough that its name servers answer with
/// them.
final class SettledGenerations {

  /// According to Amazon, changes usually reach all name servers of Route 53 within this time.
  private static final Duration USUAL = Duration.ofSeconds(60);

  private record Seen(long generation, long nanos) {}

  private final LongSupplier nanoTime;
  private Map<DomainName, Seen> seen = Map.of();

  SettledGenerations(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// @param underWay endpoints whose last change is known not to have reached all name servers
  Map<DomainName, Long> of(TargetZone held, Set<DomainName> underWay) {
    long now = nanoTime.getAsLong();
    Map<DomainName, Seen> current = new HashMap<>();
    Map<DomainName, Long> settled = new HashMap<>();
    held.endpoints()
        .forEach((owner, one) -> {
          Seen before = seen.get(owner);
          boolean same = before != null && before.generation() == one.generation();
          Seen since = same ? before : new Seen(one.generation(), now);
          current.put(owner, since);
          if (now - since.nanos() >= USUAL.toNanos() && !underWay.contains(owner)) {
            settled.put(owner, one.generation());
          }
        });
    seen = current;
    return settled;
  }
}
