package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Command;
import dev.holdfast.protocol.EndpointStatus;
import dev.holdfast.protocol.Outcome;
import dev.holdfast.protocol.Reply;
import dev.holdfast.protocol.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The store of a planner, on top of the simulated cluster. It may be slow after drawing its
/// generation, and sometimes fails there, which leaves its plan open.
final class SimulatedProposals implements PlannerStore {

  private static final int CHUNK_MOST = 4;
  private static final double FILES_CHANGE = 0.3;

  private final Process me;
  private final Client client;
  private final PlanFiles files;
  private State watched = State.EMPTY;

  /// @param files which may be rewritten meanwhile
  SimulatedProposals(Process me, Client client, PlanFiles files) {
    this.me = me;
    this.client = client;
    this.files = files;
  }

  @Override
  public long revision() {
    return client.read().revision();
  }

  @Override
  public Map<DomainName, EndpointStatus> inspect(List<DomainName> owners, long revision) {
    State state = client.read();
    Function<DomainName, EndpointStatus> status = EndpointStatus.reader(state, state.clock());
    return owners.stream().collect(Collectors.toMap(owner -> owner, status));
  }

  @Override
  public Opened open(PlanOrigin origin, String reason) {
    Reply reply = accepted(new Command.OpenPlan(Optional.of(origin)), reason);
    long generation = ((Outcome.PlanOpened) reply.outcome()).generation();
    ProcessBehaviour habits = me.environment().habits();
    me.sleep(me.chance().skewed(0, 4 * habits.thinkMicros()));
    if (me.chance().happens(habits.abandoning())) {
      me.count(CoverageGoal.PLAN_ABANDONED);
      throw new UnreachableException("plan %d is left open".formatted(generation));
    }
    if (me.chance().happens(FILES_CHANGE)) {
      files.write(PlannerProgram.desired(me));
    }
    return new Opened(generation, reply.revision());
  }

  @Override
  public void seal(long generation, SortedMap<DomainName, RecordSets> contents, String reason) {
    List<Command.Desired> desired = new ArrayList<>();
    contents.forEach((owner, sets) -> desired.add(new Command.Desired(owner, sets)));
    if (!submit(client, generation, desired, me.chance())) {
      throw new NotAcceptedException("plan %d was refused".formatted(generation), false);
    }
  }

  @Override
  public void abandon(long generation, String reason) {
    accepted(new Command.AbandonPlan(generation), reason);
  }

  private Reply accepted(Command command, String reason) {
    Reply reply = client.call(command, reason);
    if (reply.outcome() instanceof Outcome.Refused refused) {
      throw new NotAcceptedException(refused.refusals().getFirst().message(), false);
    }
    return reply;
  }

  @Override
  public Set<DomainName> waitingFor(String planner) {
    Set<DomainName> names = new TreeSet<>();
    client.read().plans().sealedNewestFirst().stream()
        .filter(plan -> plan.origin().planner().equals(planner))
        .forEach(plan -> names.addAll(plan.contents().endpoints().keySet()));
    return names;
  }

  /// No simulated plan is large enough to be left to another planner.
  @Override
  public boolean isWriting(long digest, long before) {
    return false;
  }

  /// Like a watch, it shows changes of the contents, and not those of the generation alone.
  @Override
  public Changes changes(PlannedContents planned, Set<DomainName> zones) {
    State before = watched;
    State after = client.read();
    watched = after;
    Set<DomainName> names = new TreeSet<>(planned.endpoints().keySet());
    names.removeIf(owner -> changedAt(before, owner) == changedAt(after, owner));
    return new Changes(names, true, true);
  }

  private static long changedAt(State state, DomainName owner) {
    return state.zones().at(owner).endpoint().map(it -> it.live().change().revision()).orElse(0L);
  }

  /// The simulated files keep no live record sets.
  @Override
  public Optional<Map<DomainName, RecordSets>> undone(long generation, PlannedContents contents) {
    return Optional.of(Map.of());
  }

  @Override
  public boolean report(Command.ReportPlanner report) {
    return client.call(report, "").outcome() instanceof Outcome.PlannerReported;
  }

  @Override
  public void close() {}

  /// Stages and seals a plan; returns whether it is sealed.
  static boolean submit(
      Client client, long generation, List<Command.Desired> desired, SeededRandom chance) {
    PlanContents contents = PlanContents.NONE;
    for (Command.Desired one : desired) {
      contents = contents.with(one.owner(), one.contents());
    }
    int chunk = 0;
    for (int from = 0; from < desired.size(); chunk++) {
      int to = Math.min(desired.size(), from + 1 + chance.below(CHUNK_MOST));
      Command stage =
          new Command.StageRecordSets(generation, chunk, List.copyOf(desired.subList(from, to)));
      if (!(client.call(stage, "").outcome() instanceof Outcome.RecordSetsStaged)) {
        return false;
      }
      from = to;
    }
    Command seal =
        new Command.SealPlan(generation, contents.digest(), desired.size(), contents.recordSets());
    return client.call(seal, "").outcome() instanceof Outcome.PlanSealed;
  }
}
