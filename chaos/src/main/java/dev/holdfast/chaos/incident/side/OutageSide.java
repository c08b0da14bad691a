package dev.holdfast.chaos.incident.side;

import dev.holdfast.chaos.answer.Target;
import dev.holdfast.chaos.incident.outage.OutageAttempt;
import dev.holdfast.chaos.incident.outage.OutagePlan;
import dev.holdfast.chaos.incident.outage.OutagePrimary;
import dev.holdfast.chaos.incident.outage.OutageRules;
import dev.holdfast.chaos.incident.outage.OutageStep;
import dev.holdfast.chaos.incident.outage.OutageSystem;
import dev.holdfast.chaos.incident.report.Recovery;
import dev.holdfast.chaos.incident.timeline.Line;
import dev.holdfast.lab.NameServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The right column: the stand-in for the old protocol.
public final class OutageSide implements Side {

  public static final String NODE = "old";

  /// The DNS server beside the stand-in, if there is one.
  public static final String PROVIDER = "old-outside";

  private final EnactorHolds holds = new EnactorHolds();
  private final StepLog<OutageStep> stepLog = new StepLog<>();
  private final OutageAttempts attempts = new OutageAttempts(stepLog);
  private final Set<Long> heldPlans = new HashSet<>();
  private final Set<Long> recoveryPlans = new HashSet<>();
  private final Optional<ProviderZone> provider;
  private final OutageSystem standIn;
  private long newest;

  private OutageSide(OutageRules rules, Optional<ProviderZone> provider) throws IOException {
    this.provider = provider;
    Map<String, OutageStep.Hook> hooks = new HashMap<>();
    for (Actor enactor : Actor.values()) {
      hooks.put(enactor.name(), step -> reached(enactor, step));
    }
    Optional<OutagePrimary> primary =
        provider.map(zone -> new OutagePrimary(zone.address(), zone.key().tsig(), Region.ZONE));
    this.standIn = OutageSystem.start(rules, hooks, primary);
  }

  public static OutageSide start(OutageRules rules) throws IOException {
    return new OutageSide(rules, Optional.empty());
  }

  /// @param server a DNS server that the enactors write to as well
  public static OutageSide start(OutageRules rules, NameServer.Kind server)
      throws IOException, InterruptedException {
    return new OutageSide(rules, Optional.of(ProviderZone.start(server)));
  }

  private void reached(Actor enactor, OutageStep step) throws InterruptedException {
    stepLog.add(enactor, step);
    if (step instanceof OutageStep.Writing(long generation, String endpoint)
        && endpoint.equals(Region.ENDPOINT)) {
      holds.beforeWrite(enactor, generation);
    }
    if (step instanceof OutageStep.CleaningUp(long generation, var _)) {
      holds.beforeCleanUp(enactor, generation);
    }
  }

  @Override
  public List<Target> targets() {
    return Stream.concat(
            Stream.of(new Target(NODE, standIn.address())),
            provider.stream().map(server -> new Target(PROVIDER, server.address())))
        .toList();
  }

  @Override
  public List<Line> open() throws InterruptedException, TimeoutException {
    propose();
    for (Actor enactor : Actor.values()) {
      awaitDone(enactor);
    }
    return List.of(Line.plain("a stand-in for it; plan %d is live", newest));
  }

  @Override
  public List<Line> holdLate() throws InterruptedException, TimeoutException {
    holds.holdLate(newest + 1);
    propose();
    heldPlans.add(newest);
    holds.awaitLate();
    awaitOthersDone();
    return List.of(
        Line.plain("A has made its one check of plan %d and is paused before it writes", newest),
        Line.plain("B and C apply plan %d", newest));
  }

  @Override
  public long advance() throws InterruptedException, TimeoutException {
    propose();
    awaitOthersDone();
    return newest;
  }

