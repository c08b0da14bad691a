package dev.holdfast.replica.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.ReplicaConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Goal: the replay at a restart is bounded, and a node whose snapshots take long does not write
/// them all the time.
class SnapshotScheduleTest {

  private static final Duration JUST_SHORT = SnapshotSchedule.APPLYING.minusNanos(1);

  private static SnapshotSchedule after(int place, Duration applying) {
    SnapshotSchedule due = new SnapshotSchedule(ReplicaConfig.Retention.DEFAULT, place, 3);
    due.applied(1, 100, applying.toNanos());
    return due;
  }

  @Test
  void oneSlowRequestIsEnough() {
    assertThat(after(0, JUST_SHORT).take(Duration.ZERO)).isFalse();
    assertThat(after(0, SnapshotSchedule.APPLYING).take(Duration.ZERO)).isTrue();
  }

  @Test
  void shortTimesAddUp() {
    SnapshotSchedule due = after(0, JUST_SHORT);
    due.applied(1, 100, 1);

    assertThat(due.take(Duration.ZERO)).isTrue();
  }

  @Test
  void countingRestartsWithEachSnapshot() {
    SnapshotSchedule due = after(0, SnapshotSchedule.APPLYING);
    assertThat(due.take(Duration.ZERO)).isTrue();
    due.applied(1, 100, JUST_SHORT.toNanos());

    assertThat(due.take(Duration.ZERO)).isFalse();
  }

  @Test
  void aSlowSnapshotWaitsForTwiceItsDuration() {
    Duration took = SnapshotSchedule.APPLYING;

    assertThat(after(0, took.multipliedBy(2).minusNanos(1)).take(took)).isFalse();
    assertThat(after(0, took.multipliedBy(2)).take(took)).isTrue();
  }

  @Test
  void nodesTakeSnapshotsAtDifferentTimes() {
    assertThat(after(2, SnapshotSchedule.APPLYING.dividedBy(2)).take(Duration.ZERO)).isTrue();
    assertThat(after(1, SnapshotSchedule.APPLYING.dividedBy(2)).take(Duration.ZERO)).isFalse();
  }

  @Test
  void aQuarterIsEnoughInAnIdleStore() {
    SnapshotSchedule due = after(0, SnapshotSchedule.APPLYING.dividedBy(4));

    assertThat(due.take(Duration.ZERO)).isFalse();
    assertThat(due.take(Duration.ZERO)).isTrue();
    assertThat(due.take(Duration.ZERO)).isFalse();
  }

  @Test
  void lessThanAQuarterIsNotEnough() {
    SnapshotSchedule due = after(2, SnapshotSchedule.APPLYING.dividedBy(4).minusNanos(1));

    assertThat(due.take(Duration.ZERO)).isFalse();
    assertThat(due.take(Duration.ZERO)).isFalse();
  }

  @Test
  void aStoreWithNewWritesIsNotIdle() {
    SnapshotSchedule due = after(0, SnapshotSchedule.APPLYING.dividedBy(2));

    assertThat(due.take(Duration.ZERO)).isFalse();
    due.applied(1, 100, 1);
    assertThat(due.take(Duration.ZERO)).isFalse();
  }

  @Test
  void aCostlySnapshotIsDueByTheNumberOfRequestsOnlyInAnIdleStore() {
    Duration costly = SnapshotSchedule.COSTLY.plusNanos(1);
    assertThat(afterManyRequests().take(SnapshotSchedule.COSTLY)).isTrue();

    SnapshotSchedule due = afterManyRequests();
    assertThat(due.take(costly)).isFalse();
    assertThat(due.take(costly)).isTrue();
  }

  @Test
  void aNumberOfRequestsBelowTheDefaultCountsAlsoForACostlySnapshot() {
    Duration costly = SnapshotSchedule.COSTLY.plusNanos(1);
    var lowered = new ReplicaConfig.Retention(200, Long.MAX_VALUE, 3, 0, 1 << 20, 0);
    SnapshotSchedule due = new SnapshotSchedule(lowered, 0, 3);

    due.applied(199, 100, 1);
    assertThat(due.take(costly)).isFalse();
    due.applied(1, 100, 1);
    assertThat(due.take(costly)).isTrue();
  }

  private static SnapshotSchedule afterManyRequests() {
    SnapshotSchedule due = after(0, Duration.ZERO);
    due.applied((int) ReplicaConfig.Retention.DEFAULT.snapshotChanges(), 100, 1);
    return due;
  }
}
