package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.SeededRandom;

/// How the processes of one run behave, drawn from its seed: for example, how hasty its planners
/// are.
public final class ProcessBehaviour {

  private final long thinkMicros;
  private final double retiring;
  private final double abandoning;
  private final boolean atomic;
  private final int sliceSize;
  private final int keepPlans;
  private final boolean guardsOnlyShare;

  public ProcessBehaviour(SeededRandom random) {
    this.thinkMicros = random.between(200_000, 4_000_000);
    this.retiring = random.happens(0.5) ? 0 : random.fraction() * 0.3;
    this.abandoning = random.happens(0.6) ? 0 : random.fraction() * 0.4;
    this.atomic = random.happens(0.3);
    this.sliceSize = 1 + random.below(4);
    this.keepPlans = 1 + random.below(3);
    this.guardsOnlyShare = random.happens(0.15);
  }

  /// The longest pause of a process between two actions.
  long thinkMicros() {
    return thinkMicros;
  }

  /// The probability that a plan retires an endpoint.
  double retiring() {
    return retiring;
  }

  /// The probability that a submitter leaves its plan open.
  double abandoning() {
    return abandoning;
  }

  /// Whether the operator always sets `max-endpoints-changed` without a budget, and no other guard.
  /// Among random guards, another one nearly always stops a plan before it has exceeded its share.
  boolean guardsOnlyShare() {
    return guardsOnlyShare;
  }

  boolean isAtomic() {
    return atomic;
  }

  int sliceSize() {
    return sliceSize;
  }

  int keepPlans() {
    return keepPlans;
  }
}
