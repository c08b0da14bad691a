package dev.holdfast.replica.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The store's time: the leader stamps log entries with it, and every node compares expiry times
/// with it.
///
/// It is this node's clock, held within [#TOLERANCE] of the members' median. Stamps never go back.
/// If an earlier stamp is ahead, because a leader's clock once was, the time continues from that
/// stamp by the monotonic clock, so that things expire after their given duration. It then runs a
/// tenth slower, until both meet again.
///
/// Each clock counts without its jumps ahead, because one bad time server can move all clocks at
/// once, and what has expired does not come back.
public final class StoreClock {

  /// How far a clock may be from the members' median. Clocks that are kept right differ by
  /// milliseconds; reading one over a busy network may be wrong by half a second.
  public static final Duration TOLERANCE = Duration.ofSeconds(5);

  /// How long a leader that has just started waits for the others' clocks. They are the majority
  /// that elected it, so they answer.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// A store whose time is before this instant has never stamped an entry.
  private static final Instant FIRST_STAMP = Instant.EPOCH.plus(Duration.ofDays(365));

  /// A stamp, and when this node first saw the store at it.
  private record Reached(Instant stamp, long nanos) {}

  private final InstantSource wall;
  private final LongSupplier nanos;
  private final MemberClocks members;
  private final Duration timeout;
  private final AtomicReference<Reached> reached = new AtomicReference<>();

  /// The latest time of day that this process has seen, allowing for the time that has passed.
  private final AtomicReference<Reached> latestDay;

  /// The time of day at the last stamp for which a majority answered; absent before the first
  /// stamp. The stamp itself may be ahead, and each loss of the majority would add the tolerance to
  /// it again.
  private Optional<Reached> confirmed = Optional.empty();

  public StoreClock(InstantSource wall, LongSupplier nanos, MemberClocks members) {
    this(wall, nanos, members, TIMEOUT);
  }

  /// @param timeout how long a leader that has just started waits for the others' clocks
  public StoreClock(
      InstantSource wall, LongSupplier nanos, MemberClocks members, Duration timeout) {
    this.wall = wall;
    this.nanos = nanos;
    this.members = members;
    this.timeout = timeout;
    this.latestDay = new AtomicReference<>(new Reached(wall.instant(), nanos.getAsLong()));
    this.reached.set(new Reached(Instant.EPOCH, nanos.getAsLong()));
  }

  /// Called with the state's clock after each change of it. One thread at a time.
  public void reached(Instant stamp) {
    if (stamp.isAfter(reached.get().stamp())) {
      long now = nanos.getAsLong();
      if (stamp.isAfter(goingOn(reached.get(), now))) {
        reached.set(new Reached(stamp, now));
      }
    }
  }

  /// The store's time.
  public Instant now() {
    return later(nearMedian(WallTime::steady), goingOn());
  }

  /// Accepts the jump of a clock that was behind the store's time before it, as after a start
  /// without a battery.
  public void acceptCorrection() {

    WallTime own = members.own();
    if (own.jump().isPositive()
        && own.steady().plus(ClockJumps.MIN.dividedBy(2)).isBefore(later(now(), FIRST_STAMP))) {
      members.accept(own);
    }
  }

  /// The jump of this node's clock that the store's time has not followed.
  public Duration jump() {
    return members.own().jump();
  }

  /// The stamp of a log entry that this node appends as the leader. Only one thread may call this.
  ///
  /// Before its first stamp, a node waits once for the clocks of the other members. As long as no
  /// majority answers, its own clock can move the store's time ahead by no more than the tolerance.
  ///
  /// @param ask sends a request for their clocks to the members
  public Instant stamp(Runnable ask) {
    boolean heard =
        confirmed.isPresent() ? members.haveMajority() : members.awaitMajority(timeout, ask);
    long at = nanos.getAsLong();
    Instant last = goingOn();
    if (heard || last.isBefore(FIRST_STAMP)) {
      confirmed = Optional.of(new Reached(nearMedian(WallTime::steady), at));
      return now();
    }
    Reached from = confirmed.orElseGet(() -> new Reached(last, at));
    confirmed = Optional.of(from);
    Instant most = from.stamp().plusNanos(at - from.nanos()).plus(TOLERANCE);
    return later(last, earlier(members.own().steady(), most));
  }

