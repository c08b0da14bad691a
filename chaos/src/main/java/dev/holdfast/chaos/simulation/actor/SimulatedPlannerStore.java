package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.service.DefinitionFeed;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The store of a planner, on top of the simulated store.
public final class SimulatedPlannerStore implements PlannerStore {
  private final String name;
  private final SeededRandom chance;
  private final EventLog story;
  private final StoreCalls client;
  private final Runnable beforeCall;
  private final DefinitionFeed feed = new DefinitionFeed();

  /// The names that are watched, with the revision of their last change that has been reported.
  private final Map<DomainName, Long> watched = new HashMap<>();

  public SimulatedPlannerStore(
      String name, SeededRandom chance, EventLog story, StoreCalls client, Runnable beforeCall) {
    this.name = name;
    this.chance = chance;
    this.story = story;
    this.client = client;
    this.beforeCall = beforeCall;
  }

  private State read() {
    beforeCall.run();
    return client.read();
  }

  private Outcome call(Command command, String reason) {
    beforeCall.run();
    return client.call(command, reason).outcome();
  }

  private static Outcome accepted(Outcome outcome) {
    if (outcome instanceof Outcome.Refused refused) {
      throw new NotAcceptedException(refused.refusals().getFirst().message(), false);
    }
    return outcome;
  }

  @Override
  public long revision() {
    return read().revision();
  }

  @Override
  public Map<DomainName, EndpointStatus> inspect(List<DomainName> owners, long revision) {
    State state = read();
    Instant now = client.now();

    return owners.stream()
        .collect(Collectors.toMap(owner -> owner, EndpointStatus.reader(state, now)));
  }

  @Override
  public Opened open(PlanOrigin origin, String reason) {
    beforeCall.run();
    Reply reply = client.call(new Command.OpenPlan(Optional.of(origin)), reason);
    long generation = ((Outcome.PlanOpened) accepted(reply.outcome())).generation();
    story.log(name, () -> "has opened plan %d: %s".formatted(generation, origin));
    return new Opened(generation, reply.revision());
  }

  @Override
  public boolean storesDefinitions() {
    return true;
  }

  @Override
  public Definitions definitions(String planner, String position) {
    DefinitionFeed.Page page = feed.read(read(), name, planner, position);
    return new Definitions(
        page.names().stream()
            .map(it -> new Defined(it.owner(), it.zone(), it.definitions()))
            .toList(),
        page.reportedZones(),
        page.position(),
        page.isFromStart(),
        page.hasMore());
  }

  @Override
  public void seal(long generation, List<Command.Desired> desired, String reason) {
    story.log(name, () -> "writes plan %d: %s".formatted(generation, desired));
    beforeCall.run();
    if (!SubmitterProgram.submit(client, generation, desired, chance)) {
      throw new NotAcceptedException("plan %d was refused".formatted(generation), false);
    }
  }

  @Override
  public void abandon(long generation, String reason) {
    accepted(call(new Command.AbandonPlan(generation), reason));
  }

  @Override
  public Set<DomainName> waitingFor(String planner) {
    State state = read();
    Set<DomainName> names = new TreeSet<>();
    for (Plan.Sealed plan : state.plans().sealedNewestFirst()) {
      if (plan.origin().planner().equals(planner)) {
        plan.contents().endpoints().keySet().stream()
            .filter(owner -> state.zones().at(owner).generation() < plan.generation())
            .forEach(names::add);
      }
    }
    return names;
  }

  @Override
  public boolean isWriting(long digest, long before) {
    return read().plans().open().stream()
        .anyMatch(plan -> plan.generation() < before && plan.origin().files().digest() == digest);
  }

  /// Like a planner's watch, this shows only changes of what is wanted.
  @Override
  public Changes changes(PlannedContents files, Set<DomainName> zones) {
    State state = read();
    watched.keySet().retainAll(files.endpoints().keySet());
    Set<DomainName> names = new TreeSet<>();
    for (DomainName owner : files.endpoints().keySet()) {
      Long changedAt =
          state
              .zones()
              .at(owner)
              .endpoint()
              .map(it -> it.lastEdit().change().revision())
              .orElse(0L);
      if (watched.put(owner, changedAt) instanceof Long before && !before.equals(changedAt)) {
        names.add(owner);
      }
    }
    return new Changes(names, true, true);
  }

  @Override
  public boolean report(Command.ReportPlanner report) {
    Outcome outcome =
        call(
            new Command.ReportPlanner(
                new Reporter(report.planner(), name).key(),
                report.summary(),
                report.isPart(),
                report.zones(),
                report.zonesGone(),
                report.drifts(),
                report.resolved()),
            "");
    return !(outcome instanceof Outcome.Refused);
  }

  @Override
  public void close() {}
}
