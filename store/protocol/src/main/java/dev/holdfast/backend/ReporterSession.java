package dev.holdfast.backend;

import dev.holdfast.collection.SortedTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A planner that has votes, or has had some. It measures the silence of other planners by its own
/// reports, so time in which nobody reports costs no vote.
///
/// @param heardAt when the store received its last report
/// @param silences how long it had then been reporting without each of the other planners
/// @param unconfirmedFor how long it has been reporting with votes for which its report may have no
///   result; absent if it has no such votes
/// @param liveness whether operators should miss it; no verdict depends on this
public record ReporterSession(
    Instant heardAt, List<Silence> silences, Optional<Duration> unconfirmedFor, Liveness liveness) {

  /// How long a planner keeps a vote that it does not renew.
  public static final Duration SESSION_TIMEOUT = PlannerReport.VALID_FOR;

  /// Planners report every 15 seconds. In the rest of a longer gap, the store may have had no
  /// leader.
  private static final Duration MAX_GAP = Duration.ofSeconds(20);

  /// @param length at most [#SESSION_TIMEOUT]
  public record Silence(String planner, Duration length) {}

  /// @param firstReportAt when the store received its first report
  /// @param lostCheck one of the checks on which it has lost its vote after its last report
  /// @param isDismissed whether it was replaced or forgotten after its last report
  public record Liveness(Instant firstReportAt, Optional<String> lostCheck, boolean isDismissed) {
    static Liveness since(Instant firstReportAt) {
      return new Liveness(firstReportAt, Optional.empty(), false);
    }
  }

  public ReporterSession {
    silences = List.copyOf(silences);
  }

  public static ReporterSession first(Instant now) {
    return new ReporterSession(now, List.of(), Optional.empty(), Liveness.since(now));
  }

  /// This session after one more report.
  public ReporterSession renewed(Instant now, SortedTable<String, ReporterSession> others) {
    Duration gap = Duration.between(heardAt, now);
    Duration counted = isSilent(now) ? Duration.ZERO : atMost(MAX_GAP, gap);
    List<Silence> next = new ArrayList<>();
    others.forEach((planner, other) -> {
      if (!other.heardAt.isAfter(heardAt)) {
        Duration before = other.heardAt.equals(heardAt) ? Duration.ZERO : silenceOf(planner);
        next.add(new Silence(planner, atMost(SESSION_TIMEOUT, before.plus(counted))));
      }
    });
    return new ReporterSession(
        now,
        next,
        unconfirmedFor.map(it -> atMost(SESSION_TIMEOUT, it.plus(counted))),
        Liveness.since(liveness.firstReportAt));
  }

  private static Duration atMost(Duration most, Duration time) {
    return time.compareTo(most) < 0 ? time : most;
  }

  private Duration silenceOf(String planner) {
    return silences.stream()
        .filter(it -> it.planner().equals(planner))
        .map(Silence::length)
        .findFirst()
        .orElse(Duration.ZERO);
  }

  /// The planners that lose their votes wherever this one votes.
  public List<String> expiredPeers() {
    return silences.stream()
        .filter(it -> it.length().equals(SESSION_TIMEOUT))
        .map(Silence::planner)
        .toList();
  }

  public boolean isSilent(Instant now) {
    return !now.isBefore(heardAt.plus(SESSION_TIMEOUT));
  }

  public ReporterSession withUnconfirmedFor(Optional<Duration> time) {
    return new ReporterSession(heardAt, silences, time, liveness);
  }

  /// Whether it has lost votes by its silence, and has not returned, been replaced or been
  /// forgotten.
  public boolean isLost() {
    return liveness.lostCheck.isPresent() && !liveness.isDismissed;
  }

  public ReporterSession lost(String check) {
    return with(new Liveness(liveness.firstReportAt, Optional.of(check), liveness.isDismissed));
  }

  public ReporterSession dismissed() {
    return with(new Liveness(liveness.firstReportAt, Optional.empty(), true));
  }

  private ReporterSession with(Liveness next) {
    return new ReporterSession(heardAt, silences, unconfirmedFor, next);
  }
}
