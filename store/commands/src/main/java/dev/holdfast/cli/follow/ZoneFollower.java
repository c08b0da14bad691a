package dev.holdfast.cli.follow;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.agents.primary.TransferredZone;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.importing.FollowedZone;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.dns.zonefile.SignatureEnd;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a zone equal to that of its primary until the zone is taken over: asks for the serial when
/// the primary sends NOTIFY and at the intervals of the SOA, and imports what has changed.
final class ZoneFollower {

  private static final Logger log = LoggerFactory.getLogger(ZoneFollower.class);

  /// How often to check whether the zone was taken over.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final FollowedZone zone;
  private final PrimaryServer primary;
  private final NotifyListener notifications;
  private Optional<TransferredZone> copy = Optional.empty();

  /// When the signatures of the copy end. A primary that no longer signs sends no newer ones.
  private Optional<SignatureEnd> end = Optional.empty();

  /// Whether the zone was frozen as a copy. It was taken over if it no longer is.
  private boolean followed;

  /// Whether the cluster failed during a copy, which may have left the zone unfrozen.
  private boolean interrupted;

  ZoneFollower(FollowedZone zone, PrimaryServer primary, NotifyListener notifications) {
    this.zone = zone;
    this.primary = primary;
    this.notifications = notifications;
  }

  /// Returns when the zone was taken over.
  ///
  /// @throws CommandException if the zone is unfrozen, perhaps for another reason
  /// @throws RefusedException if `--fail-on-warnings` refuses a copy
  void run() throws InterruptedException {
    while (true) {
      long next = System.nanoTime() + refresh().toNanos();
      boolean due = false;
      while (!due) {
        due = notifications.await(POLL_INTERVAL) || System.nanoTime() >= next;
        if (isTakenOver()) {
          if (interrupted) {
            throw CommandException.unreachable(
                "Zone %s is no longer frozen: the cluster failed while the zone was copied. Unless somebody has taken it over, continue with --replace."
                    .formatted(zone.name()));
          }
          log.info("Zone {} was taken over and no longer follows {}", zone.name(), primary);
          return;
        }
      }
    }
  }

  private boolean isFrozen() {
    return zone.find().filter(FollowedZone::isFollowed).isPresent();
  }

  private boolean isTakenOver() {
    try {
      return followed && !isFrozen();
    } catch (HoldfastException unknown) {
      log.debug("The state of zone {} is unknown", zone.name(), unknown);
      return false;
    }
  }

  /// Copies the zone if it has changed, and returns the time until the next poll.
  private Duration refresh() {
    try {
      followed = followed || isFrozen();
      Optional<TransferredZone> changed = changed();
      if (changed.isPresent()) {
        zone.copy(changed.get(), primary, followed);
        copy = changed;
        followed = true;
        interrupted = false;
        log.info("Zone {} has serial {} of {}", zone.name(), changed.get().serial(), primary);
      }
      end = changed.map(source -> SignatureEnd.of(source.toFile(primary.toString()))).orElse(end);
      end.flatMap(held -> held.warning(Instant.now()))
          .ifPresent(warning -> log.warn("Zone {} of {}: {}", zone.name(), primary, warning));
      return Duration.ofSeconds(copy.orElseThrow().soa().getRefresh());
    } catch (RuntimeException failed) {
      if (failed instanceof RefusedException refused && refused.names("fail-on-warnings")) {
        throw refused;
      }
      interrupted |= failed instanceof HoldfastException && !(failed instanceof RefusedException);
      log.warn("Zone {} could not be refreshed. {}", zone.name(), failed.getMessage());
      return copy.map(held -> Duration.ofSeconds(held.soa().getRetry())).orElse(POLL_INTERVAL);
    }
  }

  private Optional<TransferredZone> changed() {
    if (copy.isEmpty()) {
      return Optional.of(primary.transfer(zone.name()));
    }
    Serial held = Serial.of(copy.get().serial());
    Serial newest = Serial.of(primary.soa(zone.name()).getSerial());
    if (newest.equals(held)) {
      return Optional.empty();
    }
    return Optional.of(
        newest.isAfter(held) ? primary.refresh(copy.get()) : primary.transfer(zone.name()));
  }
}
