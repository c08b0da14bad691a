package dev.holdfast.server.metrics;

import dev.holdfast.dns.signer.Signer;
import dev.holdfast.replica.Replica;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Zone;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Counts signatures, and shows when signed zones need attention.
public final class SigningMeter {

  private SigningMeter() {}

  public static void bind(Signer signer, Replica replica, MeterRegistry registry) {
    FunctionCounter.builder("holdfast.signatures.made", signer, Signer::made)
        .description("DNSSEC signatures that the node has computed")
        .register(registry);
    for (boolean exists : new boolean[] {true, false}) {
      FunctionCounter.builder(
              "holdfast.signing.queries.dropped", signer, it -> it.queue().dropped(exists))
          .tag("names", exists ? "existing" : "other")
          .description("Queries that got SERVFAIL because too many waited for DNSSEC signatures")
          .register(registry);
    }
    Gauge.builder("holdfast.signatures.kept", signer, Signer::kept)
        .description("DNSSEC signatures that the node keeps in memory")
        .register(registry);
    Gauge.builder("holdfast.signatures.validity.left.ratio", replica, SigningMeter::validityLeft)
        .description(
            "Share of the validity period that the oldest DNSSEC signatures have left. It"
                + " stays above 0.7 while a leader renews them")
        .register(registry);
    Gauge.builder(
            "holdfast.signing.zones.waiting", replica, it -> count(it, KeySteps::waitsForServers))
        .description(
            "Signed zones whose next DNSSEC step waits for a node, a secondary or the"
                + " parent zone")
        .register(registry);
    Gauge.builder("holdfast.signing.zones.rejected", replica, it -> count(it, KeySteps::isRejected))
        .description(
            "Signed zones that resolvers reject, because the parent zone has DS records"
                + " for them and none matches their keys")
        .register(registry);
  }

  private static Stream<Zone> signed(Replica replica) {
    return replica.durable().state().zones().all().stream().filter(it -> it.signing().isPresent());
  }

  private static long count(Replica replica, Predicate<KeySteps> condition) {
    return signed(replica)
        .map(zone -> new KeySteps(zone.name(), zone.signing().orElseThrow()))
        .filter(condition)
        .count();
  }

  private static double validityLeft(Replica replica) {
    // Clocks that are behind delay the renewal, and would hide that by the same amount.
    Instant now = replica.clock().timeDespiteSetBack();
    return signed(replica)
        .map(zone -> zone.signing().orElseThrow())
        .map(Signing::times)
        .mapToDouble(times ->
            (double) Duration.between(now, times.firstExpiration()).toSeconds()
                / times.validity().toSeconds())
        .min()
        .orElse(1);
  }
}
