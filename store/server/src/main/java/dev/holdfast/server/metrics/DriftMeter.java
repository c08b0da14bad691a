package dev.holdfast.server.metrics;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.drift.DriftMonitor.Reading;
import dev.holdfast.server.drift.DriftMonitor.Result;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftCount;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// Measures drift and waiting plans. All these gauges share one reading for each scrape.
public final class DriftMeter {

  private final MeterRegistry registry;
  private volatile Reading reading = new Reading(Optional.empty(), Duration.ZERO);

  private DriftMeter(MeterRegistry registry) {
    this.registry = registry;
  }

  public static void bind(DriftMonitor drift, Metrics metrics) {
    DriftMeter meter = new DriftMeter(metrics.registry());
    meter.bindPlans();
    EnumSet.complementOf(EnumSet.of(DriftCause.DRIFT_CAUSE_UNSPECIFIED, DriftCause.UNRECOGNIZED))
        .forEach(meter::bindCause);
    Gauge.builder("holdfast.drift.lag.seconds", () -> meter.reading.lag().toNanos() / 1e9)
        .description(
            "Age of the count that the gauges of drift and of waiting plans show, or 0 if the"
                + " node made that count for this scrape")
        .register(metrics.registry());
    metrics.beforeScrape(() -> meter.reading = drift.read());
  }

  private void bindPlans() {
    gauge(
        "holdfast.plan.waiting.seconds",
        "Age of the oldest sealed plan that would still change some name, or 0 if"
            + " there is no such plan",
        Tags.empty(),
        result -> age(result.waitingSince(), result));
    gauge(
        "holdfast.plan.unfrozen.waiting.seconds",
        "Age of the oldest sealed plan that would still change a name that is neither"
            + " frozen nor held by a rollout, or 0 if there is no such plan",
        Tags.empty(),
        result -> age(result.unfrozenWaitingSince(), result));
  }

  private void bindCause(DriftCause cause) {
    String word = cause.name().substring("DRIFT_CAUSE_".length());
    Tags tags = Tags.of("cause", word.toLowerCase(Locale.ROOT).replace('_', '-'));
    gauge(
        "holdfast.drift.names",
        "Names whose live records differ from the desired state. Each problem with the plan files of a whole zone counts as one name",
        tags,
        result -> count(cause, result).map(DriftCount::getCount).orElse(0L));
    gauge(
        "holdfast.drift.age.seconds",
        "Longest time for which a name has differed from the desired state for this"
            + " cause, or 0 if no name does",
        tags,
        result ->
            count(cause, result)
                .map(DriftCount::getSince)
                .map(TimeMessages::instant)
                .map(since -> age(since, result))
                .orElse(0.0));
  }

  private static Optional<DriftCount> count(DriftCause cause, Result result) {
    return result.summary().getCausesList().stream()
        .filter(count -> count.getCause() == cause)
        .findFirst();
  }

  private static double age(Instant since, Result result) {
    return Duration.between(since, result.time()).toNanos() / 1e9;
  }

  /// The gauge is NaN until the first scan has finished. A 0 would end the alerts that take the
  /// minimum over all nodes.
  private void gauge(String name, String description, Tags tags, ToDoubleFunction<Result> value) {
    Gauge.builder(name, () -> reading.result().map(value::applyAsDouble).orElse(Double.NaN))
        .description(description)
        .tags(tags)
        .register(registry);
  }
}
