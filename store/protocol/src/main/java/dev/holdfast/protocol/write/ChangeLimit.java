package dev.holdfast.protocol.write;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.Spending;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Checks one command against `max-endpoints-changed` and its budget, zone by zone.
///
/// A plan is judged by its whole [PlanEffect], so the verdict does not depend on the names that the
/// command enacts. Any other command is judged by the endpoints that it changes.
final class ChangeLimit {

  private final State state;
  private final Optional<Plan.Sealed> plan;

  /// The guarded zones that the command has written to, and how many of those writes count.
  private final SortedMap<DomainName, Integer> counted = new TreeMap<>();

  private final Map<DomainName, Optional<Guard.Violation>> violations = new TreeMap<>();

  /// By zone, the times of the edits that the command undoes.
  private final SortedMap<DomainName, List<Instant>> undone = new TreeMap<>();

  ChangeLimit(State state, Writer writer) {
    this.state = state;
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
          .map(it -> it.lastEdit().change())
          .filter(edit -> edit.cause().isEmpty())
          .ifPresent(
              edit -> undone.computeIfAbsent(zone.name(), _ -> new ArrayList<>()).add(edit.at()));
    }
    if (zone.limitsChanges() && kind.isGuarded()) {
      counted.merge(zone.name(), kind == ChangeKind.COUNTED ? 1 : 0, Integer::sum);
    }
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
    return MaxEndpointsChanged.judge(guards, effect.changed() + effect.waiting(), whole)
        .or(() ->
            MaxEndpointsChanged.judgeBudget(
                guards, zone.spent(), effect.waiting(), whole, state.clock()));
  }

  /// `zones` with the recorded writes taken from their budgets. Writes that needed an override take
  /// nothing, so that an approved change does not lock the zone for the rest of the window.
  Zones spent(Zones zones) {
    Zones after = refunded(zones);
    for (Map.Entry<DomainName, Integer> writes : counted.entrySet()) {
      Zone zone = after.find(writes.getKey()).orElseThrow();
      Optional<Duration> window = zone.settings().guards().changeWindow();
      if (window.isPresent() && writes.getValue() > 0 && violations.get(zone.name()).isEmpty()) {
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
      Spending spent = zone.spent();
      for (Instant time : edits.getValue()) {
        spent = spent.refunded(time, zone.settings().guards().changeWindow().orElseThrow());
      }
      after = after.with(zone.with(spent));
    }
    return after;
  }
}
