package dev.holdfast.chaos.incident.report;

import dev.holdfast.chaos.answer.Tally;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The result of the replay.
///
/// @param target counts of the external DNS server, if there was one
/// @param answersRequired from every node, for the result to count
public record IncidentReport(
    HoldfastCounts holdfast,
    OutageCounts outage,
    Optional<TargetCounts> target,
    long answersRequired,
    Duration took) {

  /// Whether Holdfast kept answering and the old protocol failed, each shown by enough answers.
  public boolean passed() {
    return criteria().stream().allMatch(Criterion::passed);
  }

  public List<Criterion> criteria() {
    return Criteria.criteria(this);
  }

  public String json() {
    return String.format(
        Locale.ROOT,
        "{\"passed\": %b, \"tookMillis\": %d, \"answersRequiredPerNode\": %d, \"holdfast\": {%s,"
            + " \"lateWrites\": %d, \"lateWritesTaken\": %d, \"staleRefused\": %d,"
            + " \"cleanedRefused\": %d, \"heldPlansCleaned\": %d, \"liveGeneration\": %d,"
            + " \"newestGeneration\": %d}, \"legacy\": {%s, \"lateWrites\": %d,"
            + " \"lateWritesTaken\": %d, \"wedged\": %b, \"recoveryPlans\": %d,"
            + " \"recoveryAttempts\": %d, \"recoveryRejected\": %d}%s}",
        passed(),
        took.toMillis(),
        answersRequired,
        json(holdfast.tally()),
        holdfast.lateWrites(),
        holdfast.lateWritesTaken(),
        holdfast.staleRefused(),
        holdfast.cleanedRefused(),
        holdfast.heldPlansCleaned(),
        holdfast.liveGeneration(),
        holdfast.newestGeneration(),
        json(outage.tally()),
        outage.lateWrites(),
        outage.lateWritesTaken(),
        outage.wedged(),
        outage.recoveryPlans(),
        outage.recoveryAttempts(),
        outage.recoveryRejected(),
        target.map(this::json).orElse(""));
  }

  private String json(TargetCounts target) {
    return String.format(
        Locale.ROOT,
        ", \"target\": {\"lateUpdates\": %d, \"lateUpdatesRefused\": %d,"
            + " \"liveGeneration\": %d, \"newestGeneration\": %d, \"legacyEmptyAnswers\": %d}",
        target.lateUpdates(),
        target.refused(),
        target.liveGeneration(),
        target.newestGeneration(),
        outage.providerEmptyAnswers());
  }

  private static String json(Tally tally) {
    return String.format(
        Locale.ROOT,
        "\"answers\": %d, \"emptyAnswers\": %d, \"backwardAnswers\": %d, "
            + "\"unexpectedAnswers\": %d, \"timeouts\": %d",
        tally.answers(),
        tally.emptyAnswers(),
        tally.backwardAnswers(),
        tally.unexpectedAnswers(),
        tally.timeouts());
  }
}
