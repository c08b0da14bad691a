package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The rules for plans that go live at all of their names in one step, or at none. They are those
/// of `AtomicPlans.tla`.
///
/// The store enforces them, because an enactor of an earlier release does not know that a plan is
/// atomic, and sends it in slices. [dev.holdfast.protocol.core.Enactment] writes such a plan
/// atomically, and refuses a command that leaves a name out.
///
/// Suppose that plan 7 moves `app` and `db`, a guard refuses it at `db`, and somebody then puts
/// another address at `db`. The fence now refuses plan 7 there for good, and `app` must not move
/// alone. So the put also abandons the plan. Otherwise it would wait at `app` for ever, where
/// enactors would leave older plans out and planners would rely on it.
public final class AtomicPlans {

  private AtomicPlans() {}

  /// Refuses an atomic plan that a write has overtaken while it was open.
  static Optional<Refusal> refusalOfSeal(State state, Plan.Open plan) {
    return plan.is(Atomicity.PENDING)
        ? overtakenAmong(state.zones(), plan, plan.contents().endpoints().keySet())
            .map(name -> Fence.refusal(plan.generation(), name))
        : Optional.empty();
  }

  /// Refuses the enactment of an import's plan, which only its import may make live.
  static Optional<Refusal> refusalOfImport(
      State state, Plan.Sealed plan, Command.EnactPlan command) {
    if (plan.is(Atomicity.IMPORT) && waitsInScope(state, plan, command.scope())) {
      return Optional.of(new Refusal.PlanOfImport(plan.generation()));
    }
    return Optional.empty();
  }

  private static boolean waitsInScope(State state, Plan.Sealed plan, Command.Scope scope) {
    Collection<DomainName> owners =
        scope instanceof Command.Scope.Named(var named)
            ? named
            : plan.contents().endpoints().keySet();
    NameLookup names = new NameLookup(state.zones());
    return owners.stream().anyMatch(owner -> Fence.passes(plan.generation(), names.at(owner)));
  }

  /// `done` with the pending plan that it has made live marked as applied, and without those that
  /// its writes have overtaken. A refresh keeps the fence, so a failover neither abandons a plan
  /// nor pays for the search.
  public static Transition settled(State before, Transition done, Command command, Change change) {
    State state = done.state();
    Set<Long> pending = state.plans().totals().pendingAtomic();
    if (pending.isEmpty()
        || state.zones() == before.zones()
        || command instanceof Command.Refresh) {
      return done;
    }
    if (pending.contains(command.enactedPlan())) {
      state = state.with(sealed(state, command.enactedPlan()).with(Atomicity.APPLIED));
      pending = state.plans().totals().pendingAtomic();
    }
    // A zone that is created or deleted moves fences without writing their names.
    boolean hasOtherZones = state.zones().apexes() != before.zones().apexes();
    List<DomainName> written =
        hasOtherZones || pending.isEmpty() ? List.of() : written(before.zones(), state.zones());
    List<Event> abandoned = new ArrayList<>();
    for (long generation : pending) {
      Plan.Sealed plan = sealed(state, generation);
      Collection<DomainName> suspects =
          hasOtherZones
              ? plan.contents().endpoints().keySet()
              : written.stream().filter(plan.contents()::covers).toList();
      if (overtakenAmong(state.zones(), plan, suspects).isPresent()) {
        Plan.Cleaned rest = KeepRuleList.cleaned(state, plan.with(Atomicity.OVERTAKEN), change);
        State without = state.with(state.plans().with(rest).forgettingOldCleaned());
        state =
            HeadLiveness.withDirtyHeads(
                state, without, new Command.AbandonPlan(generation), change);
        abandoned.add(new Event.PlanChanged(rest));
      }
    }
    return new Transition(
        state,
        done.outcome(),
        abandoned.isEmpty()
            ? done.events()
            : Stream.concat(done.events().stream(), abandoned.stream()).toList());
  }

  private static Plan.Sealed sealed(State state, long generation) {
    return (Plan.Sealed) state.plans().find(generation).orElseThrow();
  }

  /// The names that differ, in both forms in which a plan can list them.
  private static List<DomainName> written(Zones before, Zones after) {
    List<DomainName> owners = new ArrayList<>();
    before
        .byName()
        .differences(
            after.byName(),
            (apex, was, is) ->
                was.orElseThrow()
                    .endpoints()
                    .differences(
                        is.orElseThrow().endpoints(),
                        (owner, _, _) -> {
                          owners.add(owner);
                          if (owner.isBelow(apex)) {
                            owners.add(owner.in(apex));
                          }
                        }));
    return owners;
  }

  private static Optional<NameState> overtakenAmong(
      Zones zones, Plan plan, Collection<DomainName> owners) {
    NameLookup names = new NameLookup(zones);
    return owners.stream()
        .map(names::at)
        .filter(name -> !Fence.passes(plan.generation(), name))
        .findFirst();
  }
}
