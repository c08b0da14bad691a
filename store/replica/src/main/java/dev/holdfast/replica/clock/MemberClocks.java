package dev.holdfast.replica.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The wall clocks of the voting members, as this node last read them.
///
/// Each reading advances with this node's monotonic clock, so a jump of its wall clock changes only
/// its own reading.
public final class MemberClocks {

  /// How long a reading counts. Monotonic clocks drift apart by far less than
  /// [StoreClock#TOLERANCE] in that time.
  private static final Duration KEPT = Duration.ofMinutes(1);

  /// @param clock absent where the member runs a release that does not send its clock
  private record Reading(Optional<WallTime> clock, long atNanos) {}

  private final String self;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final ClockJumps jumps;
  private final Supplier<? extends Set<String>> voters;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();

  /// @param wall this node's clock
  /// @param nanos its monotonic clock
  /// @param voters ids of the members that have a vote, this node included if it has
  public MemberClocks(
      String self, InstantSource wall, LongSupplier nanos, Supplier<? extends Set<String>> voters) {
    this.self = self;
    this.wall = wall;
    this.nanos = nanos;
    this.voters = voters;
    this.jumps = new ClockJumps(wall.instant(), nanos);
  }

  /// This node's clock.
  public WallTime own() {
    Instant shown = wall.instant();
    return new WallTime(shown, jumps.in(shown));
  }

  /// Takes the jump in `own` as a correction.
  void accept(WallTime own) {
    jumps.accept(own.shown());
  }

  /// Stores a member's clock, read between two moments of the monotonic clock.
  public void read(String member, Optional<WallTime> clock, long sentNanos, long receivedNanos) {
    readings.put(member, new Reading(clock, sentNanos + (receivedNanos - sentNanos) / 2));
    synchronized (this) {
      notifyAll();
    }
  }

  /// The median clock of the members that answered; of two in the middle the earlier, because a
  /// clock that is behind only delays expiry. Absent where the answers, with this node, are no
  /// majority.
  public Optional<Instant> median() {
    return median(WallTime::shown);
  }

  Optional<Instant> median(Function<WallTime, Instant> time) {
    Set<String> all = voters.get();
    List<Instant> clocks = new ArrayList<>(all.size());
    for (String voter : all) {
      clock(voter).map(time).ifPresent(clocks::add);
    }
    Collections.sort(clocks);
    return clocks.size() > all.size() / 2
        ? Optional.of(clocks.get((clocks.size() - 1) / 2))
        : Optional.empty();
  }

  /// The members, other than this node, whose clocks differ from `time` by at most `tolerance`.
  public List<String> near(Instant time, Duration tolerance) {
    return voters.get().stream()
        .filter(voter -> !voter.equals(self))
        .filter(voter ->
            clock(voter)
                .map(WallTime::shown)
                .filter(clock -> Duration.between(time, clock).abs().compareTo(tolerance) <= 0)
                .isPresent())
        .sorted()
        .toList();
  }

  private Optional<WallTime> clock(String voter) {
    if (voter.equals(self)) {
      return Optional.of(own());
    }
    return reading(voter)
        .flatMap(reading ->
            reading.clock().map(it -> it.plusNanos(nanos.getAsLong() - reading.atNanos())));
  }

  private Optional<Reading> reading(String voter) {
    return Optional.ofNullable(readings.get(voter))
        .filter(reading -> nanos.getAsLong() - reading.atNanos() < KEPT.toNanos());
  }

  /// Whether a majority has answered lately, releases that do not send their clock included.
  public boolean haveMajority() {
    Set<String> all = voters.get();
    long heard =
        all.stream().filter(voter -> voter.equals(self) || reading(voter).isPresent()).count();
    return heard > all.size() / 2;
  }

  /// Waits until a majority has answered; returns whether it did in time.
  ///
  /// @param ask sends a request to the members at once
  boolean awaitMajority(Duration timeout, Runnable ask) {
    if (haveMajority()) {
      return true;
    }
    long until = System.nanoTime() + timeout.toNanos();
    synchronized (this) {
      long left = timeout.toMillis();
      while (!haveMajority() && left > 0) {
        ask.run();
        try {
          wait(Math.min(left, ASK_AGAIN_MILLIS));
        } catch (InterruptedException closing) {
          Thread.currentThread().interrupt();
          return false;
        }
        left = Duration.ofNanos(until - System.nanoTime()).toMillis();
      }
    }
    return haveMajority();
  }

  private static final long ASK_AGAIN_MILLIS = 100;
}
