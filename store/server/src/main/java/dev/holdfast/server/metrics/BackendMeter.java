package dev.holdfast.server.metrics;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.drift.Planners;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.verdicts.ReporterRoles;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.translation.health.BackendVerdicts;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.Zones;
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
  private BackendReports reports = BackendReports.NONE;
  private ReporterRoles voters = ReporterRoles.of(State.EMPTY);
  private int backends;

  /// The state of the last scrape, [without its large parts][#withoutLargeParts].
  private State last = State.EMPTY;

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
    StateDelta delta = StateDelta.between(last, withoutLargeParts(state.at(now)));
    Set<String> changed = new HashSet<>();
    delta.changes().forEach(change -> changed.addAll(staleChecks(change)));
    for (String check : changed) {
      backends += (next.has(check) ? 1 : 0) - (reports.has(check) ? 1 : 0);
      keep(downAnywhere, check, health.isDownAnywhere(check));
      List<Ballot> ballots = state.verdicts().ballots(check);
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
    last = delta.after();
    reports = next;
    voters = nextVoters;
    return count.getAsInt();
  }

  private Set<String> staleChecks(StateChange change) {
    return switch (change) {
      case HealthChanged it -> it.touchedChecks();
      // The format decides how votes are counted.
      case RulesChanged _ -> downAnywhere;
      // ReporterRoles covers both, because `last` has no zones.
      case RolesChanged _, ZoneChange _ -> Set.of();
      case PlansChanged _,
          FreezesChanged _,
          OverridesChanged _,
          DrainsChanged _,
          TokensChanged _,
          PlannersChanged _,
          SourcesChanged _,
          RejectionsChanged _,
          ProvidersChanged _,
          CommandsRecorded _,
          ClockMoved _ ->
          Set.of();
    };
  }

  /// Scrapes may stop at any time, and must not keep the names of an old state on the heap.
  private static State withoutLargeParts(State state) {
    return state
        .with(Zones.NONE)
        .with(Plans.NONE)
        .with(Sources.NONE)
        .with(Planners.NONE)
        .with(Rejections.NONE)
        .with(RequestTable.EMPTY)
        .with(AuditLog.EMPTY);
  }

  private static void keep(Set<String> checks, String check, boolean belongs) {
    if (belongs) {
      checks.add(check);
    } else {
      checks.remove(check);
    }
  }
}
