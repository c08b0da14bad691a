package dev.holdfast.chaos.region;

import dev.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The state that the parts of a load share.
///
/// @param going whether they begin new changes
record LoadContext(
    RegionNames names,
    HoldfastClient client,
    DnsClients dns,
    RegionTimes times,
    BooleanSupplier going) {

  /// A change that takes longer is reported as a failure.
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  boolean isGoing() {
    return going.getAsBoolean();
  }

  /// Waits until all nodes answer with a change.
  ///
  /// @return when the last one did; empty, and a problem of the load, if that took too long
  Optional<Instant> await(String what, List<Awaited> changes) throws InterruptedException {
    Optional<Instant> live = dns.await(changes, TIMEOUT);
    if (live.isEmpty()) {
      times.add("%s is not live after %d s".formatted(what, TIMEOUT.toSeconds()));
    }
    return live;
  }
}
