package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.util.Optional;
import java.util.Set;

/// The rules for planners of release 0.2.0 and earlier, which state no definitions. Such a planner
/// selects answers itself, and fails over with a *health plan*. From format 6 on it also states
/// [Pools], by which the store verifies that a health plan is only a failover.
@Legacy
public final class OldPlanners {

  private OldPlanners() {}

  /// Whether a plan without definitions needs the rules of [#edit] at this name.
  public static boolean areInvolved(Plan.Sealed plan, NameState name) {
    return !name.pools().isEmpty()
        || !plan.contents().pools().isEmpty()
        || !name.definition().isEmpty() && plan.origin().isPlanner();
  }

  /// What a plan wants whose maker knows no definitions. A record set keeps its definition if the
  /// plan agrees with it, so planners of two releases can run side by side.
  public static Edit edit(Plan.Sealed plan, DomainName owner, RecordSets stated, NameState name) {
    Wanted live = name.wanted();
    Pools pools = poolsAfter(plan, owner, name.pools());
    if (isIgnored(plan, name)) {
      return new Edit(live, pools);
    }
    if (live.definition().pooled().isEmpty() || pools.isEmpty() && !plan.origin().isPlanner()) {
      return new Edit(live.overwrittenBy(stated), pools);
    }
    boolean hasSamePools =
        plan.stated().isEmpty() && pools.isEmpty() || pools.equals(Pools.of(live.definition()));
    return new Edit(
        live.overwrittenBy(
            stated, type -> hasSamePools && live.couldAnswer(type, stated.find(type))),
        pools);
  }

  /// A name with a definition follows the reports of such a planner, and not its health plans.
  public static boolean isIgnored(Plan.Sealed plan, NameState name) {
    return !name.definition().isEmpty()
        && !plan.statesDefinitions()
        && plan.origin().source() == PlanOrigin.Source.HEALTH;
  }

  /// Whether the writer is a planner from before format 6, which states neither origin nor pools.
  /// Its changes are stored without their generation, as they were in its release.
  public static boolean isFromBeforePools(State state, Writer writer) {
    return state.has(Feature.DEFINITIONS)
        && writer instanceof Writer.PlannerPlan it
        && it.plan().stated().isEmpty();
  }

  /// Whether the name may have pools of which the store has no record.
  private static boolean isFromBeforePools(NameState name) {
    return name.pools().isEmpty()
        && name.definition().isEmpty()
        && name.endpoint().filter(it -> it.live().change().generation() == 0).isPresent();
  }

  /// The store cannot verify the failovers of such a planner, and accepts any change of addresses.
  public static boolean isFailOverWithoutPools(State state, Writer writer, EndpointUpdate update) {
    return isFromBeforePools(state, writer)
        && ((Writer.OfPlan) writer).origin().source() == PlanOrigin.Source.HEALTH
        && isFromBeforePools(update.before())
        && update.before().wanted().differing(update.after().live().wanted()).stream()
            .allMatch(RecordType::isAddress);
  }

  /// Wider pools count, because a later failover could otherwise publish values that no guard has
  /// judged. Contents from before format 6 came without their pools, so those may follow freely.
  public static boolean widens(NameState name, Pools pools) {
    return !isFromBeforePools(name) && name.pools().widens(pools);
  }

  /// The pools that an endpoint has once the plan is live there. A health plan cannot change them,
  /// and only a planner's plan can remove them from a name that still answers.
  public static Pools poolsAfter(Plan.Sealed plan, DomainName owner, Pools stored) {
    if (plan.isOfHealth()) {
      return stored;
    }
    Pools own = plan.contents().pools().get(owner);
    if (own != null) {
      return own;
    }
    boolean isKept =
        !stored.isEmpty()
            && !plan.states(PlanOrigin.Source.FILES)
            && !plan.contents().endpoints().get(owner).isEmpty();
    return isKept ? stored : Pools.NONE;
  }

  /// Whether the name's pools are those of `definition`, or were never stated.
  public static boolean agreeWith(Definition definition, NameState name) {
    return isFromBeforePools(name) || name.pools().equals(Pools.of(definition));
  }

  /// Whether `plan` is a health plan that keeps the name within its pools.
  public static boolean isFailOver(Plan.Sealed plan, NameState name, Wanted next) {
    return plan.isOfHealth() && name.pools().allows(name.wanted().contents(), next.contents());
  }

  /// Adds the addresses that a failover brings back, and the spares that it gives up for them. The
  /// guards on removals count neither.
  public static void addReturn(EndpointUpdate failOver, Set<Rdata> back, Set<Rdata> spares) {
    NameState before = failOver.before();
    back.addAll(before.pools().returned(before.contents(), failOver.contents()));
    spares.addAll(before.pools().sparesGivenUp(before.contents(), failOver.contents()));
  }

  /// Whether `request` opens, stages, seals or enacts a health plan.
  public static boolean isForHealthPlan(Request request, State state) {
    Optional<PlanOrigin> origin =
        switch (request.command()) {
          case Command.OpenPlan open ->
              Optional.of(
                  PlanOrigin.of(
                      open.stated(),
                      new Change(
                          request.caller(), request.reason(), state.clock(), state.revision())));
          case Command.StageRecordSets it -> state.plans().find(it.generation()).map(Plan::origin);
          case Command.SealPlan it -> state.plans().find(it.generation()).map(Plan::origin);
          case Command.EnactPlan it -> state.plans().find(it.generation()).map(Plan::origin);
          case Command _ -> Optional.empty();
        };
    return origin.filter(it -> it.source() == PlanOrigin.Source.HEALTH).isPresent();
  }
}
