package dev.holdfast.protocol.refresh;

import dev.holdfast.drain.Drain;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Coverage;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Removes the addresses of a new drain from the names of planners of earlier releases, which have
/// pools but no definition. It changes only names that have other addresses in their answers.
///
/// Planners drain all other names, and only they bring addresses back. So a name is changed here
/// only if a planner runs for its zone, and has it exactly as it wants it.
@Legacy
public final class DrainedNames {
  private final State state;
  private final Drain drain;

  private final LiveWriter writer;

  /// The sealed plans, which the drain must not overtake: that could cut a plan that
  /// `max-endpoints-changed` has refused down to a rest that passes.
  private final Coverage sealed;

  private int proposed;

  private DrainedNames(State state, Drain drain) {
    State drawn = state.drawingGeneration();
    this.state = state;
    this.drain = drain;

    this.sealed = new Coverage(state.plans(), Drain.MAX_NAMES_AT_ONCE);
    this.writer =
        WriteRuleList.liveWriter(
            drawn,
            new Writer.OldDrain(),
            drawn.lastGeneration(),
            Command.Mode.INDEPENDENT,
            OverrideUse.none(),
            drain.by());
  }

  /// Changes the names under one new generation. Freezes and guards apply to each name as they do
  /// in a failover, and a name that they refuse is left to the planners.
  ///
  /// @param stored has stored the drain. It is the result if no name of such a planner changes
  public static Transition rewrittenForOldPlanners(Transition stored, Drain drain) {
    State state = stored.state();
    DrainedNames names = new DrainedNames(state, drain);
    for (Zone zone : state.zones().all()) {
      if (Drain.reaches(drain.scopes(), zone.name())) {
        names.proposeIn(zone);
      }
    }
    LiveWriter.Result written = names.writer.conclude();
    Outcome outcome = new Outcome.Drained(drain.id(), drain.until(), written.enacted());
    return written.enacted() == 0
        ? stored
        : new Transition(written.state(), outcome, written.events());
  }

  /// The most names that the start of this drain can change.
  public static long mostChangedBy(Command.Drain drain, State state) {
    long endpoints =
        state.zones().all().stream()
            .filter(zone ->
                PlannerScope.reportsOn(state, zone.name()).findAny().isPresent()
                    && Drain.reaches(drain.scopes(), zone.name()))
            .mapToLong(Zone::answering)
            .sum();
    return Math.min(endpoints, Drain.MAX_NAMES_AT_ONCE);
  }

  private void proposeIn(Zone zone) {
    List<PlannerStatus> planners =
        PlannerScope.reportsOn(state, zone.name())
            .map(Map.Entry::getValue)
            .filter(it -> !it.isSilent(state.clock()))
            .toList();
    if (planners.isEmpty()) {
      return;
    }
    for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
      if (proposed == Drain.MAX_NAMES_AT_ONCE) {
        return;
      }
      Endpoint endpoint = entry.getValue();
      if (isInPools(endpoint.pools()) && endpoint.provenance() instanceof Provenance.Planned) {
        NameState name = new NameState(entry.getKey(), Optional.of(zone), Optional.of(endpoint));
        if (drain.covers(name.owner(), state.zones())
            && isAnsweredBy(zone, name.owner())
            && isAtRest(name, planners)) {
          propose(name);
        }
      }
    }
  }

  private boolean isInPools(Pools pools) {
    for (Pools.Pool pool : pools.inOrder()) {
      if (pool.type().isAddress() && holdsAny(pool.values())) {
        return true;
      }
    }
    return false;
  }

  private boolean holdsAny(List<Rdata> addresses) {
    for (Rdata address : addresses) {
      if (drain.holds(address)) {
        return true;
      }
    }
    return false;
  }

  /// A zone keeps the endpoints that a zone within it hides.
  private boolean isAnsweredBy(Zone zone, DomainName owner) {
    return state.zones().enclosing(owner).orElseThrow() == zone;
  }

  /// Whether no plan waits for the name, and no planner reports it as drift. Such a name may still
  /// have a dead address, which must not become its only one.
  private boolean isAtRest(NameState name, List<PlannerStatus> planners) {
    for (PlannerStatus planner : planners) {
      if (planner.names().containsKey(name.owner())) {
        return false;
      }
    }
    return !sealed.coveredAfter(name.generation(), name.owner());
  }

  private void propose(NameState name) {
    RecordSets live = name.contents();
    RecordSets next = live;
    for (RecordSet set : live) {
      if (set.type().isAddress() && holdsAny(set.answered()) && name.pools().holds(set)) {
        next = next.with(without(set, address -> isDrained(name.owner(), address)));
      }
    }
    if (!next.equals(live)) {
      proposed++;
      writer.write(name, next);
    }
  }

  /// Each variant keeps its values unless one remains that no drain covers.
  private static RecordSet without(RecordSet set, Predicate<Rdata> isDrained) {
    List<RecordSet> parts = new ArrayList<>();
    for (RecordSet part : set.split()) {
      parts.add(part.without(isDrained).orElse(part));
    }
    return RecordSet.joined(parts, set.conditions());
  }

  private boolean isDrained(DomainName owner, Rdata address) {
    return state.drains().holding(address).stream().anyMatch(it -> it.covers(owner, state.zones()));
  }
}
