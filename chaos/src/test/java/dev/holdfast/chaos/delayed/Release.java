package dev.holdfast.chaos.delayed;

import java.util.List;
import java.util.Locale;

/// The event after which a held enactor is released.
enum Release {
  AFTER_1_NEWER_PLAN(false, (fixture, _) -> fixture.newer(1)),
  AFTER_10_NEWER_PLANS(false, (fixture, _) -> fixture.newer(10)),
  AFTER_100_NEWER_PLANS(true, (fixture, _) -> fixture.newer(100)),
  AFTER_CLEAN_UP_OF_ITS_PLAN(true, DelayedEnactorCluster::cleanUp),
  AFTER_A_LEADER_CHANGE(true, (fixture, _) -> fixture.killLeader()),
  AFTER_ITS_OWN_CRASH_AND_RESTART(
      false,
      (fixture, late) -> {
        late.getFirst().startAgain();
        fixture.newer(1);
      }),
  BESIDE_A_SECOND_ONE_HELD_ELSEWHERE(
      false,
      (fixture, late) -> {
        fixture.holdElsewhere(late.getFirst());
        fixture.newer(1);
      }),
  AFTER_A_RESTORE_FROM_BACKUP(true, (fixture, _) -> fixture.restore()) {
    @Override
    void before(DelayedEnactorCluster fixture) throws Exception {
      fixture.backUp();
    }
  };

  /// Carries out the event, given the held enactors.
  private interface Event {
    void happen(DelayedEnactorCluster fixture, List<HeldEnactor> late) throws Exception;
  }

  private final boolean slow;
  private final Event event;

  Release(boolean slow, Event event) {
    this.slow = slow;
    this.event = event;
  }

  /// Whether it takes long, so that all enactors of a mode are held for it together.
  boolean isSlow() {
    return slow;
  }

  /// Preparation before any enactor is held.
  void before(DelayedEnactorCluster fixture) throws Exception {}

  void happen(DelayedEnactorCluster fixture, List<HeldEnactor> late) throws Exception {
    event.happen(fixture, late);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
