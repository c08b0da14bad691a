package dev.holdfast.server.metrics;

import dev.holdfast.server.expiry.Expiries;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Exports the list of what runs out. Entries that never get a warning are left out, because each
/// short-lived token would start new time series.
public final class ExpiryMeter {
  private final ExpiryMonitor monitor;
  private final MultiGauge ends;
  private final MultiGauge warnings;
  private volatile Map<Tags, Expiry> entries = Map.of();
  private volatile long lastBackupSeconds;

  private ExpiryMeter(ExpiryMonitor monitor, MeterRegistry registry) {
    this.monitor = monitor;
    ends =
        MultiGauge.builder("holdfast.expiry.timestamp.seconds")
            .description(
                "Time at which a certificate, token or key expires, or the next backup is overdue,"
                    + " in Unix time. The kinds are node, ca, caller, token, key and backup")
            .register(registry);
    warnings =
        MultiGauge.builder("holdfast.expiry.warning")
            .description("1 if a certificate, token, key or backup needs attention. Otherwise 0")
            .register(registry);
  }

  public static void bind(ExpiryMonitor monitor, Metrics metrics) {
    ExpiryMeter meter = new ExpiryMeter(monitor, metrics.registry());
    Gauge.builder("holdfast.backup.timestamp.seconds", () -> meter.lastBackupSeconds)
        .description("Time of the last backup that was saved, in Unix time. 0 if none is recorded")
        .register(metrics.registry());
    metrics.beforeScrape(meter::read);
  }

  private synchronized void read() {
    // A silent member must not delay the scrape, so the answers count from the next one on.
    var _ = monitor.askMembers();
    Expiries list = monitor.list();
    entries =
        list.select(Expiry::hasWarnsAt).stream()
            .collect(Collectors.toMap(ExpiryMeter::tags, it -> it));
    lastBackupSeconds =
        list.select(it -> it.getKind() == ExpiryKind.EXPIRY_KIND_BACKUP).stream()
            .mapToLong(it -> it.getBeganAt().getSeconds())
            .findAny()
            .orElse(0);
    register(ends, it -> it.getEndsAt().getSeconds());
    register(warnings, it -> it.getNeedsAttention() ? 1 : 0);
  }

  private void register(MultiGauge gauge, ToLongFunction<Expiry> value) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    entries.forEach((tags, first) ->
        rows.add(
            MultiGauge.Row.of(tags, () -> value.applyAsLong(entries.getOrDefault(tags, first)))));
    gauge.register(rows);
  }

  private static Tags tags(Expiry expiry) {
    return Tags.of(
        "kind",
        expiry.getKind().name().substring("EXPIRY_KIND_".length()).toLowerCase(Locale.ROOT),
        "name",
        expiry.getName());
  }
}
