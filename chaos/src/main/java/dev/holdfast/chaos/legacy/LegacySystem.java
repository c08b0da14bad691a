package dev.holdfast.chaos.legacy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A running stand-in for the old protocol: a store, its DNS server, and enactors that apply each
/// newest plan once.
public final class LegacySystem implements AutoCloseable {

  private final LegacyPlanStore planStore = new LegacyPlanStore();
  private final List<Thread> enactors = new ArrayList<>();
  private final LegacyRules rules;
  private final LegacyResponder responder;

  /// @param hooks by the enactors' names; there is one enactor for each
  private LegacySystem(
      LegacyRules rules, Map<String, LegacyStep.Hook> hooks, Optional<LegacyPrimary> primary)
      throws IOException {
    this.rules = rules;
    LegacyDns dns = new LegacyDns(primary);
    this.responder = LegacyResponder.start(dns);
    hooks.forEach((name, hook) -> {
      LegacyEnactor enactor = new LegacyEnactor(name, dns, planStore, rules, hook);
      enactors.add(Thread.ofVirtual().name("legacy-enactor-" + name).unstarted(() -> run(enactor)));
    });
  }

  /// @param primary a DNS server that the enactors write to as well, if wanted
  public static LegacySystem start(
      LegacyRules rules, Map<String, LegacyStep.Hook> hooks, Optional<LegacyPrimary> primary)
      throws IOException {
    LegacySystem standIn = new LegacySystem(rules, hooks, primary);
    standIn.enactors.forEach(Thread::start);
    return standIn;
  }

  private void run(LegacyEnactor enactor) {
    long done = 0;
    try {
      while (true) {
        LegacyPlan plan = planStore.awaitNewerThan(done);
        enactor.pass(plan);
        done = plan.generation();
        Thread.sleep(rules.rest());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// The address of its DNS server.
  public InetSocketAddress address() {
    return responder.address();
  }

  public void propose(LegacyPlan plan) {
    planStore.put(plan);
  }

  @Override
  public void close() {
    enactors.forEach(Thread::interrupt);
    try {
      for (Thread enactor : enactors) {
        enactor.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    responder.close();
  }
}
