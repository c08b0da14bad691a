package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/// StageRecordSets: adds one chunk of contents to an open plan. A plan can be larger than a log
/// entry, so its contents arrive in numbered chunks, and [Planning#sealPlan] checks their digest.
public final class PlanChunks {

  private PlanChunks() {}

  public static Transition stageRecordSets(
      State state, Command.StageRecordSets command, Change change) {
    return switch (PlanLookup.open(state, command.generation())) {
      case PlanLookup.Found<Plan.Open>(Plan.Open plan) -> stage(state, plan, command, change);
      case PlanLookup.Missing<Plan.Open>(Refusal refusal) -> Transition.refused(state, refusal);
    };
  }

  private static Transition stage(
      State state, Plan.Open plan, Command.StageRecordSets command, Change change) {
    if (command.chunk() < plan.chunks()) {
      return Transition.of(state, staged(plan));
    }
    if (command.chunk() > plan.chunks()) {
      return Transition.refused(
          state, new Refusal.ChunkGap(plan.generation(), plan.chunks(), command.chunk()));
    }
    SequencedMap<DomainName, RecordSets> staged = new LinkedHashMap<>();
    SortedMap<DomainName, Pools> pools = new TreeMap<>();
    SortedMap<DomainName, Intent> intents = new TreeMap<>();
    for (Command.Desired desired : command.endpoints()) {
      boolean twice = staged.putIfAbsent(desired.owner(), desired.contents()) != null;
      if (twice || plan.contents().covers(desired.owner())) {
        return Transition.refused(
            state, new Refusal.EndpointTwice(desired.owner(), plan.generation(), command.chunk()));
      }
      if (desired.intent().isPresent() && !plan.origin().statesDefinitions()) {
        return Transition.refused(
            state,
            new Refusal.BadRecordSet(
                desired.owner(), "the plan was not opened as one that states definitions"));
      }
      desired.intent().ifPresent(its -> intents.put(desired.owner(), its));
      desired.pools().ifPresent(its -> pools.put(desired.owner(), its));
    }
    PlanContents contents = plan.contents().withAll(staged).withPools(pools).withIntents(intents);
    if (contents.endpoints().size() > state.most(Limit.PLAN_ENDPOINTS)) {
      return Transition.refused(
          state,
          new Refusal.PlanTooLarge(
              plan.generation(), state.most(Limit.PLAN_ENDPOINTS), contents.endpoints().size()));
    }
    long more = contents.octets() - plan.contents().octets();
    PlanQuota quota = new PlanQuota(state, change);
    quota.forBytes(plan, more);
    Optional<Refusal> tooLarge = PlanQuota.tooLarge(quota.state(), plan, more);
    if (tooLarge.isPresent()) {
      return Transition.refused(state, tooLarge.get());
    }
    Instant now = state.has(Feature.ROOM_FOR_PLANS) ? state.clock() : plan.stagedAt();
    Plan.Open longer =
        new Plan.Open(
            plan.generation(), plan.opened(), plan.chunks() + 1, now, contents, plan.stated());
    return new Transition(quota.state().with(longer), staged(longer), quota.events());
  }

  private static Outcome staged(Plan.Open plan) {
    return new Outcome.RecordSetsStaged(
        plan.generation(),
        plan.chunks(),
        plan.contents().endpoints().size(),
        plan.contents().recordSets(),
        plan.digest());
  }
}
