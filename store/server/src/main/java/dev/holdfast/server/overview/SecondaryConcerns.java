package dev.holdfast.server.overview;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Secondary;
import dev.holdfast.v1.SecondaryDifference;
import dev.holdfast.v1.Severity;
import java.time.Instant;
import java.util.Optional;

/// The concerns about secondaries, which the leader reports in its status.
final class SecondaryConcerns {
  private SecondaryConcerns() {}

  static void add(MemberReports members, Instant now, Concerns concerns) {
    members.byId().values().stream()
        .flatMap(Optional::stream)
        .flatMap(status -> status.getSecondaryDifferencesList().stream())
        .forEach(difference -> add(difference, now, concerns));
  }

  private static void add(SecondaryDifference difference, Instant now, Concerns concerns) {
    Secondary copy = difference.getLongest();
    long count = difference.getZoneCount();
    String zones = count == 1 ? "zone " + copy.getZone() : count + " zones";
    String title =
        switch (copy.getState()) {
          case SECONDARY_STATE_AHEAD -> "is ahead in";
          case SECONDARY_STATE_BEHIND -> "is behind in";
          case SECONDARY_STATE_FOREIGN -> "has another primary's copy of";
          default -> "does not answer for";
        };
    concerns
        .add(
            ConcernKind.CONCERN_KIND_SECONDARY,
            Severity.SEVERITY_WARNING,
            "Secondary %s %s %s".formatted(copy.getAddress(), title, zones))
        .setSince(TimeMessages.message(now.minus(TimeMessages.duration(copy.getBehind()))))
        .setCause(cause(copy))
        .setNextStep(nextStep(copy, count));
  }

  private static String cause(Secondary copy) {
    return "Zone %s has serial %s, and the secondary %s%s."
        .formatted(
            copy.getZone(),
            Integer.toUnsignedString(copy.getCurrentSerial()),
            copy.hasSerial()
                ? "last answered " + Integer.toUnsignedString(copy.getSerial())
                : "has told none",
            copy.getProblem().isEmpty() ? "" : ": " + copy.getProblem());
  }

  private static String nextStep(Secondary copy, long zones) {
    if (copy.getNextStep().isEmpty()) {
      return "See 'holdfast zone secondaries', and the secondary's log.";
    }
    return zones == 1
        ? copy.getNextStep()
        : "'holdfast zone secondaries' shows the command that repairs each zone.";
  }
}
