package dev.holdfast.chaos.legacy;

import dev.holdfast.chaos.legacy.LegacyDns.BatchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Cleanup of the old protocol: deletes plans many generations older than the one just applied,
/// with their records. It checks nothing but their age.
final class LegacyCleanUp {

  private final LegacyDns dns;
  private final LegacyPlanStore planStore;
  private final LegacyLocks locks;
  private final LegacyRules rules;

  LegacyCleanUp(LegacyDns dns, LegacyPlanStore planStore, LegacyLocks locks, LegacyRules rules) {
    this.dns = dns;
    this.planStore = planStore;
    this.locks = locks;
    this.rules = rules;
  }

  List<LegacyPlan> decide(LegacyPlan applied) {
    return planStore.olderThan(applied.generation() - rules.keptGenerations());
  }

  /// Deletes the plan and its records everywhere. If a zone is locked, the plan stays for the next
  /// cleanup.
  ///
  /// @return whether it was deleted
  boolean delete(LegacyPlan plan) {
    boolean gone = true;
    for (String endpoint : plan.endpoints()) {
      gone &= deleteRecords(plan.generation(), endpoint);
    }
    if (gone) {
      planStore.delete(plan.generation());
    }
    return gone;
  }

  private boolean deleteRecords(long generation, String endpoint) {
    Optional<LegacyEntry.Lock> lock = locks.tryTake(endpoint);
    if (lock.isEmpty()) {
      return false;
    }
    String name = LegacyInstall.planName(generation, endpoint);
    List<LegacyChange> batch = new ArrayList<>(locks.givingBack(endpoint, lock.get()));
    dns.read(endpoint, name)
        .ifPresent(records -> batch.add(new LegacyChange.Delete(name, records)));
    return switch (dns.apply(endpoint, batch)) {
      case BatchResult.Accepted() -> true;
      case BatchResult.Rejected(var _) -> false;
    };
  }
}
