package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Keeps the [PlanEffect] of each sealed plan on each zone that has the guard
/// `max-endpoints-changed` or a rollout policy.
///
/// A plan is counted once, when it is sealed or when the guard is set. Every later write corrects
/// the counts at the names that it touches. So the guard can judge the whole plan in each slice,
/// and a slice still costs only as much as its own names.
public final class PlanEffects {

  private final Zones before;
  private final Zones after;
  private final Rejections rejections;
  private final int format;
  private Plans plans;

  private PlanEffects(State earlier, State state) {
    this.before = earlier.zones();
    this.rejections = earlier.rejections();
    this.after = state.zones();
    this.format = state.rules().format();
    this.plans = state.plans();
  }

  /// The effect of a plan on a guarded zone. A plan that was sealed before format 6 has none
  /// stored, and is counted each time.
  static PlanEffect of(State state, Plan.Sealed plan, Zone zone) {
    return state
        .plans()
        .effect(plan.generation(), zone.name())
        .or(() -> count(state, plan, zone))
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
    PlanEffects effects = new PlanEffects(state, state);
    guarded.values().forEach(zone -> effects.recount(plan, zone));
    return state.with(effects.plans);
  }

  /// `state` with the effects that follow from the changes of its zones and rejections since
  /// `earlier`.
  public static State updated(State earlier, State state, Command command) {
    boolean mayMatter =
        !state.plans().effects().isEmpty()
            || command instanceof Command.SetGuards
            || command instanceof Command.SetRollOutPolicy;
    boolean isSame = earlier.zones() == state.zones() && earlier.rejections() == state.rejections();
    if (!state.has(Feature.WHOLE_PLAN_GUARD) || !mayMatter || isSame) {
      return state;
    }
    PlanEffects effects = new PlanEffects(earlier, state);
    earlier.zones().byName().differences(state.zones().byName(), effects::zoneChanged);
    if (earlier.zones().apexes() != state.zones().apexes()) {
      earlier.zones().byName().differences(state.zones().byName(), effects::cutChanged);
    }
    effects.rejectionsChanged(state.rejections());
    return effects.plans == state.plans() ? state : state.with(effects.plans);
  }

  /// `state` with a new count of the names at which its plans wait, after the rules have changed.
  public static State recounted(State state) {
    PlanEffects effects = new PlanEffects(state, state);
    state.zones().all().stream().filter(Zone::countsPlans).forEach(effects::recountAll);
    return effects.plans == state.plans() ? state : state.with(effects.plans);
  }

  /// This comes last, because the other corrections count with the earlier rejections.
  private void rejectionsChanged(Rejections next) {
    Set<DomainName> owners = new TreeSet<>();
    rejections
        .byName()
        .differences(
            next.byName(),
            (owner, _, _) -> {
              owners.add(owner);
              // A plan may also name the endpoint as its zone's side of a cut.
              after
                  .enclosing(owner)
                  .map(Zone::name)
                  .filter(owner::isBelow)
                  .map(owner::in)
                  .ifPresent(owners::add);
            });
    for (DomainName owner : owners) {
      NameState name = after.at(owner);
      for (long generation : name.zone().map(this::plansWithEffectOn).orElse(List.of())) {
        Plan.Sealed plan = (Plan.Sealed) plans.find(generation).orElseThrow();
        if (plan.contents().covers(owner)) {
          DomainName apex = name.zone().orElseThrow().name();
          int more = waiting(plan, owner, name, next) - waiting(plan, owner, name, rejections);
          PlanEffect effect = plans.effect(generation, apex).orElseThrow();
          plans = plans.with(generation, apex, effect.plus(new PlanEffect(0, more, 0)));
        }
      }
    }
  }

