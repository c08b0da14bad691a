package dev.holdfast.server.metrics;

import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.Zones;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Measures the conditions of names, and whether their answers follow health checks and drains.
public final class ConditionMeter {

  private record Key(DomainName zone, NameCondition.Kind kind) {
    Tags tags() {
      return Tags.of(
          "zone",
          zone.toString(),
          "condition",
          kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
  }

  private final Replica replica;
  private final Refresher refresher;
  private final MultiGauge names;
  private volatile Map<Key, Long> counts = Map.of();

  private ConditionMeter(Replica replica, Refresher refresher, MultiGauge names) {
    this.replica = replica;
    this.refresher = refresher;
    this.names = names;
  }

  public static void bind(Replica replica, Refresher refresher, Metrics metrics) {
    MeterRegistry registry = metrics.registry();
    Gauge.builder("holdfast.refresh.due.names", refresher::dueCount)
        .description("Names whose answers have yet to follow a health report or a drain")
        .register(registry);
    Gauge.builder("holdfast.refresh.lag.seconds", () -> refresher.lag().toMillis() / 1e3)
        .description(
            "Time since the node last found that no answer has to follow a health report or a drain")
        .register(registry);
    FunctionCounter.builder("holdfast.refresh.failures", refresher, Refresher::failureCount)
        .description(
            "Failed attempts to find or to change the answers that have to follow health reports and drains")
        .register(registry);
    MultiGauge names =
        MultiGauge.builder("holdfast.condition.names")
            .description(
                "Names of the zone in a condition other than normal. A condition without names has no row")
            .register(registry);
    metrics.beforeScrape(new ConditionMeter(replica, refresher, names)::read);
  }

  private synchronized void read() {
    Zones zones = replica.applied().state().zones();
    Map<Key, Long> found = new HashMap<>();
    refresher
        .lastConditions()
        .abnormal()
        .forEach((owner, condition) -> {
          if (condition.kind() != NameCondition.Kind.NORMAL) {
            zones
                .enclosing(owner)
                .ifPresent(
                    zone -> found.merge(new Key(zone.name(), condition.kind()), 1L, Long::sum));
          }
        });
    counts = found;
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (Key key : found.keySet()) {
      rows.add(MultiGauge.Row.of(key.tags(), () -> counts.getOrDefault(key, 0L)));
    }
    names.register(rows);
  }
}
