package dev.holdfast.server.metrics;

import dev.holdfast.dns.subnet.GeoIpFile;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;

/// Measures the node's GeoIP database.
public final class GeoIpMeter {
  private GeoIpMeter() {}

  public static void bind(GeoIpFile file, MeterRegistry registry) {
    Gauge.builder(
            "holdfast.dns.places.built.timestamp.seconds",
            file,
            it -> it.get().builtAt().map(Instant::getEpochSecond).orElse(0L))
        .description(
            "Time at which the node's GeoIP database was built, in Unix time; 0 if the node has none")
        .register(registry);
    Gauge.builder("holdfast.dns.places.unusable", file, it -> it.problem().isPresent() ? 1 : 0)
        .description("1 if the file in dns.places is missing or damaged, and otherwise 0")
        .register(registry);
    Gauge.builder(
            "holdfast.dns.places.provinces.missing",
            file,
            it -> it.get().hasMissedProvince() ? 1 : 0)
        .description(
            "1 if a rule has needed a province and the node's current GeoIP database has none, and otherwise 0")
        .register(registry);
    FunctionCounter.builder("holdfast.dns.places.missed", file, GeoIpFile::misses)
        .description(
            "Answers that needed the client's location while the node had no GeoIP database")
        .register(registry);
  }
}
