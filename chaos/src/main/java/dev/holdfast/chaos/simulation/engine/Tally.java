package dev.holdfast.chaos.simulation.engine;

import java.util.SortedMap;
import java.util.TreeMap;

/// Counts events by kind.
public final class Tally implements Counter<CoverageGoal> {

  private final long[] counts = new long[CoverageGoal.values().length];

  @Override
  public void count(CoverageGoal what) {
    count(what, 1);
  }

  public void count(CoverageGoal what, long more) {
    counts[what.ordinal()] += more;
  }

  public long of(CoverageGoal what) {
    return counts[what.ordinal()];
  }

  public void add(Tally more) {
    for (int i = 0; i < counts.length; i++) {
      counts[i] += more.counts[i];
    }
  }

  /// All counts, in the order of [CoverageGoal].
  public SortedMap<CoverageGoal, Long> all() {
    SortedMap<CoverageGoal, Long> all = new TreeMap<>();
    for (CoverageGoal what : CoverageGoal.values()) {
      all.put(what, of(what));
    }
    return all;
  }
}