  @Override
  public List<Line> comeToCleanUp() throws InterruptedException, TimeoutException {
    holds.holdCleanUp(newest + 1);
    propose();
    for (Actor enactor : Actor.OTHERS) {
      awaitCleanUp(enactor);
    }
    return List.of(Line.plain("plan %d is applied; cleanup is next", newest));
  }

  @Override
  public List<Line> letLateGo() throws InterruptedException, TimeoutException {
    long late = holds.heldPlan();
    holds.letLateGo();
    return List.of(
        switch (attempts.awaitLate(late)) {
          case OutageAttempt.Installed() -> Line.bad("A writes plan %d: accepted", late);
          case OutageAttempt.Fenced(long newer) ->
              Line.good("A is refused: plan %d is older than plan %d", late, newer);
          case OutageAttempt.Rejected(String reason) -> Line.bad("A is rejected: %s", reason);
          case OutageAttempt.AlreadyThere(), OutageAttempt.Locked() ->
              Line.plain("A writes nothing");
        });
  }

  @Override
  public List<Line> letCleanUpGo() throws InterruptedException, TimeoutException {
    long late = holds.heldPlan();
    holds.letCleanUpGo();
    stepLog.await(
        "cleanup to delete plan " + late,
        OutageStep.CleanedUp.class,
        (_, step) -> step.old().contains(late));
    awaitOthersDone();
    return List.of(Line.plain("cleanup deletes plan %d with its records", late));
  }

  @Override
  public List<Line> recover() throws InterruptedException, TimeoutException {
    propose();
    recoveryPlans.add(newest);
    for (Actor enactor : Actor.values()) {
      awaitDone(enactor);
    }
    Recovery tried = attempts.recovery(List.of(newest));
    return tried.installed() > 0
        ? List.of(Line.plain("plan %d is applied", newest))
        : Stream.concat(Stream.of(rejections(tried)), reason()).toList();
  }

  private Line rejections(Recovery tried) {
    return Line.bad(
        "plan %d: A, B and C try %d times, %d times rejected",
        newest, tried.attempts(), tried.rejected());
  }

  /// Why the store rejects the write; printed once.
  private Stream<Line> reason() {
    return attempts.with(List.of(newest)).stream()
        .filter(_ -> recoveryPlans.size() == 1)
        .filter(OutageAttempt.Rejected.class::isInstance)
        .map(OutageAttempt.Rejected.class::cast)
        .limit(1)
        .map(rejected -> Line.bad("%s", rejected.reason()));
  }

  /// The result of each paused plan, when A tried to write it.
  public List<OutageAttempt> lateWrites() {
    return attempts.late(heldPlans);
  }

  /// The result of the attempts to repair the regional endpoint.
  public Recovery recovery() {
    return attempts.recovery(recoveryPlans);
  }

  private void propose() {
    newest++;
    standIn.propose(new OutagePlan(newest, Region.ENDPOINTS, Region.addresses(newest)));
  }

  private void awaitOthersDone() throws InterruptedException, TimeoutException {
    for (Actor enactor : Actor.OTHERS) {
      awaitDone(enactor);
    }
  }

  private void awaitDone(Actor who) throws InterruptedException, TimeoutException {
    stepLog.await(
        "enactor %s to be done with plan %d".formatted(who, newest),
        OutageStep.Done.class,
        (enactor, step) -> enactor == who && step.generation() == newest);
  }

  /// An enactor that found everything applied by the other does not clean up, and is done.
  private void awaitCleanUp(Actor who) throws InterruptedException, TimeoutException {
    stepLog.await(
        "enactor %s to have applied plan %d".formatted(who, newest),
        OutageStep.class,
        (enactor, step) ->
            enactor == who
                && step.generation() == newest
                && (step instanceof OutageStep.CleaningUp || step instanceof OutageStep.Done));
  }

  @Override
  public void close() {
    holds.letAllGo();
    standIn.close();
    provider.ifPresent(ProviderZone::close);
  }
}
