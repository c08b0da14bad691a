package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/// Edits and reverts the plan files, removes names from them, and lets backends fail and recover.
/// It does not need the store, so it goes on during outages.
final class AuthorProgram implements Process.Program {
  @Override
  public void run(Process me) {
    long longestPause = me.random().between(2_000_000, 12_000_000);
    while (true) {
      me.sleep(me.random().skewed(10_000, 2 * longestPause));
      act(me, me.environment().sources(), me.random());
    }
  }

  private static void act(Process me, PlanSources sources, SeededRandom random) {
    if (random.happens(0.35)) {
      sources.toggle(random.below(PlanSources.FAILING));
      me.count(CoverageGoal.HEALTH_CHANGED);
      me.log(() -> "these backends are down: " + new TreeSet<>(sources.down()));
      return;
    }
    boolean reverts = random.happens(0.3);
    SortedMap<DomainName, PlanSources.Entry> files =
        sources.files(reverts ? 1 + random.below(2) : 0);
    if (reverts) {
      me.count(CoverageGoal.FILES_REVERTED);
    } else if (files.size() > 1 && random.happens(0.25)) {
      files.remove(random.pick(List.copyOf(files.keySet())));
      me.count(CoverageGoal.NAME_REMOVED);
    } else {
      do {
        files.put(random.pick(SimulatedNames.RECONCILED_NAMES), PlanSources.Entry.draw(random));
      } while (random.happens(0.4));
    }
    sources.write(files);
    me.log(() -> "writes the files: " + files);
  }
}
