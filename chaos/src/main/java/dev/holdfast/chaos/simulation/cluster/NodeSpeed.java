package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.engine.SeededRandom;

/// The speed of one node's disk and of its apply thread.
public final class NodeSpeed {

  private final SeededRandom random;
  private final long syncMostMicros;
  private long slowDiskMicros;
  private long slowApplyMicros;

  NodeSpeed(SeededRandom random, long syncMostMicros) {
    this.random = random;
    this.syncMostMicros = syncMostMicros;
  }

  public void slowDisk(long micros) {
    slowDiskMicros = micros;
  }

  public void slowApply(long micros) {
    slowApplyMicros = micros;
  }

  void heal() {
    slowDiskMicros = 0;
    slowApplyMicros = 0;
  }

  long syncMicros() {
    return random.skewed(300, syncMostMicros) + random.skewed(0, slowDiskMicros);
  }

  long applyMicros() {
    return 50 + random.skewed(0, slowApplyMicros);
  }
}
