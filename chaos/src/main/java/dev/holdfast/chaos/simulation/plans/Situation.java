package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.engine.Counted;

/// What a series of runs must contain.
public enum Situation implements Counted {
  ATOMIC_PLAN_LIVE("atomic plans that went live"),
  PART_REFUSED("refused parts of atomic plans"),
  ATOMIC_PLAN_OVERTAKEN("atomic plans that a newer write has overtaken"),
  IMPORT_NOT_ENACTED("refused enactments of an import's plan"),
  LARGER_THAN_STAGE("enactments that a stage has refused"),
  WAIT_FOR_PARENT("waits of a new name for its parent"),
  WAIT_FOR_HELD_NAME("waits of a new name for a held name beside or below it"),
  EARLIER_ENACTOR("passes of an enactor of release 0.4.0"),
  FOLLOWERS_COMPARED("commands after which the followers were compared with new ones"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too");

  private final String words;

  Situation(String words) {
    this.words = words;
  }

  @Override
  public String words() {
    return words;
  }
}
