package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Keeps the [PlanEffect] of each sealed plan on each zone that has the guard
/// `max-endpoints-changed` or a roll-out policy.
///
/// A plan is counted once, when it is sealed or when the guard is set. Every later write corrects
/// the counts at the names that it touches. So the guard can judge the whole plan in each slice,
/// and a slice still costs only as much as its own names.
public final class PlanEffects {

  private final Zones before;
  private final Zones after;
  private Plans plans;

  private PlanEffects(Zones before, State state) {
    this.before = before;
    this.after = state.zones();
    this.plans = state.plans();
  }

  /// The effect of a plan on a guarded zone. A plan that was sealed before format 6 has none
  /// stored, and is counted each time.
  static PlanEffect of(State state, Plan.Sealed plan, Zone zone) {
    return state
        .plans()
        .effect(plan.generation(), zone.name())
        .or(() -> count(state.zones(), plan, zone))
        .orElse(PlanEffect.NONE);
  }

  /// `state` with the effects of a plan that has just been sealed.
  public static State withPlan(State state, Plan.Sealed plan) {
    if (!state.has(Feature.WHOLE_PLAN_GUARD)) {
      return state;
    }
    SortedMap<DomainName, Zone> guarded = new TreeMap<>();
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      state
          .zones()
          .enclosing(owner)
          .filter(Zone::countsPlans)
          .ifPresent(zone -> guarded.putIfAbsent(zone.name(), zone));
    }
    PlanEffects effects = new PlanEffects(state.zones(), state);
    guarded.values().forEach(zone -> effects.recount(plan, zone));
    return state.with(effects.plans);
  }

  /// `state` with the effects that follow from the changes of its zones since `earlier`.
  public static State updated(State earlier, State state, Command command) {
    boolean mayMatter =
        !state.plans().effects().isEmpty()
            || command instanceof Command.SetGuards
            || command instanceof Command.SetRollOutPolicy;
    if (!state.has(Feature.WHOLE_PLAN_GUARD) || !mayMatter || earlier.zones() == state.zones()) {
      return state;
    }
    PlanEffects effects = new PlanEffects(earlier.zones(), state);
    earlier.zones().byName().differences(state.zones().byName(), effects::zoneChanged);
    if (earlier.zones().apexes() != state.zones().apexes()) {
      earlier.zones().byName().differences(state.zones().byName(), effects::cutChanged);
    }
    return effects.plans == state.plans() ? state : state.with(effects.plans);
  }

  private void zoneChanged(DomainName apex, Optional<Zone> was, Optional<Zone> is) {
    if (is.filter(Zone::countsPlans).isEmpty()) {
      if (was.filter(Zone::countsPlans).isPresent()) {
        plans = plans.withoutEffectsOn(apex);
      }
    } else if (was.filter(Zone::countsPlans).isEmpty()
        || was.get().signing().isPresent() != is.get().signing().isPresent()) {
      recountAll(is.get());
    } else {
      correct(was.get(), is.get());
    }
  }

  /// A zone that is created or deleted takes names from the zone around it, or returns them.
  private void cutChanged(DomainName apex, Optional<Zone> was, Optional<Zone> is) {
    if (was.isPresent() != is.isPresent()) {
      after.zoneAbove(apex).filter(Zone::countsPlans).ifPresent(this::recountAll);
    }
  }

  private void recountAll(Zone zone) {
    plans.sealedNewestFirst().forEach(plan -> recount(plan, zone));
  }

  private void recount(Plan.Sealed plan, Zone zone) {
    Optional<PlanEffect> known = plans.effect(plan.generation(), zone.name());
    Optional<PlanEffect> counted = count(after, plan, zone);
    if (known.isPresent() || counted.isPresent()) {
      PlanEffect past = known.orElseGet(counted::get);
      int waiting = counted.map(PlanEffect::waiting).orElse(0);
      plans =
          plans.with(
              plan.generation(),
              zone.name(),
              new PlanEffect(past.changed(), waiting, past.added()));
    }
  }

  /// Counts the endpoints that the plan would still change; empty if it has no name in the zone.
  public static Optional<PlanEffect> count(Zones zones, Plan.Sealed plan, Zone zone) {
    NameLookup names = new NameLookup(zones);
    boolean hasName = false;
    int waiting = 0;
    int overtaken = 0;
    for (DomainName owner : plan.contents().endpoints().tailMap(zone.name(), true).keySet()) {
      if (!owner.isWithin(zone.name())) {
        break;
      }
      NameState name = names.at(owner);
      if (isIn(zone, name)) {
        hasName = true;
        waiting += waits(plan, owner, name) ? 1 : 0;
        // A put while the plan was open must not cut it down either.
        if (plan.isOfDefiningPlanner()
            && name.generation() > plan.generation()
            && counts(plan, owner, name)) {
          overtaken++;
        }
      }
    }
    return hasName ? Optional.of(new PlanEffect(overtaken, waiting, 0)) : Optional.empty();
  }

  private void correct(Zone was, Zone is) {
    List<Long> generations =
        plans.effects().keySet().stream()
            .filter(generation -> plans.effect(generation, is.name()).isPresent())
            .toList();
    if (generations.isEmpty()) {
      return;
    }
    List<DomainName> owners = new ArrayList<>();
    was.endpoints()
        .differences(
            is.endpoints(),
            (owner, _, now) -> {
              // A deleted name that is forgotten did not count before either.
              if (now.isPresent()) {
                owners.add(owner);
              }
            });
    for (long generation : generations) {
      Plan.Sealed plan = (Plan.Sealed) plans.find(generation).orElseThrow();
      PlanEffect effect = plans.effect(generation, is.name()).orElseThrow();
      for (DomainName owner : owners) {
        effect = effect.plus(difference(plan, owner, is));
        // A plan may also name the endpoint as this zone's side of a cut.
        if (owner.isBelow(is.name())) {
          effect = effect.plus(difference(plan, owner.in(is.name()), is));
        }
      }
      plans = plans.with(generation, is.name(), effect);
      // Whether a new name counts depends on the wildcards above it.
      if (plan.statesDefinitions()
          && owners.stream()
              .anyMatch(it ->
                  it.isWildcard()
                      && was.at(it).wanted().isEmpty() != is.at(it).wanted().isEmpty())) {
        recount(plan, is);
      }
    }
  }

  private PlanEffect difference(Plan.Sealed plan, DomainName owner, Zone zone) {
    if (!plan.contents().covers(owner)) {
      return PlanEffect.NONE;
    }
    NameState then = before.at(owner);
    NameState now = after.at(owner);
    if (!isIn(zone, then) || !isIn(zone, now)) {
      return PlanEffect.NONE;
    }
    int waited = waits(plan, owner, then) ? 1 : 0;
    if (then.generation() < plan.generation() && now.generation() == plan.generation()) {
      int added = (now.contents().isEmpty() ? 0 : 1) - (then.contents().isEmpty() ? 0 : 1);
      return new PlanEffect(waited, -waited, added);
    }
    if (now.generation() > plan.generation()
        && (plan.isOfDefiningPlanner() || isOfHealth(now.generation()))) {
      // The name stays in the count, or a put would cut a refused plan down to a rest that passes.
      return new PlanEffect(waited, -waited, 0);
    }
    return new PlanEffect(0, (waits(plan, owner, now) ? 1 : 0) - waited, 0);
  }

  private boolean isOfHealth(long generation) {
    return plans.find(generation).orElse(null) instanceof Plan.Sealed plan && plan.isOfHealth();
  }

  private static boolean isIn(Zone zone, NameState name) {
    return name.zone().filter(it -> it.name().equals(zone.name())).isPresent();
  }

  /// Whether the plan can still go live at the name, and would make a change that counts.
  private static boolean waits(Plan.Sealed plan, DomainName owner, NameState name) {
    return Fence.admits(plan.generation(), name) && counts(plan, owner, name);
  }

  private static boolean counts(Plan.Sealed plan, DomainName owner, NameState name) {
    if (name.wanted().isEmpty() && !plan.statesDefinitions()) {
      return false;
    }
    return Edit.of(plan, owner, plan.contents().endpoints().get(owner), name)
        .map(edit -> edit.with(asWritten(name, edit.wanted().contents())))
        .filter(edit -> ChangeKind.of(name, edit, Optional.of(plan)) == ChangeKind.COUNTED)
        .isPresent();
  }

  /// The plan's contents as [LiveWriter] would write them. Whether the nodes keep the DS of an
  /// inner zone depends on that zone, so a DS that the plan lacks is taken to stay.
  public static RecordSets asWritten(NameState name, RecordSets planned) {
    Zone zone = name.zone().orElseThrow();
    RecordSets contents =
        zone.signing().isPresent()
            ? Signatures.unsigned(planned, name.owner().equals(zone.name()))
            : planned;
    boolean keepsDs =
        name.owner().isOuterSide() && contents.has(RecordType.NS) && !contents.has(RecordType.DS);
    return keepsDs
        ? name.contents().find(RecordType.DS).map(contents::with).orElse(contents)
        : contents;
  }
}
