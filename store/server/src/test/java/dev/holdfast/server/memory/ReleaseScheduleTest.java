package dev.holdfast.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.memory.ReleaseSchedule.Usage;
import org.junit.jupiter.api.Test;

/// The heap is shrunk once after a load, and never during one. The counters are made up.
class ReleaseScheduleTest {

  private static final long SECOND = 1_000_000_000;
  private static final long MIB = 1 << 20;

  private Usage now = new Usage(-7 * SECOND, 0, 0, 400 * MIB);
  private final ReleaseSchedule schedule = new ReleaseSchedule(now);

  @Test
  void shrinksFiveSecondsAfterTheStartDespiteHeartbeatsAndScrapes() {
    assertThat(becomesDueAtRest(4, 400)).isFalse();
    assertThat(becomesDueAtRest(1, 400)).isTrue();
  }

  @Test
  void waitsForTheEndOfALoadThatGetsLittleOfABusyMachine() {
    assertThat(becomesDue(600, 0.1, 20, 400)).isFalse();
    assertThat(becomesDueAtRest(4, 400)).isFalse();
    assertThat(becomesDueAtRest(1, 400)).isTrue();
  }

  @Test
  void waitsForTheEndOfALoadThatAllocatesNothing() {
    assertThat(becomesDue(600, 0.5, 0, 400)).isFalse();
  }

  @Test
  void doesNotShrinkAgainUnlessTheHeapHasGrown() {
    shrinkTo(200);

    assertThat(becomesDueAtRest(86_400, 200)).isFalse();
    becomesDue(10, 1, 300, 250);
    assertThat(becomesDueAtRest(600, 250)).isFalse();
    assertThat(becomesDueAtRest(1, 252)).isTrue();
  }

  @Test
  void ignoresASmallGrowthOfASmallHeap() {
    shrinkTo(40);

    assertThat(becomesDueAtRest(600, 72)).isFalse();
    assertThat(becomesDueAtRest(1, 74)).isTrue();
  }

  @Test
  void pausesFiftyTimesAsLongAsShrinkingTook() {
    shrinkTo(200);

    assertThat(becomesDueAtRest(49, 400)).isFalse();
    assertThat(becomesDueAtRest(1, 400)).isTrue();
  }

  @Test
  void repeatsAnInterruptedAttemptAfterThePause() {
    becomesDueAtRest(5, 400);
    schedule.interrupted(nextSecond(1, 50, 300));

    assertThat(schedule.isResting()).isFalse();
    assertThat(becomesDueAtRest(49, 300)).isFalse();
    assertThat(becomesDueAtRest(1, 300)).isTrue();
  }

  private void shrinkTo(long heapMib) {
    assertThat(becomesDueAtRest(5, 400)).isTrue();
    schedule.shrunk(nextSecond(1, 0, heapMib));
  }

  private boolean becomesDueAtRest(int seconds, long heapMib) {
    return becomesDue(seconds, 0.05, 2, heapMib);
  }

  private boolean becomesDue(int seconds, double processors, long allocatedMib, long heapMib) {
    boolean wasDue = false;
    for (int second = 0; second < seconds; second++) {
      schedule.add(nextSecond(processors, allocatedMib, heapMib));
      wasDue |= schedule.isShrinkingDue();
    }
    return wasDue;
  }

  private Usage nextSecond(double processors, long allocatedMib, long heapMib) {
    now =
        new Usage(
            now.nanos() + SECOND,
            now.cpuNanos() + (long) (processors * SECOND),
            now.allocatedBytes() + allocatedMib * MIB,
            heapMib * MIB);
    return now;
  }
}
