package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorStep;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.incident.IncidentSchedule;
import dev.holdfast.client.HoldfastClient;
import java.util.ArrayList;
import java.util.List;

/// Three enactors with production settings, each with a client and a thread of its own. Their
/// `Pace` records each step in the log, and pauses them where the schedule requires.
final class HoldfastEnactors implements AutoCloseable {

  /// One endpoint a call, so that the late enactor can be paused before the last of them, as in the
  /// outage. Cleanup keeps enough plans for the paused one to exist until the cleanup of the
  /// schedule.
  private static final EnactorOptions OPTIONS =
      EnactorOptions.DEFAULT.withSliceSize(1).withKeepPlans(IncidentSchedule.NEWER_PLANS + 1);

  private final List<HoldfastClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  static HoldfastEnactors start(Cluster cluster, StepLog<EnactorStep> stepLog, EnactorHolds holds) {
    HoldfastEnactors enactors = new HoldfastEnactors();
    for (Actor each : Actor.values()) {
      HoldfastClient client = cluster.client("enactor-" + each);
      enactors.clients.add(client);
      enactors.threads.add(
          Thread.ofVirtual()
              .name("enactor-" + each)
              .start(() -> run(client, step -> reached(each, step, stepLog, holds))));
    }
    return enactors;
  }

  private static void run(HoldfastClient client, StepHook pace) {
    try {
      new Enactor(client, OPTIONS, pace).run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void reached(
      Actor enactor, EnactorStep step, StepLog<EnactorStep> stepLog, EnactorHolds holds)
      throws InterruptedException {
    stepLog.add(enactor, step);
    if (step instanceof EnactorStep.BeforeWrite write && isLast(write)) {
      holds.beforeWrite(enactor, write.generation());
    }
    if (step instanceof EnactorStep.BeforeCleanUp(long generation)) {
      holds.beforeCleanUp(enactor, generation);
    }
  }

  /// The last slice holds the regional endpoint.
  static boolean isLast(EnactorStep.BeforeWrite write) {
    return write.slice() == write.slices();
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    clients.forEach(HoldfastClient::close);
  }
}
