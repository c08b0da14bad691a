package dev.holdfast.replica.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Goal: stamps run no further ahead of the members' clocks than the tolerance, never stand still,
/// and follow elapsed time after a clock was ahead.
class StoreClockTest {

  private static final Instant TRUE_TIME = Instant.parse("2026-03-01T12:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration TOLERANCE = StoreClock.TOLERANCE;

  private Instant trueTime = TRUE_TIME;
  private Duration ownOffset = Duration.ZERO;
  private Set<String> voters = new TreeSet<>(List.of("a", "b", "c"));
  private final AtomicInteger asked = new AtomicInteger();

  private final MemberClocks members = new MemberClocks("a", this::own, this::nanos, () -> voters);
  private final StoreClock clock =
      new StoreClock(this::own, this::nanos, members, Duration.ofMillis(1));

  private Instant own() {
    return trueTime.plus(ownOffset);
  }

  private long nanos() {
    return Duration.between(TRUE_TIME, trueTime).toNanos();
  }

  private void pass(Duration time) {
    trueTime = trueTime.plus(time);
  }

  private void reportClock(String member, Duration offset) {
    reportClock(member, offset, Duration.ZERO);
  }

  private void reportClock(String member, Duration offset, Duration jump) {
    members.read(member, Optional.of(new WallTime(trueTime.plus(offset), jump)), nanos(), nanos());
  }

  /// The clock has been wrong from the start of the node, so there was no jump to notice.
  private void startWith(Duration offset) {
    ownOffset = offset;
    members.accept(members.own());
  }

  /// Stamps an entry and applies it, as a leader does.
  private Instant stamp() {
    Instant stamp = clock.stamp(asked::incrementAndGet);
    clock.reached(stamp);
    return stamp;
  }

  @Test
  void stampsEqualTheWallClockWhileItIsRight() {
    reportClock("b", Duration.ofMillis(3));
    reportClock("c", Duration.ofMillis(-3));
    assertThat(stamp()).isEqualTo(trueTime);
    pass(Duration.ofSeconds(7));
    assertThat(stamp()).isEqualTo(trueTime);
    assertThat(clock.warning()).isEmpty();
    assertThat(asked).hasValue(0);
  }

  @Test
  void aClockAheadIsHeldAtTheTolerance() {
    startWith(DAY);
    reportClock("b", Duration.ZERO);
    reportClock("c", Duration.ZERO);
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
    assertThat(clock.isOff()).isTrue();
    assertThat(clock.offset()).contains(DAY);
    assertThat(clock.rightMembers()).containsExactly("b", "c");
    assertThat(clock.warning().orElseThrow()).contains("86400 s ahead of");
  }

  @Test
  void aClockBehindIsHeldAtTheTolerance() {
    ownOffset = DAY.negated();
    reportClock("b", Duration.ZERO);
    reportClock("c", Duration.ZERO);
    assertThat(stamp()).isEqualTo(trueTime.minus(TOLERANCE));
    assertThat(clock.warning().orElseThrow()).contains("86400 s behind");
  }

  @Test
  void aClockThatJumpsIsHeldAtOnce() {
    reportClock("b", Duration.ZERO);
    reportClock("c", Duration.ZERO);
    stamp();
    ownOffset = DAY;
    pass(Duration.ofMillis(500));
    assertThat(stamp()).isEqualTo(trueTime);

    ownOffset = DAY.negated();
    Instant before = stamp();
    pass(Duration.ofSeconds(10));
    assertThat(stamp()).isEqualTo(before.plusSeconds(9));
  }

  @Test
  void oneWrongClockAmongThreeIsIgnored() {
    reportClock("b", DAY);
    reportClock("c", Duration.ZERO);
    assertThat(stamp()).isEqualTo(trueTime);
    assertThat(clock.rightMembers()).containsExactly("c");
  }

  @Test
  void theEarlierOfTwoClocksCounts() {
    startWith(DAY);
    reportClock("b", Duration.ZERO);
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));