  private List<Long> plansWithEffectOn(Zone zone) {
    return plans.effects().keySet().stream()
        .filter(generation -> plans.effect(generation, zone.name()).isPresent())
        .toList();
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
    Optional<PlanEffect> counted = count(plan, zone);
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
  public static Optional<PlanEffect> count(State state, Plan.Sealed plan, Zone zone) {
    return new PlanEffects(state, state).count(plan, zone);
  }

  private Optional<PlanEffect> count(Plan.Sealed plan, Zone zone) {
    NameLookup names = new NameLookup(after);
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
        waiting += waiting(plan, owner, name, rejections);
        // A put while the plan was open must not cut it down either.
        if (plan.isOfDefiningPlanner()
            && name.generation() > plan.generation()
            && counts(plan, owner, name, rejections)) {
          overtaken++;
        }
      }
    }
    return hasName ? Optional.of(new PlanEffect(overtaken, waiting, 0)) : Optional.empty();
  }

  private void correct(Zone was, Zone is) {
    List<Long> generations = plansWithEffectOn(is);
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
    int waited = waiting(plan, owner, then, rejections);
    if (then.generation() < plan.generation() && now.generation() == plan.generation()) {
      int added = (now.contents().isEmpty() ? 0 : 1) - (then.contents().isEmpty() ? 0 : 1);
      return new PlanEffect(waited, -waited, added);
    }
    if (now.generation() > plan.generation()
        && (plan.isOfDefiningPlanner() || isOfHealth(now.generation()))) {
      // The name stays in the count, or a put would cut a refused plan down to a rest that passes.
      return new PlanEffect(waited, -waited, 0);
    }
    return new PlanEffect(0, waiting(plan, owner, now, rejections) - waited, 0);
  }

  private boolean isOfHealth(long generation) {
    return plans.find(generation).orElse(null) instanceof Plan.Sealed plan && plan.isOfHealth();
  }

  private static boolean isIn(Zone zone, NameState name) {
    return name.zone().filter(it -> it.name().equals(zone.name())).isPresent();
  }

  /// 1 if the plan can still go live at the name, and would make a change that counts; else 0.
  private int waiting(Plan.Sealed plan, DomainName owner, NameState name, Rejections rejections) {
    return Fence.passes(plan.generation(), name) && counts(plan, owner, name, rejections) ? 1 : 0;
  }

  /// A rejection can turn a return into an edit. It never lowers the count, or it would cut a
  /// refused plan down to a rest that passes.
  private boolean counts(
      Plan.Sealed plan, DomainName owner, NameState name, Rejections rejections) {
    if (name.wanted().isEmpty() && !plan.statesDefinitions()) {
      return false;
    }
    return PlanMerge.edit(plan, owner, plan.contents().endpoints().get(owner), name, format)
        .filter(stated -> {
          Edit allowed = RejectedValues.allowed(rejections, plan, name, stated);
          return isCounted(plan, name, stated)
              || allowed != stated && isCounted(plan, name, allowed);
        })
        .isPresent();
  }

  private static boolean isCounted(Plan.Sealed plan, NameState name, Edit edit) {
    return kind(plan, name, edit) == ChangeKind.COUNTED;
  }

  /// The kind of change as which the plan's effect has one of its names.
  static ChangeKind kind(State state, Plan.Sealed plan, DomainName owner, NameState name) {
    if (new PlanEffects(state, state).counts(plan, owner, name, state.rejections())) {
      return ChangeKind.COUNTED;
    }
    return PlanMerge.edit(
            plan, owner, plan.contents().endpoints().get(owner), name, state.rules().format())
        .map(edit -> kind(plan, name, edit))
        .orElse(ChangeKind.RESTATED);
  }

  private static ChangeKind kind(Plan.Sealed plan, NameState name, Edit edit) {
    Edit written = edit.with(asWritten(name, edit.wanted().contents()));
    return ChangeKind.of(name, written, Optional.of(plan));
  }

  /// The plan's contents as [dev.holdfast.protocol.core.LiveWriter] would write them. Whether the
  /// nodes keep the DS of an inner zone depends on that zone, so a DS that the plan lacks is taken
  /// to stay.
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
