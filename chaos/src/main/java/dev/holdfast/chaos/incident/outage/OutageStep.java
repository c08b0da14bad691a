package dev.holdfast.chaos.incident.outage;

import java.util.List;

/// A step of an enactor of the old protocol, reported to its [Hook] before it continues.
public sealed interface OutageStep {

  /// The generation of its plan.
  long generation();

  /// Receives every step on the enactor's own thread. The enactor continues when this returns.
  @FunctionalInterface
  interface Hook {
    void reached(OutageStep step) throws InterruptedException;
  }

  /// The plan was found newer than what is live. This is not checked again.
  record Checked(long generation) implements OutageStep {}

  /// Before the first attempt to lock an endpoint.
  record Writing(long generation, String endpoint) implements OutageStep {}

  /// The result of one attempt to install the plan at an endpoint; more may follow.
  record Attempted(long generation, String endpoint, OutageAttempt result) implements OutageStep {}

  /// The result of the last attempt at an endpoint.
  record Settled(long generation, String endpoint, OutageAttempt last) implements OutageStep {}

  /// Cleanup has chosen the plans to delete, and deletes them next.
  record CleaningUp(long generation, List<Long> old) implements OutageStep {}

  /// Cleanup has deleted these plans.
  record CleanedUp(long generation, List<Long> old) implements OutageStep {}

  /// The enactor has finished the plan: applied, given up in part, or not newer when it was
  /// checked.
  record Done(long generation) implements OutageStep {}
}
