package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.enactor.EnactorStep;
import dev.holdfast.chaos.answer.Target;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.incident.report.LateWrite;
import dev.holdfast.chaos.incident.report.TargetCounts;
import dev.holdfast.chaos.incident.timeline.Line;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// The left column: a Holdfast cluster of three processes, and three enactors as in production.
public final class HoldfastSide implements Side {

  private final EnactorHolds holds = new EnactorHolds();
  private final StepLog<EnactorStep> stepLog = new StepLog<>();
  private final List<LateWrite> lateWrites = new ArrayList<>();
  private final Cluster cluster;
  private final HoldfastClient client;
  private final HoldfastPlans plans;
  private final HoldfastEnactors enactors;
  private final Optional<ProviderServer> provider;
  private long newest;
  private long heldPlansCleaned;

  private HoldfastSide(Cluster cluster, Optional<NameServer.Kind> server)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.client = cluster.client("planner");
    this.plans = new HoldfastPlans(client);
    this.newest = plans.importZone();
    this.provider =
        server.isPresent()
            ? Optional.of(ProviderServer.start(server.get(), cluster))
            : Optional.empty();
    this.enactors = HoldfastEnactors.start(cluster, stepLog, holds);
  }

  /// @param traces the directory for the nodes' traces, if wanted
  /// @param server a DNS server that holds the zone too, if wanted
  public static HoldfastSide start(Optional<Path> traces, Optional<NameServer.Kind> server)
      throws IOException, InterruptedException {
    ClusterOptions small = ClusterOptions.small("incident");
    Cluster cluster = Cluster.start(traces.map(small::withTraces).orElse(small));
    try {
      return new HoldfastSide(cluster, server);
    } catch (IOException | InterruptedException | RuntimeException problem) {
      cluster.close();
      throw problem;
    }
  }

  @Override
  public List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    cluster.nodes().forEach(node -> targets.add(new Target(node.id(), node.dnsAddress())));
    provider.ifPresent(server -> targets.add(new Target("outside", server.address())));
    return targets;
  }

  @Override
  public List<Line> open() throws InterruptedException, TimeoutException {
    for (Actor enactor : Actor.values()) {
      awaitDone(enactor);
    }
    return List.of(Line.plain("three nodes, three processes; plan %d is live", newest));
  }

  @Override
  public List<Line> holdLate() throws InterruptedException, TimeoutException {
    provider.ifPresent(ProviderServer::holdLate);
    newest = plans.propose(holds::holdLate);
    holds.awaitLate();
    awaitOthersDone();
    if (provider.isPresent()) {
      provider.get().awaitLate();
    }
    return List.of(
        Line.plain("A has read plan %d and is paused before it writes", newest),
        Line.plain("B and C apply plan %d", newest));
  }

  @Override
  public long advance() throws InterruptedException, TimeoutException {
    newest = plans.propose(_ -> {});
    awaitOthersDone();
    return newest;
  }

  @Override
  public List<Line> comeToCleanUp() throws InterruptedException, TimeoutException {
    newest = plans.propose(holds::holdCleanUp);
    for (Actor enactor : Actor.OTHERS) {
      awaitCleanUp(enactor);
    }
    return List.of(Line.plain("plan %d is applied; cleanup is next", newest));
  }

  @Override
  public List<Line> letLateGo() throws InterruptedException, TimeoutException {
    long late = holds.heldPlan();
    int slice =
        stepLog
            .steps(Actor.A, EnactorStep.BeforeWrite.class)
            .filter(step -> step.generation() == late)
            .mapToInt(EnactorStep.BeforeWrite::slice)
            .max()
            .orElseThrow();
    holds.letLateGo();
    EnactorStep answer =
        stepLog.await(
            "enactor A to have tried to write plan " + late,
            EnactorStep.class,
            (enactor, step) ->
                enactor == Actor.A
                    && step.generation() == late
                    && LateWrite.of(step, slice).isPresent());
    LateWrite write = LateWrite.of(answer, slice).orElseThrow();
    lateWrites.add(write);
    List<Line> lines = new ArrayList<>();
    lines.add(
        switch (write) {
          case LateWrite.Stale(String message) -> Line.good("A is refused: %s", message);
          case LateWrite.Cleaned() -> Line.good("A is refused: plan %d has been cleaned", late);
          case LateWrite.Refused(String rule) ->
              Line.bad("A is refused for another reason: %s", rule);
          case LateWrite.Taken() -> Line.bad("A writes plan %d", late);
        });
    if (provider.isPresent()) {
      lines.add(
          provider.get().letLateGo()
              ? Line.good("A's late update is refused by the external DNS server")
              : Line.bad("A's late update is carried out by the external DNS server"));
    }
    return lines;
  }

  @Override
  public List<Line> letCleanUpGo() throws InterruptedException, TimeoutException {
    long late = holds.heldPlan();
    holds.letCleanUpGo();
    awaitOthersDone();
    if (!plans.isCleaned(late)) {
      return List.of(
          provider.isPresent()
              ? Line.plain("cleanup keeps plan %d, claimed for the external DNS server", late)
              : Line.bad("cleanup spares plan %d", late));
    }
    heldPlansCleaned++;
    return List.of(Line.plain("cleanup deletes plan %d", late));
  }

  @Override
  public List<Line> recover() throws InterruptedException, TimeoutException {
    newest = plans.propose(_ -> {});
    for (Actor enactor : Actor.values()) {
      awaitDone(enactor);
    }
    long live = plans.lowestLive();
    return List.of(
        live == newest
            ? Line.good("plan %d is applied", newest)
            : Line.bad("plan %d: A, B and C are done with it, live is plan %d", newest, live));
  }

  /// Counts of the external DNS server, if there is one.
  public Optional<TargetCounts> targetCounts() throws InterruptedException {
    return provider.isPresent() ? Optional.of(provider.get().counts(newest)) : Optional.empty();
  }

  public List<LateWrite> lateWrites() {
    return List.copyOf(lateWrites);
  }

  /// How many of the plans that A was paused with were deleted by cleanup.
  public long heldPlansCleaned() {
    return heldPlansCleaned;
  }

  public HoldfastPlans plans() {
    return plans;
  }

  private void awaitOthersDone() throws InterruptedException, TimeoutException {
    for (Actor enactor : Actor.OTHERS) {
      awaitDone(enactor);
    }
  }

  private void awaitDone(Actor who) throws InterruptedException, TimeoutException {
    stepLog.await(
        "enactor %s to be done with plan %d".formatted(who, newest),
        EnactorStep.PassDone.class,
        (enactor, step) -> enactor == who && step.generation() == newest);
  }

  private void awaitCleanUp(Actor who) throws InterruptedException, TimeoutException {
    stepLog.await(
        "enactor %s to have applied plan %d".formatted(who, newest),
        EnactorStep.BeforeCleanUp.class,
        (enactor, step) -> enactor == who && step.generation() == newest);
  }

  @Override
  public void close() {
    holds.letAllGo();
    provider.ifPresent(ProviderServer::close);
    enactors.close();
    client.close();
    cluster.close();
  }
}
