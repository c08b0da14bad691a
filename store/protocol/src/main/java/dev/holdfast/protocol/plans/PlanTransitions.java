package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.sources.HeadMoves;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.PlanEffects;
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

/// OpenPlan, StageRecordSets and SealPlan: the steps in which a planner writes a plan. None of them
/// changes an answer; [Enactment] does that.
public final class PlanTransitions {

  private PlanTransitions() {}

  public static Transition openPlan(State state, Command.OpenPlan command, Change change) {
    PlanQuota quota = new PlanQuota(state, change);
    quota.giveUpIdle();
    Optional<Refusal> tooMany = PlanQuota.tooManyOpen(quota.state(), change.author());
    if (tooMany.isEmpty() && !quota.forSealedPlan()) {
      tooMany = Optional.of(PlanQuota.tooManySealed(state));
    }
    if (tooMany.isPresent()) {
      return Transition.refused(state, tooMany.get());
    }
    State drawn = quota.state().drawingGeneration();
    Plan plan =
        new Plan.Open(
            drawn.lastGeneration(), change, 0, change.at(), PlanContents.NONE, command.stated());
    return new Transition(
        drawn.with(plan),
        new Outcome.PlanOpened(plan.generation()),
        quota.eventsAnd(new Event.PlanChanged(plan)));
  }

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
    return new Transition(quota.state().with(longer), staged(longer), quota.eventsAnd());
  }

  private static Outcome staged(Plan.Open plan) {
    return new Outcome.RecordSetsStaged(
        plan.generation(),
        plan.chunks(),
        plan.contents().endpoints().size(),
        plan.contents().recordSets(),
        plan.digest());
  }

  public static Transition sealPlan(State state, Command.SealPlan command, Change change) {
    return alreadySealed(state, command)
        .orElseGet(() ->
            switch (PlanLookup.open(state, command.generation())) {
              case PlanLookup.Found<Plan.Open>(Plan.Open plan) ->
                  seal(state, plan, command, change);
              case PlanLookup.Missing<Plan.Open>(Refusal refusal) ->
                  Transition.refused(state, refusal);
            });
  }

  /// Sealing again with the same digest is a repeat, and a success.
  private static Optional<Transition> alreadySealed(State state, Command.SealPlan command) {
    return state
        .plans()
        .find(command.generation())
        .filter(plan -> plan instanceof Plan.Sealed && plan.digest().equals(command.digest()))
        .map(plan -> Transition.of(state, sealed((Plan.Sealed) plan)));
  }

  private static Transition seal(
      State state, Plan.Open plan, Command.SealPlan command, Change change) {
    if (plan.contents().endpoints().isEmpty()) {
      return Transition.refused(state, new Refusal.PlanEmpty(plan.generation()));
    }
    if (!plan.digest().equals(command.digest())) {
      return Transition.refused(
          state, new Refusal.DigestMismatch(plan.generation(), plan.digest(), command.digest()));
    }
    long endpoints = plan.contents().endpoints().size();
    long recordSets = plan.contents().recordSets();
    if (command.endpoints() != endpoints || command.recordSets() != recordSets) {
      return Transition.refused(
          state,
          new Refusal.CountMismatch(
              plan.generation(), endpoints, recordSets, command.endpoints(), command.recordSets()));
    }
    Optional<Refusal> late =
        command.forImport() ? Optional.empty() : AtomicPlans.refusalOfSeal(state, plan);
    if (late.isPresent()) {
      return Transition.refused(state, late.get());
    }
    State moved = state;
    if (command.offer().isPresent() || plan.origin().sourceFiles().isPresent()) {
      Transition heads = HeadMoves.withPlan(state, plan, command.offer(), change);
      if (heads.outcome() instanceof Outcome.Refused) {
        return heads;
      }
      moved = heads.state();
    }
    Plan.Sealed sealed =
        new Plan.Sealed(
            plan.generation(),
            plan.opened(),
            change,
            plan.contents(),
            command.forImport()
                ? Optional.of(plan.origin().with(Atomicity.IMPORT))
                : plan.stated());
    return Transition.of(
        PlanEffects.withPlan(moved.with(sealed), sealed),
        sealed(sealed),
        new Event.PlanChanged(sealed));
  }

  private static Outcome sealed(Plan.Sealed plan) {
    return new Outcome.PlanSealed(
        plan.generation(),
        plan.digest(),
        plan.contents().endpoints().size(),
        plan.contents().recordSets());
  }
}
