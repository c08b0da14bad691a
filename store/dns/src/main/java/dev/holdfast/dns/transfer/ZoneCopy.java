package dev.holdfast.dns.transfer;

import dev.holdfast.dns.transfer.Secondary.State;
import dev.holdfast.dns.transfer.SecondaryClient.AnsweredSoa;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.Optional;

/// Judges one secondary's copy of one zone by the secondary's answers.
///
/// A copy is current if its serial equals the zone's. A higher serial is no better than a lower
/// one: a secondary that has 2026120100 from a former primary takes serial 3 for old, and keeps its
/// records for ever.
///
/// The catalog zone has two exceptions. Each node gives the same list a serial of its own, so every
/// serial from the leader's up to the store's revision is current. And Knot refuses queries for a
/// catalog unless the sender may transfer it, so an acknowledged NOTIFY may be all that is known.
///
/// In a busy zone, a healthy secondary may never have the newest serial. So the delay begins anew
/// whenever the secondary reaches the serial that the zone had when the delay began.
final class ZoneCopy {

  private Zone zone;
  private Optional<AnsweredSoa> answer = Optional.empty();
  private Optional<Serial> catalogLimit = Optional.empty();
  private Optional<Serial> acknowledged = Optional.empty();
  private boolean refusesCatalogQueries;
  private String queryProblem = "";
  private String notifyProblem = "";
  private String announcementProblem = "";
  private long differsSinceNanos;
  private Serial awaited;

  ZoneCopy(Zone zone, long nowNanos) {
    this.zone = zone;
    this.awaited = zone.serial();
    this.differsSinceNanos = nowNanos;
  }

  Zone zone() {
    return zone;
  }

  Optional<Serial> serial() {
    return answer.map(AnsweredSoa::serial);
  }

  void changed(Zone next, long nowNanos) {
    boolean wasFine = state().isFine();
    zone = next;
    if (wasFine) {
      beginDelay(nowNanos);
    }
  }

  /// @param limit for the catalog zone, the highest serial that a node can have given it
  void answered(AnsweredSoa soa, Optional<Serial> limit, long nowNanos) {
    boolean wasFine = state().isFine();
    answer = Optional.of(soa);
    catalogLimit = limit;
    queryProblem = "";
    announcementProblem = "";
    refusesCatalogQueries = false;
    if (state() == State.CURRENT) {
      notifyProblem = "";
    }
    if (wasFine || (state() == State.BEHIND && !awaited.isAfter(soa.serial()))) {
      beginDelay(nowNanos);
    }
  }

  /// @param refusedCatalog whether the zone is the catalog, and the response was REFUSED
  void queryFailed(String reason, boolean refusedCatalog, long nowNanos) {
    beginDelayIfFine(nowNanos);
    queryProblem = reason;
    refusesCatalogQueries = refusedCatalog;
  }

  void notified(Serial serial) {
    acknowledged = Optional.of(serial);
    notifyProblem = "";
  }

  void notifyFailed(String reason, long nowNanos) {
    beginDelayIfFine(nowNanos);
    acknowledged = Optional.empty();
    notifyProblem = reason;
  }

  /// @param problem the error response to a NOTIFY that followed a failed query; empty if none came
  void announced(String problem) {
    announcementProblem = problem;
  }

  private void beginDelayIfFine(long nowNanos) {
    if (state().isFine()) {
      beginDelay(nowNanos);
    }
  }

  private void beginDelay(long nowNanos) {
    differsSinceNanos = nowNanos;
    awaited = zone.serial();
  }

  State state() {
    if (refusesCatalogQueries) {
      return acknowledged.equals(Optional.of(zone.serial())) ? State.NOTIFIED : State.UNKNOWN;
    }
    return answer.map(this::state).orElse(State.UNKNOWN);
  }

  private State state(AnsweredSoa soa) {
    Serial held = soa.serial();
    if (zone.serial().isAfter(held)) {
      return State.BEHIND;
    }
    if (!held.equals(zone.serial()) && catalogLimit.filter(it -> !held.isAfter(it)).isEmpty()) {
      return State.AHEAD;
    }
    if (zone.signing().isPresent()
        && !soa.signers().contains(zone.signing().get().zsk().active().dnskey().tag())) {
      return State.FOREIGN;
    }
    return queryProblem.isEmpty() ? State.CURRENT : State.UNKNOWN;
  }

  Duration delay(long nowNanos) {
    return state().isFine() ? Duration.ZERO : Duration.ofNanos(nowNanos - differsSinceNanos);
  }

  String problem() {
    if (state().isFine()) {
      return "";
    }
    if (!notifyProblem.isEmpty()) {
      return notifyProblem;
    }
    return queryProblem.isEmpty() || announcementProblem.isEmpty()
        ? queryProblem
        : queryProblem + ", and " + announcementProblem;
  }
}
