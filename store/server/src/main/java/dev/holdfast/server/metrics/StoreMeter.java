package dev.holdfast.server.metrics;

import dev.holdfast.freeze.Freezes;
import dev.holdfast.replica.Replica;
import dev.holdfast.zone.Zone;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/// Counts the freezes in force.
public final class StoreMeter {

  private StoreMeter() {}

  public static void bind(Replica replica, MeterRegistry registry) {
    Gauge.builder(
            "holdfast.drains",
            replica,
            r -> r.applied().state().drains().inForce(r.clock().now()).size())
        .description("Drains in force")
        .register(registry);
    Gauge.builder(
            "holdfast.deleted.names",
            replica,
            r -> r.applied().state().zones().all().stream().mapToLong(Zone::deleted).sum())
        .description("Deleted names that the store remembers until cleanup forgets them")
        .register(registry);
    freezes("store", freezes -> freezes.store().isPresent() ? 1 : 0, replica, registry);
    freezes("zone", freezes -> freezes.zones().size(), replica, registry);
    freezes("endpoint", freezes -> freezes.endpoints().size(), replica, registry);
  }

  private static void freezes(
      String scope, ToDoubleFunction<Freezes> count, Replica replica, MeterRegistry registry) {
    Gauge.builder(
            "holdfast.freezes", replica, r -> count.applyAsDouble(r.applied().state().freezes()))
        .description("Freezes in force, by what is frozen")
        .tag("scope", scope)
        .register(registry);
  }
}
