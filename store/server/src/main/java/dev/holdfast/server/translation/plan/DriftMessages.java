package dev.holdfast.server.translation.plan;

import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.PlannerState;
import java.time.Instant;
import java.util.stream.Stream;

/// The reports of planners as messages.
public final class DriftMessages {
  /// The next step for a clone that has not moved to a fetched commit.
  public static final String NOT_MOVED =
      "Run 'git status' and 'git pull --ff-only' in its clone to see what stops the pull.";

  private DriftMessages() {}

  /// @param zones those of its zones to list by name
  public static PlannerState.Builder planner(
      String key, PlannerStatus status, Stream<DomainName> zones, Instant now) {
    Reporter reporter = Reporter.of(key);
    PlannerState.Builder message = PlannerState.newBuilder();
    status.summary().gitClone().map(PlannerMessages::message).ifPresent(message::setGitClone);
    return message
        .setPlanner(reporter.planner())
        .setCaller(reporter.caller())
        .setReportedAt(TimeMessages.message(status.reportedAt()))
        .setSilent(status.isSilent(now))
        .setTrouble(status.summary().trouble())
        .setUnlistedCount(status.summary().unlisted())
        .setMissedCount(status.summary().missed())
        .setZoneCount(status.zones().size())
        .addAllZones(zones.map(DomainName::toString).toList());
  }
}
