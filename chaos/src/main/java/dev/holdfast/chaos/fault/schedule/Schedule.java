package dev.holdfast.chaos.fault.schedule;

import dev.holdfast.chaos.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/// The faults of one run and their times: first each fault alone, then several at a time.
public record Schedule(long seed, Duration time, List<ScheduledFault> faults) {

  /// No fault at the beginning, so that there is data and load first.
  private static final Duration CALM = Duration.ofSeconds(5);

  /// The shortest time of a fault: longer than an election.
  public static final Duration MIN = Duration.ofSeconds(4);

  private static final Duration MAX = Duration.ofSeconds(9);
  private static final Duration RECOVERY = Duration.ofSeconds(4);
  private static final Duration STORM = Duration.ofSeconds(18);
  private static final int MAX_AT_ONCE = 3;

  public Schedule {
    faults = List.copyOf(faults);
  }

  /// The shortest run that has time for these faults.
  public static Duration shortest(List<Fault> faults) {
    return faults.stream()
        .map(fault -> fault.time().orElse(MIN).plus(RECOVERY))
        .reduce(CALM, Duration::plus);
  }

  /// The schedule of a seed.
  ///
  /// @throws IllegalArgumentException if the time is too short for this many faults
  public static Schedule of(long seed, Duration time, List<Fault> faults) {
    if (time.compareTo(shortest(faults)) < 0) {
      throw new IllegalArgumentException(
          "%d faults take at least %d s, but the run has %d s"
              .formatted(faults.size(), shortest(faults).toSeconds(), time.toSeconds()));
    }
    Random random = new Random(seed);
    List<ScheduledFault> drawn = new ArrayList<>();
    Duration stormy = alone(random, time, faults, drawn);
    List<Fault> mixable = faults.stream().filter(fault -> fault.time().isEmpty()).toList();
    together(random, stormy, time, mixable, drawn);
    drawn.sort(Comparator.comparing(ScheduledFault::at));
    return new Schedule(seed, time, numbered(drawn));
  }

  /// @return the end of the last of them
  private static Duration alone(
      Random random, Duration time, List<Fault> faults, List<ScheduledFault> drawn) {
    List<Fault> order = new ArrayList<>(faults);
    Collections.shuffle(order, random);
    Duration fixed =
        faults.stream()
            .flatMap(fault -> fault.time().stream())
            .map(RECOVERY::plus)
            .reduce(Duration.ZERO, Duration::plus);
    long drawable = faults.stream().filter(fault -> fault.time().isEmpty()).count();
    Duration half = time.minus(CALM).minus(fixed).dividedBy(2L * Math.max(1, drawable));
    Duration slot = between(half, MIN.plus(RECOVERY), MAX.plus(RECOVERY));
    Duration at = CALM;
    for (Fault fault : order) {
      Duration lasts = fault.time().orElseGet(() -> drawn(random, MIN, slot.minus(RECOVERY)));
      drawn.add(new ScheduledFault(0, 0, fault, at, lasts, random.nextLong()));
      at = at.plus(fault.time().map(RECOVERY::plus).orElse(slot));
    }
    return at;
  }

  /// Adds groups of faults that overlap; each may begin and end at any moment of its group.
  private static void together(
      Random random,
      Duration from,
      Duration until,
      List<Fault> faults,
      List<ScheduledFault> drawn) {
    int storm = 0;
    for (Duration at = from;
        at.plus(STORM).compareTo(until) <= 0 && faults.size() > 1;
        at = at.plus(STORM)) {
      storm++;
      List<Fault> mixed = new ArrayList<>(faults);
      Collections.shuffle(mixed, random);
      mixed.removeAll(mixed.stream().filter(Fault::waitsForCommits).skip(1).toList());
      int count = Math.min(mixed.size(), random.nextInt(2, MAX_AT_ONCE + 1));
      for (Fault fault : mixed.subList(0, count)) {
        Duration begins = drawn(random, Duration.ZERO, MIN);
        Duration lasts = drawn(random, MIN, MAX);
        drawn.add(new ScheduledFault(0, storm, fault, at.plus(begins), lasts, random.nextLong()));
      }
    }
  }

  private static List<ScheduledFault> numbered(List<ScheduledFault> drawn) {
    List<ScheduledFault> numbered = new ArrayList<>();
    for (ScheduledFault each : drawn) {
      numbered.add(
          new ScheduledFault(
              numbered.size() + 1,
              each.storm(),
              each.fault(),
              each.at(),
              each.time(),
              each.draw()));
    }
    return numbered;
  }

  private static Duration between(Duration value, Duration least, Duration most) {
    if (value.compareTo(least) < 0) {
      return least;
    }
    return value.compareTo(most) > 0 ? most : value;
  }

  private static Duration drawn(RandomGenerator random, Duration least, Duration most) {
    return Duration.ofMillis(random.nextLong(least.toMillis(), most.toMillis() + 1));
  }

  /// One fault a line.
  public String text() {
    return String.join(
        System.lineSeparator(), faults.stream().map(ScheduledFault::toString).toList());
  }
}