  /// The time of day: this node's clock, held within the tolerance of the members' median. Without
  /// a median, because too few answer, it is this node's clock alone.
  public Instant timeOfDay() {
    return nearMedian(WallTime::shown);
  }

  /// The time of day, or the store's time if the clocks were set back while this process ran.
  ///
  /// The store's time goes on when all clocks are set back, so it is then the better guess of what
  /// the rest of the world's clocks say. But it is also ahead, for months, after the clock of an
  /// earlier leader was. A process that starts with such a lead cannot tell the two cases apart, so
  /// the lead counts only as far as this process has seen the time of day go back.
  public Instant timeDespiteSetBack() {
    Instant day = timeOfDay();
    long at = nanos.getAsLong();
    Reached latest =
        latestDay.updateAndGet(
            seen -> new Reached(later(day, seen.stamp().plusNanos(at - seen.nanos())), at));
    return later(day, earlier(now(), latest.stamp()));
  }

  private Instant nearMedian(Function<WallTime, Instant> time) {
    Instant own = time.apply(members.own());
    return members
        .median(time)
        .map(median -> later(median.minus(TOLERANCE), earlier(own, median.plus(TOLERANCE))))
        .orElse(own);
  }

  /// This node's clock minus the members' median. Absent where too few members answer.
  public Optional<Duration> offset() {
    return members.median().map(median -> Duration.between(median, wall.instant()));
  }

  /// How far the store's time is ahead of the time of day.
  public Duration storeAhead() {
    Instant day = timeOfDay();
    return Duration.between(day, later(day, goingOn()));
  }

  /// A fault of this node's clock or the store's time, for the operator.
  public Optional<String> warning() {
    Optional<Duration> off = offset().filter(StoreClock::isBeyondTolerance);
    if (off.isPresent()) {
      return Optional.of(
          "its clock is %s what most members' clocks say, and at most %d s are allowed; set it"
              .formatted(words(off.get()), TOLERANCE.toSeconds()));
    }
    Duration jump = jump();
    if (jump.isPositive()) {
      return Optional.of(
          "its clock has jumped %d s ahead, which the store's time ignores so that nothing ends early; set the clock if it is wrong, or restart the node if it is right"
              .formatted(jump.plusMillis(500).toSeconds()));
    }
    return Optional.of(storeAhead())
        .filter(StoreClock::isBeyondTolerance)
        .map(ahead ->
            "the store's time is %s the time of day, because a leader's clock once was; what is granted for a time still ends after that time"
                .formatted(words(ahead)));
  }

  /// Whether this node's clock is too far from the others' for it to lead.
  public boolean isOff() {
    return offset().filter(StoreClock::isBeyondTolerance).isPresent();
  }

  /// The other members whose clocks are right.
  public List<String> rightMembers() {
    return members.median().map(median -> members.near(median, TOLERANCE)).orElse(List.of());
  }

  private static boolean isBeyondTolerance(Duration difference) {
    return difference.abs().compareTo(TOLERANCE) > 0;
  }

  private static String words(Duration difference) {
    return "%d s %s"
        .formatted(difference.abs().toSeconds(), difference.isNegative() ? "behind" : "ahead of");
  }

  private Instant goingOn() {
    return goingOn(reached.get(), nanos.getAsLong());
  }

  private static Instant goingOn(Reached from, long now) {
    long elapsed = Math.max(0, now - from.nanos());
    return from.stamp().plusNanos(elapsed - elapsed / 10);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isAfter(other) ? other : one;
  }
}
