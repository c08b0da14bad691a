package dev.holdfast.chaos.incident.outage;

import dev.holdfast.chaos.incident.outage.OutageDns.BatchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// One attempt to make a plan live at one endpoint, under its lock and in one batch.
///
/// The plan's addresses are at a name of their own in the endpoint's zone, and the endpoint is an
/// alias of that name. The batch writes the addresses, points the endpoint to them, and points the
/// rollback record to the endpoint's last target.
final class OutageInstall {

  private final OutageDns dns;
  private final OutageLocks locks;

  OutageInstall(OutageDns dns, OutageLocks locks) {
    this.dns = dns;
    this.locks = locks;
  }

  static String planName(long generation, String endpoint) {
    return "plan-%d.%s".formatted(generation, endpoint);
  }

  static String rollbackName(String endpoint) {
    return "_rollback." + endpoint;
  }

  /// The live generation of `endpoint`, read from its alias; empty without an alias.
  static OptionalLong liveGeneration(OutageDns dns, String endpoint) {
    return dns.read(endpoint, endpoint)
        .map(entry -> OptionalLong.of(generationOf(((OutageEntry.Alias) entry).target())))
        .orElse(OptionalLong.empty());
  }

  private static long generationOf(String planName) {
    return Long.parseLong(planName.substring("plan-".length(), planName.indexOf('.')));
  }

  OutageAttempt attempt(OutagePlan plan, String endpoint) {
    Optional<OutageEntry.Lock> lock = locks.tryTake(endpoint);
    if (lock.isEmpty()) {
      return new OutageAttempt.Locked();
    }
    OutageAttempt result = underLock(plan, endpoint, lock.get());
    if (!(result instanceof OutageAttempt.Installed)) {
      locks.giveBack(endpoint, lock.get());
    }
    return result;
  }

  private OutageAttempt underLock(OutagePlan plan, String endpoint, OutageEntry.Lock lock) {
    long generation = plan.generation();
    OptionalLong live = liveGeneration(dns, endpoint);
    if (live.isPresent() && live.getAsLong() == generation) {
      return new OutageAttempt.AlreadyThere();
    }
    // The fence. This is the lock record that the batch replaces, so no other plan can have been
    // installed in between. Without the fence no lock record has a generation.
    if (lock.generation().isPresent() && lock.generation().getAsLong() > generation) {
      return new OutageAttempt.Fenced(lock.generation().getAsLong());
    }
    return switch (dns.apply(endpoint, batch(plan, endpoint, lock, live))) {
      case BatchResult.Accepted() -> new OutageAttempt.Installed();
      case BatchResult.Rejected(String reason) -> new OutageAttempt.Rejected(reason);
    };
  }

  private List<OutageChange> batch(
      OutagePlan plan, String endpoint, OutageEntry.Lock lock, OptionalLong live) {
    String planName = planName(plan.generation(), endpoint);
    List<OutageChange> batch = new ArrayList<>(locks.installing(endpoint, lock, plan.generation()));
    batch.add(new OutageChange.Upsert(planName, new OutageEntry.Addresses(plan.addresses())));
    live.ifPresent(before ->
        batch.add(
            new OutageChange.Upsert(
                rollbackName(endpoint), new OutageEntry.Alias(planName(before, endpoint)))));
    batch.add(new OutageChange.Upsert(endpoint, new OutageEntry.Alias(planName)));
    return batch;
  }
}
