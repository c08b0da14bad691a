package dev.holdfast.chaos.incident.outage;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// An enactor of the old protocol.
///
/// A pass checks once that the plan is newer than what is live, writes its endpoints, retrying
/// while another enactor has the lock or the store rejects the batch, and cleans up. Any time may
/// pass between the check and a write, and the write does not check again.
public final class OutageEnactor {

  private final OutageDns dns;
  private final OutageRules rules;
  private final OutageInstall install;
  private final OutageCleanUp cleanUp;
  private final OutageStep.Hook hook;

  OutageEnactor(
      String name,
      OutageDns dns,
      OutagePlanStore planStore,
      OutageRules rules,
      OutageStep.Hook hook) {
    this.dns = dns;
    this.rules = rules;
    this.hook = hook;
    OutageLocks locks = new OutageLocks(dns, name, rules, InstantSource.system());
    this.install = new OutageInstall(dns, locks);
    this.cleanUp = new OutageCleanUp(dns, planStore, locks, rules);
  }

  /// @param plan as it was read; later changes of the plan store do not affect it
  void pass(OutagePlan plan) throws InterruptedException {
    if (isNew(plan)) {
      hook.reached(new OutageStep.Checked(plan.generation()));
      for (String endpoint : plan.endpoints()) {
        install(plan, endpoint);
      }
      cleanUp(plan);
    }
    hook.reached(new OutageStep.Done(plan.generation()));
  }

  /// The only check: nothing newer is live, and something older is. It holds only at the moment it
  /// is made.
  private boolean isNew(OutagePlan plan) {
    List<Long> live =
        plan.endpoints().stream()
            .map(endpoint -> OutageInstall.liveGeneration(dns, endpoint).orElse(0))
            .toList();
    return live.stream().allMatch(generation -> generation <= plan.generation())
        && live.stream().anyMatch(generation -> generation < plan.generation());
  }

  private void install(OutagePlan plan, String endpoint) throws InterruptedException {
    hook.reached(new OutageStep.Writing(plan.generation(), endpoint));
    OutageAttempt result = attempt(plan, endpoint);
    Duration pause = rules.backOff();
    for (int tried = 1; tried < rules.attempts() && result.isWorthAnother(); tried++) {
      Thread.sleep(pause);
      pause = pause.multipliedBy(2);
      result = attempt(plan, endpoint);
    }
    hook.reached(new OutageStep.Settled(plan.generation(), endpoint, result));
  }

  private OutageAttempt attempt(OutagePlan plan, String endpoint) throws InterruptedException {
    OutageAttempt result = install.attempt(plan, endpoint);
    hook.reached(new OutageStep.Attempted(plan.generation(), endpoint, result));
    return result;
  }

  private void cleanUp(OutagePlan applied) throws InterruptedException {
    List<OutagePlan> old = cleanUp.decide(applied);
    if (old.isEmpty()) {
      return;
    }
    List<Long> decided = old.stream().map(OutagePlan::generation).toList();
    hook.reached(new OutageStep.CleaningUp(applied.generation(), decided));
    List<Long> deleted = new ArrayList<>();
    for (OutagePlan plan : old) {
      if (cleanUp.delete(plan)) {
        deleted.add(plan.generation());
      }
    }
    hook.reached(new OutageStep.CleanedUp(applied.generation(), deleted));
  }
}
