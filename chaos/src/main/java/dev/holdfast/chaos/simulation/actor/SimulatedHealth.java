package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.backend.Reporter;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The health checks of one planner. Each exchange runs all checks that the planner has asked for,
/// and reports the results if they have changed or the report is getting old.
public final class SimulatedHealth implements PoolHealth {

  private static final Duration RENEWAL = Duration.ofSeconds(15);

  private final String key;
  private final StoreCalls store;
  private final Function<List<HealthCheck>, List<Backend>> prober;
  private SortedTable<DomainName, List<Checked>> asked = SortedTable.empty();
  private List<HealthCheck> checks = List.of();
  private List<Backend> reported = List.of();
  private Instant renewAt = Instant.MIN;

  /// @param prober returns the results of checks at this moment
  public SimulatedHealth(
      String planner, StoreCalls store, Function<List<HealthCheck>, List<Backend>> prober) {
    this.key = new Reporter(planner, planner).key();
    this.store = store;
    this.prober = prober;
  }

  @Override
  public void check(SortedTable<DomainName, List<Checked>> all) {
    if (all != asked) {
      asked = all;
      checks =
          all.values().stream()
              .flatMap(List::stream)
              .flatMap(it -> it.definition().checks().stream())
              .distinct()
              .toList();
    }
  }

  @Override
  public void exchange() {
    List<Backend> results = prober.apply(checks);
    boolean isUnchanged = results.equals(reported);
    // An empty report would withdraw the votes of a planner that has only restarted.
    if (results.isEmpty() || isUnchanged && store.now().isBefore(renewAt)) {
      return;
    }
    // A call that fails may have replaced the report.
    reported = List.of();
    if (isUnchanged && send(results, true) || send(results, false)) {
      reported = results;
      renewAt = store.now().plus(RENEWAL);
    }
  }

  private boolean send(List<Backend> results, boolean isUnchanged) {
    return store.call(new Command.ReportBackends(key, results, isUnchanged), "").outcome()
        instanceof Outcome.BackendsReported;
  }

  /// The simulation decides when the next exchange happens.
  @Override
  public void awaitChange(Duration longest) {}

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
