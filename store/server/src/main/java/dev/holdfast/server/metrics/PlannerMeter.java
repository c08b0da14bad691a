package dev.holdfast.server.metrics;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.drift.HeadScan;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;

/// Measures what the planners report about themselves, with one row for each planner.
public final class PlannerMeter {

  private interface Value {
    /// @param state at the time of the scrape
    double of(PlannerStatus status, String planner, State state);
  }

  private record OfPlanners(MultiGauge gauge, Value value) {}

  private final Replica replica;
  private final MeterRegistry registry;
  private final List<OfPlanners> gauges = new ArrayList<>();

  private PlannerMeter(Replica replica, MeterRegistry registry) {
    this.replica = replica;
    this.registry = registry;
  }

  public static void bind(Replica replica, Metrics metrics) {
    PlannerMeter meter = new PlannerMeter(replica, metrics.registry());
    meter.gauge(
        "holdfast.planner.stuck",
        "1 if the planner has not reported for a minute, because it is stuck, stopped"
            + " or cut off. Otherwise 0",
        (status, _, state) -> status.isSilent(state.clock()) ? 1 : 0);
    meter.gauge(
        "holdfast.planner.trouble",
        "1 if the planner reports a problem that affects all its zones, such as a"
            + " missing directory. Otherwise 0",
        (status, _, _) -> status.summary().trouble().isEmpty() ? 0 : 1);
    meter.gauge(
        "holdfast.planner.zones",
        "Zones for which the planner has plan files",
        (status, _, _) -> status.zones().size());
    meter.gauge(
        "holdfast.planner.unlisted.names",
        "Names that differ from the planner's desired state, but did not fit into its report",
        (status, _, _) -> status.summary().unlisted());
    meter.gauge(
        "holdfast.planner.missed.changes",
        "Differences that the planner noticed only in its full reconciliation of all"
            + " names, counted from its start",
        (status, _, _) -> status.summary().missed());
    meter.gauge(
        "holdfast.planner.earlier.release",
        "1 if the planner is of an earlier release, so that its zones are not protected against outdated plan files. Otherwise 0",
        (status, planner, state) -> HeadScan.isOfEarlierRelease(state, planner, status) ? 1 : 0);
    meter.gauge(
        "holdfast.planner.clone.lag.seconds",
        "How long the planner's git clone has had a fetched commit of its branch without moving to it. Otherwise 0",
        (status, _, state) -> HeadScan.cloneLag(status, state.clock()).toSeconds());
    metrics.beforeScrape(meter::read);
  }

  private void gauge(String name, String description, Value value) {
    gauges.add(
        new OfPlanners(
            MultiGauge.builder(name).description(description).register(registry), value));
  }

  private synchronized void read() {
    var planners = replica.applied().state().planners().byKey().keySet();
    for (OfPlanners one : gauges) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      for (String key : planners) {
        rows.add(MultiGauge.Row.of(Tags.of("planner", key), () -> value(one, key)));
      }
      one.gauge().register(rows);
    }
  }

  private double value(OfPlanners gauge, String planner) {
    State state = replica.applied().state();

    PlannerStatus status = state.planners().byKey().get(planner);
    return status == null ? 0 : gauge.value().of(status, planner, state.at(replica.clock().now()));
  }
}
