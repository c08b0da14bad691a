package dev.holdfast.server.metrics;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.verdicts.ReporterRoles;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.translation.health.BackendVerdicts;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/// Counts backends and their health states, as of the time of the scrape. A scrape looks only at
/// the backends whose reports or votes have changed since the last one.
public final class BackendMeter {

  private final Replica replica;
  private final Set<String> downAnywhere = new HashSet<>();
  private final Set<String> down = new HashSet<>();
  private final Set<String> disputed = new HashSet<>();
  private final Set<String> old = new HashSet<>();
  private Verdicts verdicts = Verdicts.NONE;
  private BackendReports reports = BackendReports.NONE;
  private ReporterRoles voters = ReporterRoles.of(State.EMPTY);
  private int backends;

  private BackendMeter(Replica replica) {
    this.replica = replica;
  }

  public static void bind(Replica replica, Metrics metrics) {
    MeterRegistry registry = metrics.registry();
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
        "Backends whose health state is down, even if no planner checks them any more",
        meter.down::size,
        registry);
    meter.gauge(
        "holdfast.backends.disputed",
        "Backends that some planners report down and others up. One of these planners"
            + " may have a network fault",
        meter.disputed::size,
        registry);
    meter.gauge(
        "holdfast.backends.old",
        "Backends that keep their last health state, because no planner with a vote"
            + " reports on them",
        meter.old::size,
        registry);
    MultiGauge lost =
        MultiGauge.builder("holdfast.planner.votes.lost")
            .description(
                "1 if the planner has lost its votes on backends because it stopped reporting, until it returns, is replaced or is forgotten. Otherwise 0")
            .register(registry);
    metrics.beforeScrape(() -> lost.register(meter.plannerRows()));
  }

  private List<MultiGauge.Row<?>> plannerRows() {
    return replica.applied().state().verdicts().voters().keySet().stream()
        .<MultiGauge.Row<?>>map(
            it -> MultiGauge.Row.of(Tags.of("planner", it), () -> isLost(it) ? 1 : 0))
        .toList();
  }

  private boolean isLost(String planner) {
    ReporterSession voter = replica.applied().state().verdicts().voters().get(planner);
    return voter != null && voter.isLost();
  }

  private void gauge(String name, String description, IntSupplier count, MeterRegistry registry) {
    Gauge.builder(name, () -> current(count)).description(description).register(registry);
  }

  private synchronized int current(IntSupplier count) {
    State state = replica.applied().state();
    Instant clock = replica.clock().now();
    Instant now = clock.isAfter(state.clock()) ? clock : state.clock();
    BackendReports next = state.backends().withoutExpired(now);
    BackendVerdicts health = new BackendVerdicts(state, now);
    Set<String> changed = new HashSet<>();
    reports.differences(next, (_, check) -> changed.add(check));
    verdicts.byCheck().differences(state.verdicts().byCheck(), (check, _, _) -> changed.add(check));
    verdicts = state.verdicts();
    for (String check : changed) {
      backends += (next.has(check) ? 1 : 0) - (reports.has(check) ? 1 : 0);
      keep(downAnywhere, check, health.isDownAnywhere(check));
      List<Ballot> ballots = verdicts.ballots(check);
      keep(
          old,
          check,
          !ballots.isEmpty() && ballots.stream().allMatch(it -> it.isOld(check, next, now)));
    }
    ReporterRoles nextVoters = ReporterRoles.of(state);
    if (!nextVoters.equals(voters)) {
      changed.addAll(downAnywhere);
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
