package dev.holdfast.server.metrics;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.reports.BackendHealth.Voters;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Replica;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntSupplier;

/// Counts the backends that planners report, as of the time of the scrape. A scrape looks only at
/// the backends whose reports have changed since the last one.
public final class BackendMeter {

  private final Replica replica;
  private final Set<String> reportedDown = new HashSet<>();
  private final Set<String> down = new HashSet<>();
  private final Set<String> disputed = new HashSet<>();
  private BackendReports reports = BackendReports.NONE;
  private Voters voters = Voters.of(State.EMPTY);
  private int backends;

  private BackendMeter(Replica replica) {
    this.replica = replica;
  }

  public static void bind(Replica replica, MeterRegistry registry) {
    BackendMeter meter = new BackendMeter(replica);
    meter.gauge(
        "holdfast.reporting.planners",
        "Planners that have reported the health of their backends within the last" + " minute",
        () -> meter.reports.byPlanner().size(),
        registry);
    meter.gauge(
        "holdfast.backends",
        "Backends whose health at least one planner checks",
        () -> meter.backends,
        registry);
    meter.gauge(
        "holdfast.backends.down",
        "Backends that count as down, because a majority of their planners reports" + " them down",
        meter.down::size,
        registry);
    meter.gauge(
        "holdfast.backends.disputed",
        "Backends that some planners report down and others up. One of these planners"
            + " may have a network fault",
        meter.disputed::size,
        registry);
  }

  private void gauge(String name, String description, IntSupplier count, MeterRegistry registry) {
    Gauge.builder(name, () -> current(count)).description(description).register(registry);
  }

  private synchronized int current(IntSupplier count) {
    State state = replica.applied().state();
    Instant clock = Instant.now();
    Instant now = clock.isAfter(state.clock()) ? clock : state.clock();
    BackendReports next = state.backends().withoutExpired(now);
    BackendHealth health = new BackendHealth(state, now);
    Set<String> changed = new HashSet<>();
    reports.differences(next, (_, check) -> changed.add(check));
    for (String check : changed) {
      backends += (next.has(check) ? 1 : 0) - (reports.has(check) ? 1 : 0);
      keep(reportedDown, check, health.isReportedDown(check));
    }
    Voters nextVoters = Voters.of(state);
    if (!nextVoters.equals(voters)) {
      changed.addAll(reportedDown);
    }
    for (String check : changed) {
      keep(down, check, health.isDown(check));
      keep(disputed, check, health.isDisputed(check));
    }
    reports = next;
    voters = nextVoters;
    return count.getAsInt();
  }

  private static void keep(Set<String> checks, String check, boolean belongs) {
    if (belongs) {
      checks.add(check);
    } else {
      checks.remove(check);
    }
  }
}
