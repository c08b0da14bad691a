package dev.holdfast.chaos.incident.outage;

import dev.holdfast.chaos.incident.outage.OutageDns.BatchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Cleanup of the old protocol: deletes plans many generations older than the one just applied,
/// with their records. It checks nothing but their age.
final class OutageCleanUp {

  private final OutageDns dns;
  private final OutagePlanStore planStore;
  private final OutageLocks locks;
  private final OutageRules rules;

  OutageCleanUp(OutageDns dns, OutagePlanStore planStore, OutageLocks locks, OutageRules rules) {
    this.dns = dns;
    this.planStore = planStore;
    this.locks = locks;
    this.rules = rules;
  }

  List<OutagePlan> decide(OutagePlan applied) {
    return planStore.olderThan(applied.generation() - rules.keptGenerations());
  }

  /// Deletes the plan and its records everywhere. If a zone is locked, the plan stays for the next
  /// cleanup.
  ///
  /// @return whether it was deleted
  boolean delete(OutagePlan plan) {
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
    Optional<OutageEntry.Lock> lock = locks.tryTake(endpoint);
    if (lock.isEmpty()) {
      return false;
    }
    String name = OutageInstall.planName(generation, endpoint);
    List<OutageChange> batch = new ArrayList<>(locks.givingBack(endpoint, lock.get()));
    dns.read(endpoint, name)
        .ifPresent(records -> batch.add(new OutageChange.Delete(name, records)));
    return switch (dns.apply(endpoint, batch)) {
      case BatchResult.Accepted() -> true;
      case BatchResult.Rejected(var _) -> false;
    };
  }
}
