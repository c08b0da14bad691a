package dev.holdfast.server.metrics;

import dev.holdfast.server.update.UpdateQueue;
import dev.holdfast.server.update.UpdateRefusals;
import dev.holdfast.v1.RefusedUpdates;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Measures the DNS updates of this node.
public final class UpdateMeter {

  private final UpdateRefusals refusals;
  private final MultiGauge refused;
  private volatile Map<String, Long> byCaller = Map.of();

  private UpdateMeter(UpdateRefusals refusals, MultiGauge refused) {
    this.refusals = refusals;
    this.refused = refused;
  }

  public static void bind(UpdateQueue queue, UpdateRefusals refusals, Metrics metrics) {
    Gauge.builder("holdfast.dns.updates.queued", queue::size)
        .description("DNS updates that wait or run at this node")
        .register(metrics.registry());
    FunctionCounter.builder("holdfast.dns.updates.overflows", queue, UpdateQueue::overflows)
        .description(
            "DNS updates that got SERVFAIL because their principal's share of the queue was full")
        .register(metrics.registry());
    MultiGauge refused =
        MultiGauge.builder("holdfast.dns.updates.refused")
            .description("DNS updates of the principal that this node has refused in the last hour")
            .register(metrics.registry());
    metrics.beforeScrape(new UpdateMeter(refusals, refused)::read);
  }

  private synchronized void read() {
    byCaller =
        refusals.recent().stream()
            .collect(
                Collectors.toMap(RefusedUpdates::getCaller, RefusedUpdates::getCount, Long::sum));
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (String caller : byCaller.keySet()) {
      rows.add(
          MultiGauge.Row.of(Tags.of("caller", caller), () -> byCaller.getOrDefault(caller, 0L)));
    }
    refused.register(rows);
  }
}
