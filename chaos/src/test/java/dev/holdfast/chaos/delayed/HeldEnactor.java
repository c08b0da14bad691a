package dev.holdfast.chaos.delayed;

import dev.holdfast.agents.enactor.EnactmentOutcome;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.enactor.EnactorStep;
import dev.holdfast.agents.enactor.SealedPlans;
import dev.holdfast.agents.enactor.StoredPlans;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.hold.Gate;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.CleanUpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The product's enactor, held at a step of one pass, with a client and a thread of its own.
final class HeldEnactor implements AutoCloseable {

  private final Cluster cluster;
  private final String name;
  private final Mode mode;
  private final Hold hold;
  private final long generation;
  private final HoldfastClient client;
  private final Gate gate = new Gate();
  private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
  private final Future<Long> pass;

  private HeldEnactor(Cluster cluster, String name, Mode mode, Hold hold, long generation) {
    this.cluster = cluster;
    this.name = name;
    this.mode = mode;
    this.hold = hold;
    this.generation = generation;
    this.client = cluster.client(name);
    if (hold != Hold.NOWHERE) {
      gate.shut();
    }
    EnactorPass held =
        new EnactorPass(new Plans(new StoredPlans(client)), mode.options(), this::reached);
    this.pass = thread.submit(() -> held.run(0));
  }

  /// @param name of the caller in the audit log
  /// @param generation of the newest plan, with which it is held
  static HeldEnactor start(Cluster cluster, String name, Mode mode, Hold hold, long generation) {
    return new HeldEnactor(cluster, name, mode, hold, generation);
  }

  private void reached(EnactorStep step) throws InterruptedException {
    if (step.generation() == generation && hold.isAt(step, mode)) {
      gate.pass();
    }
  }

  String name() {
    return name;
  }

  Mode mode() {
    return mode;
  }

  Hold hold() {
    return hold;
  }

  long generation() {
    return generation;
  }

  /// Waits until it has reached the step.
  void awaitHeld() throws InterruptedException, TimeoutException {
    gate.awaitArrival(name, DelayedEnactorCluster.TIMEOUT);
  }

  /// Starts another instance, which completes a pass, as after an apparent crash. The next request
  /// of the held one is still on its way.
  void startAgain() throws Exception {
    try (HeldEnactor again = start(cluster, name + "-again", mode, Hold.NOWHERE, generation)) {
      again.awaitDone(DelayedEnactorCluster.TIMEOUT);
    }
  }

  void letGo() {
    gate.open();
  }

  /// Waits for the end of its pass.
  void awaitDone(Duration timeout) throws Exception {
    pass.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    gate.open();
    thread.shutdownNow();
    thread.close();
    client.close();
  }

  /// The real store; the response to a cleanup may be held.
  private final class Plans implements SealedPlans {

    private final SealedPlans store;

    Plans(SealedPlans store) {
      this.store = store;
    }

    @Override
    public CleanUpResponse cleanUp(int keepNewest) {
      CleanUpResponse response = store.cleanUp(keepNewest);
      if (hold == Hold.INSIDE_CLEAN_UP) {
        try {
          gate.pass();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        }
      }
      return response;
    }

    @Override
    public List<Long> newestFirst() {
      return store.newestFirst();
    }

    @Override
    public Waiting waiting(long wanted, String token) {
      return store.waiting(wanted, token);
    }

    @Override
    public Due due(long wanted, List<String> endpoints) {
      return store.due(wanted, endpoints);
    }

    @Override
    public boolean mayNeedCleanUp(int keepNewest) {
      return store.mayNeedCleanUp(keepNewest);
    }

    @Override
    public EnactmentOutcome enact(long wanted, List<String> endpoints) {
      return store.enact(wanted, endpoints);
    }

    @Override
    public EnactmentOutcome enactTogether(long wanted, List<String> endpoints) {
      return store.enactTogether(wanted, endpoints);
    }

    @Override
    public boolean isFailOver(long wanted) {
      return store.isFailOver(wanted);
    }
  }
}
