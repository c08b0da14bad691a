package dev.holdfast.chaos.incident.side;

import dev.holdfast.chaos.incident.outage.OutageAttempt;
import dev.holdfast.chaos.incident.outage.OutageStep;
import dev.holdfast.chaos.incident.report.Recovery;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The attempts of the old protocol's enactors at the regional endpoint, from their step log.
record OutageAttempts(StepLog<OutageStep> stepLog) {

  /// Waits until A, released, has written the plan it had been paused with, and returns the result.
  OutageAttempt awaitLate(long plan) throws InterruptedException, TimeoutException {
    return stepLog
        .await(
            "enactor A to have tried to write plan " + plan,
            OutageStep.Settled.class,
            (enactor, step) -> enactor == Actor.A && isAtRegion(step, List.of(plan)))
        .last();
  }

  /// The result of each of these plans, when A wrote it.
  List<OutageAttempt> late(Collection<Long> plans) {
    return stepLog
        .steps(Actor.A, OutageStep.Settled.class)
        .filter(step -> isAtRegion(step, plans))
        .map(OutageStep.Settled::last)
        .toList();
  }

  /// All attempts of all enactors with these plans.
  List<OutageAttempt> with(Collection<Long> plans) {
    return Stream.of(Actor.values()).flatMap(enactor -> by(enactor, plans)).toList();
  }

  private Stream<OutageAttempt> by(Actor enactor, Collection<Long> plans) {
    return stepLog
        .steps(enactor, OutageStep.Attempted.class)
        .filter(
            step -> plans.contains(step.generation()) && step.endpoint().equals(Region.ENDPOINT))
        .map(OutageStep.Attempted::result);
  }

  /// The result of the attempts to repair the endpoint with these plans.
  Recovery recovery(Collection<Long> plans) {
    List<OutageAttempt> attempts = with(plans);
    return new Recovery(
        plans.size(),
        attempts.size(),
        attempts.stream().filter(OutageAttempt.Rejected.class::isInstance).count(),
        attempts.stream().filter(OutageAttempt.Installed.class::isInstance).count(),
        Stream.of(Actor.values()).filter(enactor -> isRejected(enactor, plans)).count());
  }

  private boolean isRejected(Actor enactor, Collection<Long> plans) {
    return by(enactor, plans).anyMatch(OutageAttempt.Rejected.class::isInstance);
  }

  private static boolean isAtRegion(OutageStep.Settled step, Collection<Long> plans) {
    return plans.contains(step.generation()) && step.endpoint().equals(Region.ENDPOINT);
  }
}
