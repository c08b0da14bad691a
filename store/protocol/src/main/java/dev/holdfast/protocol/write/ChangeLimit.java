package dev.holdfast.protocol.write;

import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks one command against `max-endpoints-changed` and its budget, zone by zone.
///
/// A plan is judged by its whole [PlanEffect], so the verdict does not depend on the names that the
/// command enacts. Any other command is judged by the endpoints that it changes.
///
/// Some direct writes are judged differently:
///
/// | write | refused | charged |
/// |---|---|---|
/// | one of the [RoutineWrites] | never | no |
/// | a deletion that a permission to retire pays for | by the share of one command, or if the budget is overdrawn | no |
/// | the return of deleted record sets | never | no |
/// | their return with other values | never, because the name would stay deleted | yes, even beyond the budget |
final class ChangeLimit {

  private final State state;
  private final Optional<Plan.Sealed> plan;
  private final boolean isDirect;
  private final OverrideUse brought;

  /// The guarded zones that the command has written to, and how many of those writes count.
  private final SortedMap<DomainName, Integer> counted = new TreeMap<>();

  private final Map<DomainName, Optional<Guard.Violation>> violations = new TreeMap<>();

  /// By zone, the times of the edits that the command undoes.
  private final SortedMap<DomainName, List<Instant>> undone = new TreeMap<>();

  /// By zone, how many of the counted writes a permission to retire pays for.
  private final Map<DomainName, Integer> retired = new TreeMap<>();

  /// By zone, how many deleted names or record sets return with other values.
  private final SortedMap<DomainName, Integer> replaced = new TreeMap<>();

  private final Set<DomainName> exempt = new TreeSet<>();

  ChangeLimit(State state, Writer writer, OverrideUse brought) {
    this.state = state;
    this.isDirect = RoutineWrites.applyTo(state, writer);
    this.brought = brought;
    this.plan = writer instanceof Writer.OfPlan it ? Optional.of(it.plan()) : Optional.empty();
  }

  /// Records a write that has passed, or that is checked later with all others.
  void add(Proposal proposal) {
    Zone zone = proposal.update().zone();
    ChangeKind kind = proposal.kind();
    if (proposal.isUndo() && zone.settings().guards().changeWindow().isPresent()) {
      proposal
          .update()
          .before()
          .endpoint()
          .filter(it -> !it.charges().wasFree())
          .map(it -> it.lastEdit().change())
          .filter(edit -> edit.cause().isEmpty())
          .ifPresent(
              edit -> undone.computeIfAbsent(zone.name(), _ -> new ArrayList<>()).add(edit.at()));
    }
    if (!zone.limitsChanges() || !kind.isGuarded()) {
      return;
    }
    EndpointUpdate update = proposal.update();
    Optional<ReturningSets> returning =
        isDirect
            ? Optional.of(new ReturningSets(update, state.clock())).filter(ReturningSets::fillsGap)
            : Optional.empty();
    if (isRoutine(update) || returning.filter(ReturningSets::restores).isPresent()) {
      exempt.add(update.owner());
    } else if (returning.isPresent()) {
      replaced.merge(zone.name(), 1, Integer::sum);
    } else {
      counted.merge(zone.name(), kind == ChangeKind.COUNTED ? 1 : 0, Integer::sum);
    }
  }

  /// Records that a permission to retire covers a write that was added before.
  void addRetirement(EndpointUpdate update) {
    if (isDirect
        && update.zone().limitsChanges()
        && ReturningSets.onlyDeletes(state, update)
        && exempt.add(update.owner())) {
      retired.merge(update.zone().name(), 1, Integer::sum);
    }
  }

  boolean isRoutine(EndpointUpdate update) {
    return isDirect
        && (RoutineWrites.isChallenge(state, update)
            || RoutineWrites.isPermittedLease(state, update, brought));
  }

  /// Whether the zone has the guard, and the table above exempts the write from its budget.
  boolean isExempt(EndpointUpdate update) {
    return exempt.contains(update.owner());
  }