    ownOffset = Duration.ZERO;
    reportClock("b", DAY);
    assertThat(clock.timeOfDay()).isEqualTo(trueTime);
    assertThat(clock.isOff()).isFalse();
  }

  /// A clock was a day ahead. A grant of 2 s still ends after little more than 2 s.
  @Test
  void timeAdvancesFromALaterStamp() {
    voters = Set.of("a");
    Instant ahead = trueTime.plus(DAY);
    clock.reached(ahead);
    pass(Duration.ofSeconds(10));
    Instant granted = stamp();
    assertThat(granted).isEqualTo(ahead.plusSeconds(9));

    pass(Duration.ofMillis(2_000));
    assertThat(stamp()).isBefore(granted.plusSeconds(2));
    pass(Duration.ofMillis(300));
    assertThat(stamp()).isAfter(granted.plusSeconds(2));
    assertThat(clock.warning().orElseThrow()).contains("the store's time is 863");
  }

  @Test
  void storeTimeReturnsToTheTimeOfDay() {
    voters = Set.of("a");
    clock.reached(trueTime.plusSeconds(60));
    pass(Duration.ofSeconds(599));
    assertThat(clock.now()).isAfter(trueTime);
    pass(Duration.ofSeconds(2));
    assertThat(clock.now()).isEqualTo(trueTime);
    assertThat(clock.storeAhead()).isZero();
  }

  @Test
  void aLeaderWithoutContactDoesNotRunAhead() {
    clock.reached(trueTime);
    startWith(DAY);
    assertThat(clock.stamp(asked::incrementAndGet)).isEqualTo(trueTime.plus(TOLERANCE));
    assertThat(asked).hasPositiveValue();
    asked.set(0);
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
    assertThat(asked).as("one stamp waits, not each").hasValue(0);

    reportClock("b", Duration.ZERO);
    reportClock("c", Duration.ZERO);
    pass(TOLERANCE);
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
  }

  @Test
  void repeatedLossesOfContactDoNotAddUp() {
    startWith(DAY);
    for (int loss = 0; loss < 3; loss++) {
      reportClock("b", Duration.ZERO);
      stamp();
      pass(Duration.ofMinutes(2));

      assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE.multipliedBy(2)));
    }
  }

  @Test
  void aLeaderThatLosesContactFollowsElapsedTime() {
    reportClock("b", Duration.ZERO);
    reportClock("c", Duration.ZERO);
    stamp();
    pass(Duration.ofHours(1));
    startWith(DAY);
    assertThat(members.haveMajority()).isFalse();
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
    assertThat(asked).hasValue(0);
  }

  @Test
  void aNewStoreBeginsWithTheTimeOfDay() {
    assertThat(stamp()).isEqualTo(trueTime);
  }

  @Test
  void aLeaderWaitsForTheMembersItHasAsked() {
    clock.reached(trueTime);
    pass(DAY);
    Instant stamp =
        new StoreClock(this::own, this::nanos, members, Duration.ofMinutes(1))
            .stamp(() -> reportClock("b", Duration.ZERO));
    assertThat(stamp).isEqualTo(trueTime);
  }

  /// A cluster that is being upgraded: the others answer without a clock.
  @Test
  void usesItsOwnClockIfOthersSendNone() {
    clock.reached(trueTime);
    pass(DAY);
    members.read("b", Optional.empty(), nanos(), nanos());
    members.read("c", Optional.empty(), nanos(), nanos());
    assertThat(stamp()).isEqualTo(trueTime);
    assertThat(clock.offset()).isEmpty();
    assertThat(asked).hasValue(0);
  }

  @Test
  void aReadingCountsFromMidCallAndExpires() {
    voters = new TreeSet<>(List.of("a", "b"));
    long sent = nanos();
    members.read(
        "b",
        Optional.of(new WallTime(trueTime, Duration.ZERO)),
        sent,
        sent + Duration.ofSeconds(1).toNanos());
    pass(Duration.ofSeconds(1));
    assertThat(members.median()).contains(trueTime.minusMillis(500));

    pass(Duration.ofMinutes(2));
    assertThat(members.median()).isEmpty();
    assertThat(members.haveMajority()).isFalse();
  }

  @Test
  void aJumpOfTheOnlyClockIsIgnoredForAsLongAsItLasts() {
    voters = Set.of("a");
    stamp();
    ownOffset = DAY;
    for (int day = 0; day < 3; day++) {
      pass(DAY);
      clock.acceptCorrection();
      assertThat(stamp()).isEqualTo(trueTime);
    }
    assertThat(clock.warning().orElseThrow()).contains("has jumped 86400 s ahead");

    ownOffset = Duration.ZERO;
    assertThat(stamp()).isEqualTo(trueTime);
    assertThat(clock.warning()).isEmpty();
  }

  @Test
  void aJumpOfAllClocksCountsOnlyWhenMostNodesHaveRestarted() {
    ownOffset = DAY;
    reportClock("b", DAY, DAY);
    reportClock("c", DAY);
    clock.acceptCorrection();
    assertThat(stamp()).isEqualTo(trueTime);
    assertThat(clock.isOff()).isFalse();

    reportClock("b", DAY);
    clock.acceptCorrection();
    assertThat(stamp()).isEqualTo(trueTime.plus(DAY));
    assertThat(clock.warning()).isEmpty();
  }

  @Test
  void aRestartedLeaderLearnsOfTheJumpFromTheOthers() {
    startWith(DAY);
    reportClock("b", DAY, DAY);
    reportClock("c", DAY, DAY);
    assertThat(stamp()).isEqualTo(trueTime.plus(TOLERANCE));
  }

  @Test
  void aClockThatStartedBehindTheStoreMayJump() {
    voters = Set.of("a");
    clock.reached(trueTime.minusSeconds(600));
    startWith(DAY.negated());
    ownOffset = Duration.ZERO;
    clock.acceptCorrection();
    assertThat(stamp()).isEqualTo(trueTime);
  }

  @Test
  void smallStepsAndTheReturnOfAClockAreNoJumps() {
    voters = Set.of("a");
    for (long seconds : List.of(-3600L, 0L, 59L, 118L)) {
      ownOffset = Duration.ofSeconds(seconds);
      assertThat(stamp()).isEqualTo(own());
    }
  }
}
