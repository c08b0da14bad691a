package dev.holdfast.chaos.legacy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// An enactor of the old protocol.
///
/// A pass checks once that the plan is newer than what is live, writes its endpoints, retrying
/// while another enactor has the lock or the store rejects the batch, and cleans up. Any time may
/// pass between the check and a write, and the write does not check again.
public final class LegacyEnactor {

  private final LegacyDns dns;
  private final LegacyRules rules;
  private final LegacyInstall install;
  private final LegacyCleanUp cleanUp;
  private final LegacyStep.Hook hook;

  LegacyEnactor(
      String name,
      LegacyDns dns,
      LegacyPlanStore planStore,
      LegacyRules rules,
      LegacyStep.Hook hook) {
    this.dns = dns;
    this.rules = rules;
    this.hook = hook;
    LegacyLocks locks = new LegacyLocks(dns, name, rules, InstantSource.system());
    this.install = new LegacyInstall(dns, locks);
    this.cleanUp = new LegacyCleanUp(dns, planStore, locks, rules);
  }

  /// @param plan as it was read; later changes of the plan store do not affect it
  void pass(LegacyPlan plan) throws InterruptedException {
    if (isNew(plan)) {
      hook.reached(new LegacyStep.Checked(plan.generation()));
      for (String endpoint : plan.endpoints()) {
        install(plan, endpoint);
      }
      cleanUp(plan);
    }
    hook.reached(new LegacyStep.Done(plan.generation()));
  }

  /// The only check: nothing newer is live, and something older is. It holds only at the moment it
  /// is made.
  private boolean isNew(LegacyPlan plan) {
    List<Long> live =
        plan.endpoints().stream()
            .map(endpoint -> LegacyInstall.liveGeneration(dns, endpoint).orElse(0))
            .toList();
    return live.stream().allMatch(generation -> generation <= plan.generation())
        && live.stream().anyMatch(generation -> generation < plan.generation());
  }

  private void install(LegacyPlan plan, String endpoint) throws InterruptedException {
    hook.reached(new LegacyStep.Writing(plan.generation(), endpoint));
    LegacyAttempt result = attempt(plan, endpoint);
    Duration pause = rules.backOff();
    for (int tried = 1; tried < rules.attempts() && result.isWorthAnother(); tried++) {
      Thread.sleep(pause);
      pause = pause.multipliedBy(2);
      result = attempt(plan, endpoint);
    }
    hook.reached(new LegacyStep.Settled(plan.generation(), endpoint, result));
  }

  private LegacyAttempt attempt(LegacyPlan plan, String endpoint) throws InterruptedException {
    LegacyAttempt result = install.attempt(plan, endpoint);
    hook.reached(new LegacyStep.Attempted(plan.generation(), endpoint, result));
    return result;
  }

  private void cleanUp(LegacyPlan applied) throws InterruptedException {
    List<LegacyPlan> old = cleanUp.decide(applied);
    if (old.isEmpty()) {
      return;
    }
    List<Long> decided = old.stream().map(LegacyPlan::generation).toList();
    hook.reached(new LegacyStep.CleaningUp(applied.generation(), decided));
    List<Long> deleted = new ArrayList<>();
    for (LegacyPlan plan : old) {
      if (cleanUp.delete(plan)) {
        deleted.add(plan.generation());
      }
    }
    hook.reached(new LegacyStep.CleanedUp(applied.generation(), deleted));
  }
}
