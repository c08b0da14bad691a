package dev.holdfast.chaos.incident.report;

import dev.holdfast.chaos.answer.Tally;
import java.util.ArrayList;
import java.util.List;

/// The conditions that the replay must meet, each reported on its own.
final class Criteria {

  private Criteria() {}

  static List<Criterion> criteria(IncidentReport report) {
    HoldfastCounts holdfast = report.holdfast();
    OutageCounts outage = report.outage();
    List<Criterion> criteria = new ArrayList<>(sides(report, holdfast, outage));
    report.target().ifPresent(target -> criteria.addAll(provider(target, outage)));
    return criteria;
  }

  private static List<Criterion> provider(TargetCounts target, OutageCounts outage) {
    return List.of(
        new Criterion(
            target.lateUpdates() > 0 && target.refused() == target.lateUpdates(),
            "The external DNS server refused %d of %d late updates"
                .formatted(target.refused(), target.lateUpdates())),
        new Criterion(
            target.liveGeneration() == target.newestGeneration(),
            "The external DNS server has plan %d, and plan %d is the newest"
                .formatted(target.liveGeneration(), target.newestGeneration())),
        new Criterion(
            outage.providerEmptyAnswers() > 0,
            "The external DNS server of the old protocol answered without an address %d times"
                .formatted(outage.providerEmptyAnswers())));
  }

  private static List<Criterion> sides(
      IncidentReport report, HoldfastCounts holdfast, OutageCounts outage) {
    return List.of(
        enough("Holdfast", holdfast.tally(), report.answersRequired()),
        none(
            "Holdfast answered without an address",
            holdfast.tally().emptyAnswers(),
            holdfast.tally()),
        none(
            "Holdfast answered with an older plan than before",
            holdfast.tally().backwardAnswers(),
            holdfast.tally()),
        none(
            "Holdfast gave an otherwise unexpected answer",
            holdfast.tally().unexpectedAnswers(),
            holdfast.tally()),
        allRefused(holdfast),
        cleanedUp(holdfast, report.target().isPresent()),
        new Criterion(
            holdfast.liveGeneration() == holdfast.newestGeneration(),
            "Plan %d is live, and plan %d is the newest"
                .formatted(holdfast.liveGeneration(), holdfast.newestGeneration())),
        enough("The old protocol", outage.tally(), report.answersRequired()),
        new Criterion(
            outage.tally().emptyAnswers() > 0,
            "The old protocol answered without an address %d times"
                .formatted(outage.tally().emptyAnswers())),
        new Criterion(
            outage.wedged(),
            "The old protocol %s: of %d attempts to write %d newer plans, %d were rejected"
                .formatted(
                    outage.wedged() ? "could not recover" : "was not stuck",
                    outage.recoveryAttempts(),
                    outage.recoveryPlans(),
                    outage.recoveryRejected())));
  }

  /// Cleanup keeps plans that are claimed for an external DNS server.
  private static Criterion cleanedUp(HoldfastCounts holdfast, boolean claimed) {
    return new Criterion(
        holdfast.heldPlansCleaned() == (claimed ? 0 : holdfast.lateWrites()),
        "Cleanup deleted %d of the %d plans that were written late%s"
            .formatted(
                holdfast.heldPlansCleaned(),
                holdfast.lateWrites(),
                claimed ? "; they were claimed for the external DNS server" : ""));
  }

  private static Criterion enough(String who, Tally tally, long required) {
    return new Criterion(
        tally.fewestOfANode() >= required,
        "%s gave %d answers, and each node gave at least %d (%d are required)"
            .formatted(who, tally.answers(), tally.fewestOfANode(), required));
  }

  private static Criterion none(String what, long count, Tally tally) {
    return new Criterion(
        count == 0, "%s %d times in %d answers".formatted(what, count, tally.answers()));
  }

  private static Criterion allRefused(HoldfastCounts holdfast) {
    long refused = holdfast.staleRefused() + holdfast.cleanedRefused();
    return new Criterion(
        holdfast.staleRefused() > 0 && refused == holdfast.lateWrites(),
        "Holdfast refused %d of %d late writes: %d as stale, %d because cleanup had deleted the plan"
            .formatted(
                refused,
                holdfast.lateWrites(),
                holdfast.staleRefused(),
                holdfast.cleanedRefused()));
  }
}
