package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceStore;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.planner.DefinitionFeed;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The store of a planner, on top of the simulated store.
public final class SimulatedPlannerStore implements PlannerStore, SourceStore {
  private final String name;
  private final SeededRandom random;
  private final EventLog eventLog;
  private final StoreCalls client;
  private final Runnable beforeCall;
  private final DefinitionFeed feed = new DefinitionFeed();

  /// The names that are watched, with the revision of their last change that has been reported.
  private final Map<DomainName, Long> watched = new HashMap<>();

  private boolean storesSources;

  public SimulatedPlannerStore(
      String name, SeededRandom random, EventLog eventLog, StoreCalls client, Runnable beforeCall) {
    this.name = name;
    this.random = random;
    this.eventLog = eventLog;
    this.client = client;
    this.beforeCall = beforeCall;
  }

  private State read() {
    return read(client::read);
  }

  private State read(Supplier<State> call) {
    beforeCall.run();
    State state = call.get();
    storesSources = state.has(Feature.SOURCES);
    return state;
  }

  private Reply send(Command command, String reason) {
    beforeCall.run();
    return client.call(command, reason);
  }

  private Outcome call(Command command, String reason) {
    return send(command, reason).outcome();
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
    Reply reply = send(new Command.OpenPlan(Optional.of(origin)), reason);
    long generation = ((Outcome.PlanOpened) accepted(reply.outcome())).generation();
    eventLog.log(name, () -> "has opened plan %d: %s".formatted(generation, origin));
    return new Opened(generation, reply.revision());
  }

  @Override
  public boolean storesSources() {
    return storesSources;
  }

  @Override
  public SourceStore sources() {
    return this;
  }

  private String key(String planner) {
    return planner.isEmpty() ? "" : new Reporter(planner, name).key();
  }

  private Offer withKey(Offer offer) {
    return new Offer(
        offer.source(),
        key(offer.planner()),
        offer.base(),
        offer.checkout(),
        offer.ancestors(),
        offer.zones(),
        offer.branchCheck());
  }

  @Override
  public Membership join(String planner, String source, FilesSample files) {
    var joined =
        (Outcome.SourceJoined)
            accepted(call(new Command.JoinSource(key(planner), source, files), ""));
    return new Membership(joined.source(), joined.isCertain());
  }

  @Override
  public PlannerHeads heads(String planner, String source, long after) {
    return planner.isEmpty()
        ? PlannerHeads.ofSource(read(), name, source, after)
        : PlannerHeads.read(read(), key(planner), after);
  }

  @Override
  public List<VersionComparison> judge(Offer offer) {
    State state = read(client::readAtStoreTime);
    return offer.zones().stream()
        .map(zone -> VersionOrder.judge(state, name, withKey(offer), zone))
        .toList();
  }

  @Override
  public long offer(Offer offer) {
    Reply reply = send(new Command.OfferVersions(withKey(offer)), "");
    return ((Outcome.VersionsOffered) accepted(reply.outcome())).refused() > 0
        ? 0
        : reply.revision();
  }

  @Override
  public Set<DomainName> names(String source, DomainName zone) {
    return read().sources().find(source, zone).map(it -> it.names().keySet()).orElse(Set.of());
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
        page.hasMore(),
        OptionalLong.empty());
  }

  @Override
  public long seal(long generation, List<Command.Desired> desired, String reason, Offer offer) {
    eventLog.log(name, () -> "writes plan %d: %s".formatted(generation, desired));
    Reply reply =
        SubmitterProgram.stageAndSeal(
            it -> send(it, ""), generation, desired, Optional.of(withKey(offer)), random);
    if (reply.outcome().refusals().stream()
        .anyMatch(
            it -> it.rule().equals(Rule.STALE_FILES) || it.rule().equals(Rule.OTHER_SOURCE))) {
      throw new OvertakenException("plan %d is overtaken".formatted(generation));
    }
    accepted(reply.outcome());
    return reply.revision();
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

  /// Like a planner's watch, this shows only changes of the desired state.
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
