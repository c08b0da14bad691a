package dev.holdfast.protocol.reports;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.CountedHolds;
import dev.holdfast.protocol.write.OldPlanners;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.protocol.write.Provenances;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Everything that a planner needs to know of one endpoint to decide about it.
///
/// @param generation that a plan must exceed to go live here
/// @param revision at which the live contents last changed; 0 if there never were any
/// @param waiting the newest plan of any planner that can still go live here
/// @param removable how many of the live addresses `max-removal`, `velocity` and `min-addresses`
///   allow one change to remove at this moment, beside the spares that it gives up
/// @param ownedByNodes the types whose record sets the nodes make or drop here, whatever a plan has
/// @param isApex whether a zone begins at this name
/// @param pools within which a failover may move the endpoint
/// @param leastAddresses the setting of `min-addresses`, or 0
/// @param zone the apex of the zone that the name is in
/// @param isStaged whether plans change its zone in stages
/// @param restorablePools those that an abort of the zone's rollout would bring back
/// @param countsPlans whether its zone judges plans as a whole, by a guard or by stages
/// @param source that decides the records of the name; empty if it is in no head
/// @param editedAt when the waiting plan was opened or, without one, when the name was last edited
public record EndpointStatus(
    DomainName owner,
    long generation,
    long revision,
    RecordSets live,
    Provenance provenance,
    Optional<Waiting> waiting,
    int removable,
    List<RecordType> ownedByNodes,
    boolean isApex,
    Pools pools,
    int leastAddresses,
    Optional<DomainName> zone,
    boolean isStaged,
    Pools restorablePools,
    Definition definition,
    boolean countsPlans,
    String source,
    Instant editedAt) {

  /// A sealed plan that is not live at the endpoint yet.
  ///
  /// @param openedAt the revision at which it was opened
  /// @param pools those that the endpoint has once the plan is live
  /// @param isHeld whether a guard would refuse it here at this moment. Only a plan that may keep a
  ///   name from failing over, or that its zone's guard judges as a whole, is examined, and a
  ///   failover in a staged zone. Waiting for a stage does not count
  /// @param fitsZoneLimits whether neither `max-endpoints-changed` nor a stage would hold it here,
  ///   whatever else does. Nodes before release 0.6.0 always say false
  /// @param earlierAtomic if the plan is atomic, the older atomic plans that wait here too
  public record Waiting(
      long generation,
      long openedAt,
      PlanOrigin origin,
      RecordSets contents,
      Pools pools,
      boolean isHeld,
      boolean fitsZoneLimits,
      List<Long> earlierAtomic,
      Intent intent) {

    /// The atomic plans that the store abandons when a newer plan goes live here.
    public List<Long> atomicPlans() {
      return origin.atomicity().isEmpty()
          ? List.of()
          : Stream.concat(earlierAtomic.stream(), Stream.of(generation)).toList();
    }
  }

  public Wanted wanted() {
    return new Wanted(live, definition);
  }

  /// Reads the status of endpoints from one state.
  public static Function<DomainName, EndpointStatus> reader(State state, Instant now) {
    Provenances provenances = new Provenances(state);
    State present = state.at(now);
    return owner -> {
      NameState name = state.zones().at(owner);
      Pools pools = name.definition().isEmpty() ? name.pools() : Pools.of(name.definition());
      Optional<Plan.Sealed> waiting = provenances.waiting(name, owner);
      return new EndpointStatus(
          owner,
          name.generation(),
          name.endpoint().map(it -> it.lastEdit().change().revision()).orElse(0L),
          name.wanted().contents(),
          provenances.of(name),
          waiting.map(plan ->
              new Waiting(
                  plan.generation(),
                  plan.opened().revision(),
                  plan.origin(),
                  plan.contents().endpoints().get(owner),
                  plan.statesDefinitions()
                      ? Pools.of(plan.contents().intent(owner).definition())
                      : OldPlanners.poolsAfter(plan, owner, pools),
                  !plan.statesDefinitions() && OldPlannerStatus.isHeld(state, plan, name, now),
                  !CountedHolds.holds(present, plan, owner, name),
                  earlierAtomic(state, plan, owner),
                  plan.contents().intent(owner))),
          name.endpoint().map(it -> OldPlannerStatus.removable(it, name.settings(), now)).orElse(0),
          name.zone().map(zone -> ownedByNodes(state, zone, name)).orElse(List.of()),
          name.zone().filter(zone -> zone.name().equals(owner)).isPresent(),
          pools,
          name.endpoint().isPresent() ? name.settings().minAddresses().orElse(0) : 0,
          name.zone().map(Zone::name),
          name.zone().filter(Zone::isStaged).isPresent(),
          name.zone()
              .flatMap(Zone::rollOut)
              .map(rollOut -> rollOut.copies().get(owner.plain()))
              .map(RollOut.Copy::pools)
              .orElse(Pools.NONE),
          name.definition(),
          name.zone().filter(Zone::countsPlans).isPresent(),
          state.sources().ownerOf(name).orElse(""),
          waiting
              .map(Plan::opened)
              .or(() -> name.endpoint().map(it -> it.lastEdit().change()))
              .map(Change::at)
              .orElse(Instant.EPOCH));
    };
  }

  private static List<Long> earlierAtomic(State state, Plan.Sealed plan, DomainName owner) {
    if (!plan.isAtomic()) {
      return List.of();
    }
    return state.plans().totals().pendingAtomic().stream()
        .filter(generation ->
            generation < plan.generation()
                && state.plans().find(generation).orElseThrow() instanceof Plan.Sealed earlier
                && earlier.contents().covers(owner))
        .sorted()
        .toList();
  }

  private static List<RecordType> ownedByNodes(State state, Zone zone, NameState name) {
    List<RecordType> types = new ArrayList<>(0);
    if (zone.signing().isPresent()) {
      types.addAll(Signatures.types());
      if (name.owner().equals(zone.name())) {
        types.addAll(List.of(RecordType.DS, RecordType.DNSKEY, RecordType.CDS, RecordType.CDNSKEY));
      }
    }
    if (name.owner().isOuterSide() && ParentDs.follows(state.zones(), name)) {
      types.add(RecordType.DS);
    }
    return List.copyOf(types);
  }
}
