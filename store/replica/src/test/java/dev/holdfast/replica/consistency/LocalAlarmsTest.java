package dev.holdfast.replica.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// An alarm is raised at its limit, and clears only at some distance from it.
class LocalAlarmsTest {

  private static final long MIB = 1 << 20;
  private static final MemoryUse FREE = new MemoryUse(10 * MIB, 100 * MIB);

  private static final MemoryUse FULL = new MemoryUse(76 * MIB, 100 * MIB);

  private final LocalAlarms alarms = new LocalAlarms("n1", 100 * MIB, 1000 * MIB);

  @Test
  void raisesNoAlarmWithinTheLimits() {
    alarms.update(100 * MIB, FREE, 1000 * MIB);

    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void theDiskAlarmClearsTenPercentAboveItsLimit() {
    alarms.update(99 * MIB, FREE, 0);
    assertThat(alarms.now())
        .containsExactly(new Alarm("n1", Alarm.Kind.DISK_SPACE, 100 * MIB, 99 * MIB));
    assertThat(alarms.now().getFirst())
        .hasToString(
            "free disk space of node n1 (free-space-alarm): the limit is 100 MiB at least, this is"
                + " 99 MiB; free some disk space");

    alarms.update(109 * MIB, FREE, 0);
    assertThat(alarms.now()).hasSize(1);

    alarms.update(110 * MIB, FREE, 0);
    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void theMemoryAlarmClearsAtSeventyPercent() {
    alarms.update(200 * MIB, FULL, 0);
    alarms.update(200 * MIB, FULL, 0);
    assertThat(alarms.now()).extracting(Alarm::kind).containsExactly(Alarm.Kind.MEMORY);

    alarms.update(200 * MIB, new MemoryUse(74 * MIB, 100 * MIB), 0);
    assertThat(alarms.now()).hasSize(1);

    alarms.update(200 * MIB, new MemoryUse(69 * MIB, 100 * MIB), 0);
    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void theQuotaAlarmClearsFivePercentBelowTheQuota() {
    alarms.update(200 * MIB, FREE, 1001 * MIB);
    assertThat(alarms.now()).extracting(Alarm::kind).containsExactly(Alarm.Kind.STATE_SIZE);

    alarms.update(200 * MIB, FREE, 960 * MIB);
    assertThat(alarms.now()).hasSize(1);

    alarms.update(200 * MIB, FREE, 950 * MIB);
    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void copiesThatDifferRaiseAnAlarm() {
    Alarm differs = new Alarm("n1", Alarm.Kind.STATE_DIFFERS, 7, 3);
    alarms.undecided(Optional.of(differs));
    assertThat(alarms.now()).containsExactly(differs);

    alarms.undecided(Optional.empty());
    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void aHeapFullOfGarbageIsNoAlarm() {
    assertThat(alarms.update(200 * MIB, FULL, 0)).as("asks for a collection").isTrue();
    assertThat(alarms.now()).isEmpty();

    assertThat(alarms.update(200 * MIB, FREE, 0)).isFalse();
    assertThat(alarms.now()).isEmpty();

    assertThat(alarms.update(200 * MIB, FULL, 0)).as("asks anew the next time").isTrue();
    assertThat(alarms.now()).isEmpty();
  }

  @Test
  void aMemoryAlarmCollectsGarbageEachTimeTheStoreShrinks() {
    assertThat(alarms.update(200 * MIB, FREE, 500 * MIB)).isFalse();
    assertThat(alarms.update(200 * MIB, FREE, 100 * MIB)).isFalse();
    assertThat(alarms.update(200 * MIB, FULL, 100 * MIB)).isTrue();
    assertThat(alarms.update(200 * MIB, FULL, 200 * MIB)).isFalse();
    assertThat(alarms.update(200 * MIB, FULL, 180 * MIB)).isTrue();
    assertThat(alarms.update(200 * MIB, FULL, 180 * MIB)).isFalse();
    assertThat(alarms.update(200 * MIB, FULL, 100 * MIB)).isTrue();
  }

  /// The heap holds more than the store. Without writes nothing else triggers a collection, so the
  /// alarm would never clear.
  @Test
  void aMemoryAlarmCollectsGarbageAtGrowingIntervals() {
    List<Integer> collected =
        IntStream.range(0, 5 * GcSchedule.FIRST)
            .filter(_ -> alarms.update(200 * MIB, FULL, 100 * MIB))
            .boxed()
            .toList();

    assertThat(collected)
        .containsExactly(0, GcSchedule.FIRST, 2 * GcSchedule.FIRST, 4 * GcSchedule.FIRST);
  }
}
