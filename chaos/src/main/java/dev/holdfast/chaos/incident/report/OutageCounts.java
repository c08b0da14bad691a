package dev.holdfast.chaos.incident.report;

import dev.holdfast.chaos.answer.Tally;

/// Counts of the old protocol's side.
///
/// @param tally of the stand-in's DNS answers
/// @param lateWrites writes that A attempted with plans it had been paused with
/// @param lateWritesTaken of those, accepted
/// @param recoveryPlans newer plans proposed at the end
/// @param recoveryAttempts of all enactors to write them at the regional endpoint
/// @param recoveryRejected of those, rejected
/// @param wedged whether the endpoint answered without an address and every attempt was rejected
/// @param providerEmptyAnswers answers without an address of the DNS server beside the stand-in, if
///   there is one
public record OutageCounts(
    Tally tally,
    long lateWrites,
    long lateWritesTaken,
    long recoveryPlans,
    long recoveryAttempts,
    long recoveryRejected,
    boolean wedged,
    long providerEmptyAnswers) {}
