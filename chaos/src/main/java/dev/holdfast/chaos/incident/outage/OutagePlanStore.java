package dev.holdfast.chaos.incident.outage;

import java.util.List;
import java.util.TreeMap;

/// The plans that the planner has stored, for enactors and cleanup.
final class OutagePlanStore {

  private final TreeMap<Long, OutagePlan> plans = new TreeMap<>();

  synchronized void put(OutagePlan plan) {
    plans.put(plan.generation(), plan);
    notifyAll();
  }

  /// Waits for a plan newer than `generation`, and returns the newest.
  synchronized OutagePlan awaitNewerThan(long generation) throws InterruptedException {
    while (plans.isEmpty() || plans.lastKey() <= generation) {
      wait();
    }
    return plans.lastEntry().getValue();
  }

  /// Plans of generations below `generation`, oldest first.
  synchronized List<OutagePlan> olderThan(long generation) {
    return List.copyOf(plans.headMap(generation).values());
  }

  synchronized void delete(long generation) {
    plans.remove(generation);
  }
}
