package dev.holdfast.server.metrics;

import dev.holdfast.dns.transfer.Secondary.State;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/// Counts the zones at secondaries, at the leader.
public final class SecondaryMeter {

  private SecondaryMeter() {}

  public static void bind(SecondaryNotifier notifier, MeterRegistry registry) {
    Gauge.builder("holdfast.secondary.zones", notifier, it -> it.secondaries().size())
        .description(
            "Copies of zones at the secondaries that the node notifies of changes. Only"
                + " the leader counts them")
        .register(registry);
    Gauge.builder(
            "holdfast.secondary.zones.behind",
            notifier,
            it -> it.secondaries().stream().filter(one -> !one.state().isFine()).count())
        .description("Copies of zones at secondaries that are not known to have the current serial")
        .register(registry);
    Gauge.builder(
            "holdfast.secondary.zones.ahead",
            notifier,
            it -> it.secondaries().stream().filter(one -> one.state() == State.AHEAD).count())
        .description(
            "Copies of zones at secondaries whose serial is ahead of the zone's, so that they get no"
                + " changes. They also count as behind")
        .register(registry);
    Gauge.builder(
            "holdfast.secondary.delay.max",
            notifier,
            it ->
                it.secondaries().stream()
                    .mapToDouble(one -> one.behind().toMillis() / 1000.0)
                    .max()
                    .orElse(0))
        .baseUnit("seconds")
        .description(
            "Longest time for which the copy of a zone at a secondary has been behind, ahead or unknown")
        .register(registry);
  }
}
