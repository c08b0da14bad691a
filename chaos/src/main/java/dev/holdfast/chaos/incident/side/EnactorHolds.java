package dev.holdfast.chaos.incident.side;

import dev.holdfast.chaos.hold.Gate;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// Pauses the enactors of one side as the schedule requires. It is used in the same way on both
/// sides, and is the only interference with either.
final class EnactorHolds {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Gate late = new Gate();
  private final Gate others = new Gate();
  private final Gate cleanUp = new Gate();
  private volatile long heldPlan;
  private volatile long cleaningPlan;

  /// Pauses A before it writes this plan, and the others until A has arrived there.
  void holdLate(long generation) {
    late.shut();
    others.shut();
    heldPlan = generation;
  }

  void awaitLate() throws InterruptedException, TimeoutException {
    late.awaitArrival("enactor A", TIMEOUT);
    others.open();
  }

  long heldPlan() {
    return heldPlan;
  }

  void letLateGo() {
    late.open();
  }

  /// Pauses every enactor that has applied this plan, before it cleans up.
  void holdCleanUp(long generation) {
    cleanUp.shut();
    cleaningPlan = generation;
  }

  void letCleanUpGo() {
    cleanUp.open();
  }

  /// Called by an enactor that has checked its plan and writes it next.
  void beforeWrite(Actor enactor, long generation) throws InterruptedException {
    if (generation == heldPlan) {
      (enactor == Actor.A ? late : others).pass();
    }
  }

  /// Called by an enactor that has applied a plan and cleans up next. A does so too with its late
  /// plan, but must not do the others' cleanup for them.
  void beforeCleanUp(Actor enactor, long generation) throws InterruptedException {
    if (generation == cleaningPlan || (enactor == Actor.A && generation == heldPlan)) {
      cleanUp.pass();
    }
  }

  void letAllGo() {
    late.open();
    others.open();
    cleanUp.open();
  }
}
