package dev.holdfast.chaos.incident.outage;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A running stand-in for the old protocol: a store, its DNS server, and enactors that apply each
/// newest plan once.
public final class OutageSystem implements AutoCloseable {

  private final OutagePlanStore planStore = new OutagePlanStore();
  private final List<Thread> enactors = new ArrayList<>();
  private final OutageRules rules;
  private final OutageResponder responder;

  /// @param hooks by the enactors' names; there is one enactor for each
  private OutageSystem(
      OutageRules rules, Map<String, OutageStep.Hook> hooks, Optional<OutagePrimary> primary)
      throws IOException {
    this.rules = rules;
    OutageDns dns = new OutageDns(primary);
    this.responder = OutageResponder.start(dns);
    hooks.forEach((name, hook) -> {
      OutageEnactor enactor = new OutageEnactor(name, dns, planStore, rules, hook);
      enactors.add(Thread.ofVirtual().name("outage-enactor-" + name).unstarted(() -> run(enactor)));
    });
  }

  /// @param primary a DNS server that the enactors write to as well, if wanted
  public static OutageSystem start(
      OutageRules rules, Map<String, OutageStep.Hook> hooks, Optional<OutagePrimary> primary)
      throws IOException {
    OutageSystem standIn = new OutageSystem(rules, hooks, primary);
    standIn.enactors.forEach(Thread::start);
    return standIn;
  }

  private void run(OutageEnactor enactor) {
    long done = 0;
    try {
      while (true) {
        OutagePlan plan = planStore.awaitNewerThan(done);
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

  public void propose(OutagePlan plan) {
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
