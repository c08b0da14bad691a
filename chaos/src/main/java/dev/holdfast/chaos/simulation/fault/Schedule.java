package dev.holdfast.chaos.simulation.fault;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// The faults of one run.
///
/// Each seed leaves out some kinds of faults and uses others often (Groce et al., "Swarm testing").
/// That finds combinations that an even mixture hardly ever produces.
///
/// @param safetyMicros how long faults happen
/// @param absent processes that are left out
public record Schedule(long seed, long safetyMicros, List<Fault> faults, Set<String> absent) {

  private static final double KIND_ABSENT = 0.45;
  private static final long MIN_MICROS = 100_000;
  private static final long MAX_MICROS = 45_000_000;

  /// The share of runs in which only one clock may be wrong, so that most clocks are right.
  private static final double ONE_CLOCK = 0.7;

  private static final long DAY = 86_400;

  public Schedule {
    faults = List.copyOf(faults);
    absent = Set.copyOf(absent);
  }

  /// The schedule of a seed.
  ///
  /// @param processes their number
  /// @param enactors the numbers of the enactors
  public static Schedule of(long seed, int nodes, int processes, List<Integer> enactors) {
    SeededRandom random = new SeededRandom(seed).fork("schedule");
    long safety = random.between(20_000_000, 60_000_000);
    Map<Kind, Double> weights = weights(random);
    double total = weights.values().stream().mapToDouble(Double::doubleValue).sum();
    long meanGap = random.between(200_000, 3_000_000);
    OptionalInt onlyClock =
        random.happens(ONE_CLOCK) ? OptionalInt.of(random.below(nodes)) : OptionalInt.empty();
    List<Fault> faults = new ArrayList<>();
    for (long at = random.skewed(0, 10_000_000);
        at < safety && total > 0;
        at += random.between(1, 2 * meanGap)) {
      Kind kind = pick(weights, random.fraction() * total);
      Fault drawn = draw(at, kind, nodes, processes, enactors, random);
      faults.add(
          kind.isOfClock() && onlyClock.isPresent() ? drawn.at(onlyClock.getAsInt()) : drawn);
    }
    return new Schedule(seed, safety, faults, Set.of());
  }

  private static Map<Kind, Double> weights(SeededRandom random) {
    Map<Kind, Double> weights = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      double weight = random.fraction();
      boolean favoured = kind.isOfEnactor();
      weights.put(kind, random.happens(favoured ? KIND_ABSENT / 3 : KIND_ABSENT) ? 0 : weight);
    }
    return weights;
  }

  private static Kind pick(Map<Kind, Double> weights, double drawn) {
    double left = drawn;
    Kind last = Kind.CHANGE_LEADER;
    for (Map.Entry<Kind, Double> weight : weights.entrySet()) {
      if (weight.getValue() > 0) {
        last = weight.getKey();
        left -= weight.getValue();
        if (left < 0) {
          return last;
        }
      }
    }
    return last;
  }

  private static Fault draw(
      long at, Kind kind, int nodes, int processes, List<Integer> enactors, SeededRandom random) {
    int where =
        kind.isOfEnactor()
            ? random.pick(enactors)
            : random.below(kind.isOfProcess() ? processes : nodes);
    long forMicros = random.skewed(MIN_MICROS, MAX_MICROS);
    long strength =
        switch (kind) {
          case LOSE_MESSAGES, REPEAT_MESSAGES -> random.between(1, 50);
          case SLOW_NETWORK, SLOW_DISK, SLOW_APPLY -> random.skewed(5, 2_000);
          case JUMP_CLOCK, MISTUNE_CLOCK -> wrongBy(random);
          case FILL_DISK -> random.skewed(0, 100_000);
          case LET_TIME_PASS -> random.skewed(30, 3_600);
          default -> 0;
        };
    return new Fault(at, kind, where, forMicros, strength);
  }

  /// Seconds, hours or a day, ahead or behind.
  private static long wrongBy(SeededRandom random) {
    long most = random.pick(List.of(20L, 7_200L, DAY));
    return random.between(-most, most);
  }

  public Schedule with(List<Fault> fewer) {
    return new Schedule(seed, safetyMicros, fewer, absent);
  }

  public Schedule without(Set<String> processes) {
    return new Schedule(seed, safetyMicros, faults, processes);
  }
}
