package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthResults;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/// The health of backends as one planner sees it. All planners agree on it, but each learns of a
/// change only at its next exchange, and has no results for a while after its start.
final class SimulatedHealth implements PoolHealth {
  private static final long FIRST_CHECKS_MICROS = 3_000_000;

  private record Results(boolean areKnown, Set<Integer> down) implements HealthResults {
    @Override
    public boolean isKnown(HealthCheck check) {
      return areKnown;
    }

    @Override
    public boolean isDown(HealthCheck check) {
      return down.contains(PlanSources.backend(check));
    }

    @Override
    public OptionalInt weight(HealthCheck check) {
      return OptionalInt.empty();
    }
  }

  private final Process me;
  private final long knownFromMicros;
  private Set<DomainName> pooled = Set.of();
  private Set<DomainName> changed = new TreeSet<>();
  private Results results = new Results(false, Set.of());

  SimulatedHealth(Process me) {
    this.me = me;
    this.knownFromMicros = me.nowMicros() + me.chance().skewed(0, FIRST_CHECKS_MICROS);
  }

  @Override
  public void check(SortedTable<DomainName, List<PooledRecordSet>> pools) {
    pooled = pools.keySet();
  }

  @Override
  public void exchange(boolean confirm) {
    Results present = new Results(true, me.environment().sources().down());
    if (me.nowMicros() >= knownFromMicros && !present.equals(results)) {
      results = present;
      // Every pool has the backends that can fail.
      changed.addAll(pooled);
    }
  }

  @Override
  public Set<DomainName> takeChanged() {
    Set<DomainName> taken = changed;
    changed = new TreeSet<>();
    return taken;
  }

  @Override
  public HealthResults results() {
    return results;
  }

  @Override
  public void awaitChange(Duration longest) {
    me.sleep(longest.toNanos() / 1000);
  }

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
