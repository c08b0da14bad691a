package dev.holdfast.server.metrics;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.drift.DriftSurvey;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftCount;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;

/// Measures drift, waiting plans and planners. All these gauges share one survey for each scrape.
public final class DriftMeter {
  /// The results of a survey, without its state.
  private record Reading(
      Instant now,
      Instant waitingSince,
      Instant unfrozenWaitingSince,
      List<DriftCount> causes,
      Map<String, PlannerStatus> planners) {
    static final Reading NONE =
        new Reading(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, List.of(), Map.of());

    double secondsSince(Instant time) {
      return Duration.between(time, now).toNanos() / 1e9;
    }

    Optional<DriftCount> of(DriftCause cause) {
      return causes.stream().filter(count -> count.getCause() == cause).findFirst();
    }

    double age(DriftCause cause) {
      return of(cause)
          .map(DriftCount::getSince)
          .map(since -> secondsSince(Instant.ofEpochSecond(since.getSeconds(), since.getNanos())))
          .orElse(0.0);
    }
  }

  /// A gauge with one row for each planner.
  private record OfPlanners(MultiGauge gauge, ToDoubleBiFunction<PlannerStatus, Instant> value) {}

  private final Replica replica;
  private final WaitingNames waiting;
  private final Refresher refresher;
  private final MeterRegistry registry;
  private final List<OfPlanners> ofPlanners = new ArrayList<>();
  private volatile Reading reading = Reading.NONE;

  private DriftMeter(
      Replica replica, WaitingNames waiting, Refresher refresher, MeterRegistry registry) {
    this.replica = replica;
    this.waiting = waiting;
    this.refresher = refresher;
    this.registry = registry;
  }

  public static void bind(
      Replica replica, WaitingNames waiting, Refresher refresher, Metrics metrics) {
    DriftMeter meter = new DriftMeter(replica, waiting, refresher, metrics.registry());
    meter.bindPlans();
    EnumSet.complementOf(EnumSet.of(DriftCause.DRIFT_CAUSE_UNSPECIFIED, DriftCause.UNRECOGNIZED))
        .forEach(meter::bindCause);
    meter.bindPlanners();
    metrics.beforeScrape(meter::read);
  }

  private void bindPlans() {
    gauge(
        "holdfast.plan.waiting.seconds",
        "Age of the oldest sealed plan that would still change some name, or 0 if"
            + " there is no such plan",
        Tags.empty(),
        it -> it.secondsSince(it.waitingSince()));
    gauge(
        "holdfast.plan.unfrozen.waiting.seconds",
        "Age of the oldest sealed plan that would still change a name that is neither"
            + " frozen nor held by a roll-out, or 0 if there is no such plan",
        Tags.empty(),
        it -> it.secondsSince(it.unfrozenWaitingSince()));
  }

  private void bindCause(DriftCause cause) {
    String word = cause.name().substring("DRIFT_CAUSE_".length());
    Tags tags = Tags.of("cause", word.toLowerCase(Locale.ROOT).replace('_', '-'));
    gauge(
        "holdfast.drift.names",
        "Names whose live records differ from what their planner wants. A zone with an"
            + " error in its plan files counts as one name",
        tags,
        it -> it.of(cause).map(DriftCount::getCount).orElse(0L));
    gauge(
        "holdfast.drift.age.seconds",
        "Longest time for which a name has differed from what its planner wants for"
            + " this cause, or 0 if no name does",
        tags,
        it -> it.age(cause));
  }

  private void bindPlanners() {
    ofPlanners(
        "holdfast.planner.stuck",
        "1 if the planner has not reported for a minute, because it is stuck, stopped"
            + " or cut off. Otherwise 0",
        (status, now) -> status.isSilent(now) ? 1 : 0);
    ofPlanners(
        "holdfast.planner.trouble",
        "1 if the planner reports a problem that affects all its zones, such as a"
            + " missing folder. Otherwise 0",
        (status, _) -> status.summary().trouble().isEmpty() ? 0 : 1);
    ofPlanners(
        "holdfast.planner.zones",
        "Zones for which the planner has plan files",
        (status, _) -> status.zones().size());
    ofPlanners(
        "holdfast.planner.unlisted.names",
        "Names that differ from what the planner wants, but did not fit into its" + " report",
        (status, _) -> status.summary().unlisted());
    ofPlanners(
        "holdfast.planner.missed.changes",
        "Differences that the planner noticed only in its slow comparison of all"
            + " names, counted from its start",
        (status, _) -> status.summary().missed());
  }

  private void gauge(String name, String description, Tags tags, ToDoubleFunction<Reading> value) {
    Gauge.builder(name, () -> value.applyAsDouble(reading))
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private void ofPlanners(
      String name, String description, ToDoubleBiFunction<PlannerStatus, Instant> value) {
    ofPlanners.add(
        new OfPlanners(
            MultiGauge.builder(name).description(description).register(registry), value));
  }

  private synchronized void read() {
    State state = replica.applied().state();
    DriftSurvey survey =
        new DriftSurvey(
            waiting, refresher.lastConditions(), state, replica.clock().now(), Optional.empty());
    reading =
        new Reading(
            survey.now(),
            survey.waitingSince(),
            survey.unfrozenWaitingSince(),
            survey.summary().getCausesList(),
            state.planners().byKey());
    for (OfPlanners one : ofPlanners) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      for (String key : reading.planners().keySet()) {
        rows.add(MultiGauge.Row.of(Tags.of("planner", key), () -> value(one, key)));
      }
      one.gauge().register(rows);
    }
  }

  private double value(OfPlanners gauge, String planner) {
    Reading last = reading;
    PlannerStatus status = last.planners().get(planner);
    return status == null ? 0 : gauge.value().applyAsDouble(status, last.now());
  }
}