  /// Whether the counted writes of an accepted command take from the budget of `zone`.
  boolean charges(Zone zone) {
    return zone.settings().guards().changeWindow().isPresent()
        && counted.containsKey(zone.name())
        && violations.get(zone.name()).isEmpty();
  }

  /// The refusal of a single write of the plan, unless an override lifts it.
  Optional<Refusal.GuardBroken> refusal(Zone zone, ChangeKind kind, OverrideUse overrides) {
    return zone.limitsChanges() && kind.isGuarded() ? refusal(zone, overrides) : Optional.empty();
  }

  /// The refusals of all recorded writes together, one for each zone.
  List<Refusal> refusals(OverrideUse overrides) {
    List<Refusal> refusals = new ArrayList<>();
    for (DomainName apex : counted.keySet()) {
      refusal(state.zones().find(apex).orElseThrow(), overrides).ifPresent(refusals::add);
    }
    return refusals;
  }

  private Optional<Refusal.GuardBroken> refusal(Zone zone, OverrideUse overrides) {
    DomainName apex = zone.name();
    return violations
        .computeIfAbsent(apex, _ -> violation(zone))
        .filter(_ -> !overrides.lift(MaxEndpointsChanged.RULE, apex))
        .map(found -> new Refusal.GuardBroken(apex, found, Refusal.SetBy.ZONE, Optional.empty()));
  }

  private Optional<Guard.Violation> violation(Zone zone) {
    PlanEffect effect =
        plan.map(sealed -> PlanEffects.of(state, sealed, zone))
            .orElseGet(() -> new PlanEffect(0, counted.get(zone.name()), 0));
    if (effect.waiting() <= 0) {
      return Optional.empty();
    }
    // The plan's own additions and deletions must not move its limit.
    int whole = zone.answering() - effect.added();
    var guards = zone.settings().guards();
    int charged = effect.waiting() - retired.getOrDefault(zone.name(), 0);
    // Retirements shrink the zone, and must not make its budget look overdrawn to the next one.
    int base = charged > 0 ? whole : whole + retiredLately(zone);
    return MaxEndpointsChanged.judge(guards, effect.changed() + effect.waiting(), whole)
        .or(() ->
            MaxEndpointsChanged.judgeBudget(guards, zone.spent(), charged, base, state.clock()));
  }

  private int retiredLately(Zone zone) {
    return zone.settings().retirements().stream()
        .mapToInt(it -> it.spent().within(it.terms().window(), state.clock()))
        .sum();
  }

  /// `zones` with the recorded writes taken from their budgets. Writes that needed an override take
  /// nothing, so that an approved change does not lock the zone for the rest of the window.
  Zones spent(Zones zones) {
    Zones after = refunded(zones);
    SortedMap<DomainName, Integer> charged = new TreeMap<>(replaced);
    counted.forEach((apex, writes) -> {
      if (charges(zones.find(apex).orElseThrow())) {
        charged.merge(apex, writes - retired.getOrDefault(apex, 0), Integer::sum);
      }
    });
    for (Map.Entry<DomainName, Integer> writes : charged.entrySet()) {
      Zone zone = after.find(writes.getKey()).orElseThrow();
      Optional<Duration> window = zone.settings().guards().changeWindow();
      if (window.isPresent() && writes.getValue() > 0) {
        after =
            after.with(
                zone.with(zone.spent().with(writes.getValue(), window.get(), state.clock())));
      }
    }
    return after;
  }

  private Zones refunded(Zones zones) {
    Zones after = zones;
    for (Map.Entry<DomainName, List<Instant>> edits : undone.entrySet()) {
      Zone zone = zones.find(edits.getKey()).orElseThrow();
      BudgetUsage spent = zone.spent();
      for (Instant time : edits.getValue()) {
        spent = spent.refunded(time, zone.settings().guards().changeWindow().orElseThrow());
      }
      after = after.with(zone.with(spent));
    }
    return after;
  }
}
